chamber_folder(chamber_reports COLD LINKS chamber_check chamber_document chamber_logs chamber_matrix chamber_servers TEST_LINKS chamber_process)

# The page's script and style travel inside the program.
file(GLOB assets CONFIGURE_DEPENDS assets/*)
set(embedded "${CMAKE_CURRENT_BINARY_DIR}/assets.cc")
add_custom_command(OUTPUT "${embedded}"
  COMMAND "${CMAKE_COMMAND}" -DOUT=${embedded} -DASSETS=${CMAKE_CURRENT_SOURCE_DIR}/assets
    -P "${CMAKE_CURRENT_SOURCE_DIR}/embed.cmake"
  DEPENDS ${assets} embed.cmake VERBATIM)
target_sources(chamber_reports PRIVATE "${embedded}")
