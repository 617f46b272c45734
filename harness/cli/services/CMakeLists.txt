# Tests of a team's own services, through the real program.
chamber_folder(chamber_services LINKS chamber_cli)
foreach(target chamber_services_itests chamber_services_benches)
  add_dependencies(${target} chamber)
endforeach()
