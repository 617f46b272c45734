# What `cmake --install` puts below a prefix, laid out so that the program finds its data (harness/base/home.h):
#   bin/chamber -> ../libexec/chamber/chamber    a cell sees the program's whole folder: so it has one of its own
#   libexec/chamber/                             the programs
#   share/chamber/                               what they read, at the same paths as in the checkout
set(CHAMBER_LIBEXEC libexec/chamber)
set(CHAMBER_SHARE share/chamber)

file(MAKE_DIRECTORY "${CMAKE_BINARY_DIR}/link-to-install")
file(CREATE_LINK "../${CHAMBER_LIBEXEC}/chamber" "${CMAKE_BINARY_DIR}/link-to-install/chamber" SYMBOLIC)
install(FILES "${CMAKE_BINARY_DIR}/link-to-install/chamber" DESTINATION bin)

# A compiler that is newer than the system has a newer runtime, too. The programs then find a copy of it beside them.
foreach(library libstdc++.so.6 libgcc_s.so.1)
  execute_process(COMMAND "${CMAKE_CXX_COMPILER}" -print-file-name=${library}
    OUTPUT_VARIABLE runtime OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
  file(REAL_PATH "${runtime}" runtime)
  if(NOT runtime MATCHES "^(/usr)?/lib")
    configure_file("${runtime}" "${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/${library}" COPYONLY)
    install(FILES "${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/${library}" DESTINATION "${CHAMBER_LIBEXEC}")
    set(CMAKE_BUILD_WITH_INSTALL_RPATH ON)
    set(CMAKE_INSTALL_RPATH "$ORIGIN")
    if(CMAKE_CXX_FLAGS MATCHES "-fsanitize")  # their runtimes stay where they are
      cmake_path(GET runtime PARENT_PATH CMAKE_INSTALL_RPATH)
    endif()
    add_link_options(LINKER:--disable-new-dtags)  # RUNPATH would lose against the --library-path in a kind node
  endif()
endforeach()

# For the workflow of `chamber init --ci github`. The file is empty if the source is no git checkout.
install(CODE "execute_process(COMMAND git \"--git-dir=${PROJECT_SOURCE_DIR}/.git\" rev-parse --verify --quiet HEAD
  OUTPUT_VARIABLE commit ERROR_QUIET)
  file(WRITE \"${CMAKE_BINARY_DIR}/commit\" \"\${commit}\")")
install(FILES "${CMAKE_BINARY_DIR}/commit" DESTINATION "${CHAMBER_SHARE}")

# chamber_data(GLOB... [WITHOUT REGEX]) installs what programs read at run time of the folder whose CMakeLists.txt calls it.
# FOLDER/** is all that lies below it. Files whose path fits REGEX are left out.
function(chamber_data)
  cmake_parse_arguments(PARSE_ARGV 0 arg "" "WITHOUT" "")
  foreach(glob IN LISTS arg_UNPARSED_ARGUMENTS)
    set(how GLOB)
    if(glob MATCHES "/\\*\\*$")
      set(how GLOB_RECURSE)
    endif()
    file(${how} files LIST_DIRECTORIES false RELATIVE "${PROJECT_SOURCE_DIR}" CONFIGURE_DEPENDS "${glob}")
    if(arg_WITHOUT)
      list(FILTER files EXCLUDE REGEX "${arg_WITHOUT}")
    endif()
    foreach(file IN LISTS files)
      cmake_path(GET file PARENT_PATH folder)
      install(FILES "${PROJECT_SOURCE_DIR}/${file}" DESTINATION "${CHAMBER_SHARE}/${folder}")
    endforeach()
  endforeach()
endfunction()
