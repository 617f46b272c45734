set_source_files_properties(version.cc PROPERTIES COMPILE_DEFINITIONS "CHAMBER_VERSION=\"${PROJECT_VERSION}\"")
chamber_folder(chamber_base HOT LINKS spdlog::spdlog)
