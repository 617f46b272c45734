# Tests of a team's own services, through the real program.
chamber_folder(chamber_services LINKS chamber_servers chamber_process)
target_compile_definitions(chamber_services_itests PRIVATE CHAMBER_PROGRAM="$<TARGET_FILE:chamber>")
add_dependencies(chamber_services_itests chamber)
