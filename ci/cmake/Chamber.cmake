# Targets of one folder, by the names of its files:
#   x.cc -> the folder's static library    x_test.cc  -> unit tests (ctest label "unit")
#   x_bench.cc -> Google Benchmark program  x_itest.cc -> tests against real servers (label "itest")
#   x_fuzz.cc -> one libFuzzer program each, with the preset "fuzz"
include(GoogleTest)
find_package(Threads REQUIRED)
find_package(Boost 1.74 REQUIRED CONFIG)
find_package(spdlog REQUIRED)
find_package(nlohmann_json 3.11 REQUIRED)
find_package(tl-expected REQUIRED)
find_package(GTest REQUIRED)
find_package(benchmark REQUIRED)
find_package(OpenSSL REQUIRED)
find_package(ZLIB REQUIRED)
find_package(yaml-cpp REQUIRED)
find_package(PkgConfig REQUIRED)
pkg_check_modules(PQ REQUIRED IMPORTED_TARGET libpq)
include(Libpqxx)
pkg_check_modules(FUSE REQUIRED IMPORTED_TARGET fuse3>=3.10)
pkg_check_modules(QUEUE REQUIRED IMPORTED_TARGET libnetfilter_queue libmnl)

option(CHAMBER_JOINED "Compile several files together (a unity build)" ON)
option(CHAMBER_FUZZ "Build the libFuzzer targets (needs clang)" OFF)
option(CHAMBER_COVERAGE "Record which functions are executed, for ci/coverage (needs GCC)" OFF)

# What every target of ours is compiled with. Per target, so that nothing leaks into what others build.
add_library(chamber_options INTERFACE)
target_compile_features(chamber_options INTERFACE cxx_std_20)
target_include_directories(chamber_options INTERFACE "${PROJECT_SOURCE_DIR}")
target_compile_options(chamber_options INTERFACE
  -Wall -Wextra -Wpedantic -Werror -Wshadow -Wnon-virtual-dtor -Wold-style-cast -Woverloaded-virtual
  -Wcast-qual -Wundef
  # OpenSSL's macros name the file that they stand in: an installed program doesn't know where it was compiled.
  "-fmacro-prefix-map=${PROJECT_SOURCE_DIR}/="
  # GCC 12 and 13 report std::string's own functions (GCC bug 105651), by the other two where headers are precompiled.
  $<$<CXX_COMPILER_ID:GNU>:-Wno-restrict> $<$<CXX_COMPILER_ID:GNU>:-Wno-array-bounds>
  $<$<CXX_COMPILER_ID:GNU>:-Wno-stringop-overflow>)
# With a sanitizer's code in it GCC 12 takes std::regex and std::optional for uninitialised (GCC bug 105562).
if(CMAKE_CXX_FLAGS MATCHES "-fsanitize")
  target_compile_options(chamber_options INTERFACE $<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized>)
endif()
target_link_libraries(chamber_options INTERFACE Threads::Threads nlohmann_json::nlohmann_json)
if(CHAMBER_COVERAGE)
  add_library(chamber_coverage_record OBJECT ci/function_coverage/record.c)
  target_compile_options(chamber_coverage_record PRIVATE -Wall -Wextra -Werror)
  target_compile_options(chamber_options INTERFACE -g1 -finstrument-functions
    -finstrument-functions-exclude-file-list=/usr/,_test.cc,_itest.cc)
  target_link_options(chamber_options INTERFACE -Wl,--build-id)
  target_link_libraries(chamber_options INTERFACE chamber_coverage_record $<TARGET_OBJECTS:chamber_coverage_record>)
endif()

# What many files include is read once for all targets that are compiled alike: it took the compiler a quarter of its time.
function(_chamber_headers target alike)
  get_property(first GLOBAL PROPERTY "chamber_headers_${alike}")
  if(first)
    target_precompile_headers(${target} REUSE_FROM ${first})
  else()
    target_precompile_headers(${target} PRIVATE <algorithm> <array> <chrono> <filesystem> <fstream> <functional> <map> <memory>
      <optional> <set> <string> <vector> <fmt/format.h> <nlohmann/json.hpp> <tl/expected.hpp> ${ARGN})
    set_property(GLOBAL PROPERTY "chamber_headers_${alike}" ${target})
  endif()
endfunction()

# Compiles FILES files of a target at a time, or all of them for 0. Otherwise more than half of the generated code would be
# copies of the same templates. Names at file scope must therefore be unique within a folder.
function(_chamber_join target files)
  if(CHAMBER_JOINED)
    set_target_properties(${target} PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE ${files})
    target_compile_options(${target} PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
  endif()
endfunction()

set(CMAKE_RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/bin")
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
# A build tree is laid out like a prefix: the program finds its data by one rule (harness/base/home.h).
file(MAKE_DIRECTORY "${CMAKE_BINARY_DIR}/share")
file(CREATE_LINK "${CMAKE_CURRENT_SOURCE_DIR}" "${CMAKE_BINARY_DIR}/share/chamber" SYMBOLIC)
find_program(CCACHE ccache)
if(CCACHE)
  set(CMAKE_CXX_COMPILER_LAUNCHER "${CCACHE}")
endif()

add_custom_target(benchmarks)  # not part of the default target
add_custom_target(fuzzers)
add_custom_target(sanitized)  # what the night runs with a sanitizer: the unit tests and the program

# A sanitizer's runtime cannot be linked statically, so such a program goes without.
function(chamber_static_program target)
  set(plain $<$<CONFIG:RelWithDebInfo>:-fno-sanitize=all>)
  target_compile_options(${target} PRIVATE ${plain})
  target_link_options(${target} PRIVATE -static ${plain})
endfunction()

function(_chamber_tests target label)
  cmake_parse_arguments(PARSE_ARGV 2 arg "OPTIMISED" "TIMEOUT" "SOURCES;LINKS;MAIN")
  add_executable(${target} ${arg_SOURCES})
  target_link_libraries(${target} PRIVATE chamber_options ${arg_LINKS} ${arg_MAIN})
  _chamber_join(${target} 6)
  # What a test calls is optimised; the test itself would take its compiler half as long again.
  if(arg_OPTIMISED)
    target_compile_options(${target} PRIVATE $<$<CONFIG:RelWithDebInfo>:-O1>)  # with a sanitizer, too
  else()
    target_compile_options(${target} PRIVATE $<$<CONFIG:Release>:-O0>)
    _chamber_headers(${target} tests <gmock/gmock.h>)
  endif()
  # Found when ctest runs, not when the target is built: a test binary may need what the build machine lacks.
  set(discovery DISCOVERY_MODE PRE_TEST WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}" DISCOVERY_TIMEOUT 60)
  gtest_discover_tests(${target} ${discovery} TEST_FILTER "-*AtNight.*" PROPERTIES LABELS ${label} TIMEOUT ${arg_TIMEOUT})
  # An integration test whose suite's name ends with AtNight is a long one, and has a label of its own.
  if(label STREQUAL "itest")
    gtest_discover_tests(${target} ${discovery} TEST_FILTER "*AtNight.*" PROPERTIES LABELS night TIMEOUT ${arg_TIMEOUT})
  endif()
endfunction()

# chamber_folder(NAME LINKS PUBLIC_DEPS... [TEST_LINKS DEPS...] [KNOWS COMPONENTS...] [HOT] [IN_CELL] [HEAVY_TESTS]) for the folder whose
# CMakeLists.txt calls it. Subfolders belong to it, unless they have a CMakeLists.txt or a main.cc.
# KNOWS lists the components that a component names without linking them. Only ci/component_names.py reads it.
# HOT marks code that runs for every packet, disk call or recorded operation. A release build compiles it with -O2, and all
# other code with -Og, which compiles much faster.
# With HEAVY_TESTS its tests are optimised, too: what they compute takes longer than the compiler, and the linker
# takes templates that a test and the library share from the test.
# With IN_CELL the x_itest.cc run inside process 1 of a cell (fixtures/substrates/local/in_cell.h).
function(chamber_folder name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "HOT;IN_CELL;HEAVY_TESTS" "" "LINKS;TEST_LINKS;KNOWS")
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.cc)
  file(GLOB own_targets */CMakeLists.txt */main.cc)
  foreach(marker IN LISTS own_targets)
    get_filename_component(folder "${marker}" DIRECTORY)
    file(GLOB_RECURSE theirs "${folder}/*.cc")
    list(REMOVE_ITEM sources ${theirs})
  endforeach()
  set(tests ${sources})
  set(itests ${sources})
  set(benches ${sources})
  set(fuzzers ${sources})
  list(FILTER sources EXCLUDE REGEX "_(test|itest|bench|fuzz)\\.cc$")
  list(FILTER tests INCLUDE REGEX "_test\\.cc$")
  list(FILTER itests INCLUDE REGEX "_itest\\.cc$")
  list(FILTER benches INCLUDE REGEX "_bench\\.cc$")
  list(FILTER fuzzers INCLUDE REGEX "_fuzz\\.cc$")
  if(sources)
    add_library(${name} STATIC ${sources})
    target_link_libraries(${name} PUBLIC chamber_options ${arg_LINKS})
    _chamber_join(${name} 0)
    if(arg_HOT)
      set_property(GLOBAL APPEND PROPERTY chamber_hot_objects $<TARGET_OBJECTS:${name}>)
    else()
      target_compile_options(${name} PRIVATE $<$<CONFIG:Release>:-Og>
        $<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized>)  # GCC bug 105562, also at -Og
    endif()
    if(arg_HEAVY_TESTS)
      target_compile_options(${name} PRIVATE $<$<CONFIG:RelWithDebInfo>:-O1>)
    endif()
    _chamber_headers(${name} "library_${arg_HOT}_${arg_HEAVY_TESTS}")
  else()
    add_library(${name} INTERFACE)
    target_link_libraries(${name} INTERFACE chamber_options ${arg_LINKS})
  endif()
  if(tests)
    set(unit_timeout 120)
    if(CMAKE_CXX_FLAGS MATCHES "-fsanitize")
      set(unit_timeout 600)  # the thread sanitizer makes a search ten times slower
    endif()
    set(optimised)
    if(arg_HEAVY_TESTS)
      set(optimised OPTIMISED)
    endif()
    _chamber_tests(${name}_tests unit ${optimised} TIMEOUT ${unit_timeout} SOURCES ${tests}
      LINKS ${name} ${arg_TEST_LINKS} MAIN GTest::gmock_main)
    add_dependencies(sanitized ${name}_tests)
  endif()
  if(itests)
    set(itest_main GTest::gmock_main)
    if(arg_IN_CELL)
      set(itest_main chamber_in_cell)
    endif()
    _chamber_tests(${name}_itests itest TIMEOUT 600 SOURCES ${itests} LINKS ${name} ${arg_TEST_LINKS}
      MAIN ${itest_main})
  endif()
  if(benches)
    add_executable(${name}_benches EXCLUDE_FROM_ALL ${benches})
    add_dependencies(benchmarks ${name}_benches)
    target_link_libraries(${name}_benches PRIVATE ${name} benchmark::benchmark_main)
  endif()
  foreach(fuzzer IN LISTS fuzzers)
    # Checked with every preset, so that the mistake does not wait for the night.
    get_filename_component(stem ${fuzzer} NAME_WE)
    get_property(other GLOBAL PROPERTY "chamber_fuzzer_${stem}")
    if(other)
      message(FATAL_ERROR "${fuzzer} and ${other} would both build the program ${stem}; rename one of them")
    endif()
    set_property(GLOBAL PROPERTY "chamber_fuzzer_${stem}" ${fuzzer})
    if(CHAMBER_FUZZ)
      add_executable(${stem} ${fuzzer})
      add_dependencies(fuzzers ${stem})
      target_link_options(${stem} PRIVATE -fsanitize=fuzzer)
      target_link_libraries(${stem} PRIVATE ${name} ${arg_TEST_LINKS})
      _chamber_headers(${stem} "library_${arg_HOT}_${arg_HEAVY_TESTS}")
    endif()
  endforeach()
endfunction()
