# Label "kind": they need Docker and the node image, which ci/test provides.
add_executable(chamber_on_kind_itests cluster_changes_itest.cc kind_cells_itest.cc own_services_itest.cc
  delivery_itest.cc gitops_itest.cc operator_faults_itest.cc pod_faults_itest.cc rollouts_itest.cc team_components_itest.cc)
target_link_libraries(chamber_on_kind_itests PRIVATE chamber_cli GTest::gmock_main)
target_compile_definitions(chamber_on_kind_itests PRIVATE CHAMBER_PROGRAM="$<TARGET_FILE:chamber>"
  CHAMBER_TEST_SERVICE="$<TARGET_FILE:chamber_test_service>")
add_dependencies(chamber_on_kind_itests chamber chamber_test_service)
gtest_discover_tests(chamber_on_kind_itests DISCOVERY_MODE PRE_TEST WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}"
  DISCOVERY_TIMEOUT 60 PROPERTIES LABELS kind TIMEOUT 1800 RUN_SERIAL ON)

# The only program in the image that those tests make.
add_executable(chamber_test_service test_service.cc)
target_link_libraries(chamber_test_service PRIVATE chamber_options)
chamber_static_program(chamber_test_service)

# Tests on a plain cluster that stands for staging (ci/staging).
function(staging_test name module)
  add_test(NAME ${name} COMMAND python3 -m unittest -v ci.staging.${module} WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
  set_tests_properties(${name} PROPERTIES LABELS kind TIMEOUT 2400 RUN_SERIAL ON ENVIRONMENT "CHAMBER_BUILD=${CMAKE_BINARY_DIR}"
    SKIP_REGULAR_EXPRESSION "\nOK [(]skipped=")
endfunction()
staging_test(MatrixJob matrix_job_itest)
staging_test(Attach.LeavesNothing attach_landing_itest)
staging_test(Attach.Scenarios attach_itest)
staging_test(Attach.RefusalsAndStops attach_safety_itest)
staging_test(Attach.Damage attach_damage_itest)
staging_test(Attach.Grants attach_grants_itest)
staging_test(Attach.Operator attach_operator_itest)
staging_test(Attach.Kills attach_kill_itest)
