cmake_minimum_required(VERSION 4.4)
project(chamber VERSION 0.11.0 LANGUAGES C CXX)

list(APPEND CMAKE_MODULE_PATH "${CMAKE_CURRENT_SOURCE_DIR}/ci/cmake")
include(Chamber)
include(Install)
enable_testing()

# The order is the layer rule: a library may link those above it, never those below. Libraries do not follow the
# top-level folders: some in fixtures and chaos link the scenario language.
add_subdirectory(harness/base)
add_subdirectory(harness/document)
add_subdirectory(harness/process)
add_subdirectory(harness/disk)
add_subdirectory(harness/net/wire)
add_subdirectory(harness/net)
add_subdirectory(harness/history)
add_subdirectory(harness/check)
add_subdirectory(harness/result)
add_subdirectory(harness/load)
add_subdirectory(harness/cell)
add_subdirectory(fixtures)
add_subdirectory(chaos)
add_subdirectory(scenarios)
add_subdirectory(matrix)
add_subdirectory(reports/logs)
add_subdirectory(reports)
add_subdirectory(reports/results)
add_subdirectory(harness/session)
add_subdirectory(harness/explore)
add_subdirectory(harness/cli)

chamber_data(harness/schemas/*.json ci/gate.yaml ci/gates/*.yaml ci/init/**)
# The manual, and the user pages and images that it links to.
chamber_data(harness/docs/** README.md TESTING-FRAMEWORK.md scenarios/README.md fixtures/what-servers-do.md
             fixtures/components/identity/standin/README.md reports/*.png)
include(Package)
