# Label "kind": they need Docker and the node image, which ci/test provides.
file(GLOB tests CONFIGURE_DEPENDS *_itest.cc)
chamber_tests(chamber_on_kind_itests kind SERIAL TIMEOUT 1800 SOURCES ${tests} LINKS chamber_cli GTest::gmock_main)
add_dependencies(chamber_on_kind_itests chamber chamber_test_service)

# The only program in the image that those tests make.
add_executable(chamber_test_service test_service.cc)
target_link_libraries(chamber_test_service PRIVATE chamber_options)
chamber_static_program(chamber_test_service)

function(python_test name module)
  add_test(NAME ${name} COMMAND python3 -m unittest -v ${module} WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
  set_tests_properties(${name} PROPERTIES LABELS kind TIMEOUT 2400 RUN_SERIAL ON ENVIRONMENT "CHAMBER_BUILD=${CMAKE_BINARY_DIR}"
    SKIP_REGULAR_EXPRESSION "\nOK [(]skipped=")
endfunction()
python_test(OwnCloudNativePg harness.cli.on_kind.cloudnative_pg_itest)
# Tests on a plain cluster that stands for staging (ci/staging).
python_test(MatrixJob ci.staging.matrix_job_itest)
python_test(Attach.LeavesNothing ci.staging.attach_landing_itest)
python_test(Attach.Scenarios ci.staging.attach_itest)
python_test(Attach.RefusalsAndStops ci.staging.attach_safety_itest)
python_test(Attach.Damage ci.staging.attach_damage_itest)
python_test(Attach.Grants ci.staging.attach_grants_itest)
python_test(Attach.Operator ci.staging.attach_operator_itest)
python_test(Attach.Kills ci.staging.attach_kill_itest)
