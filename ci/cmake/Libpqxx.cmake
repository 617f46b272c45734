# Finds libpqxx as the target PkgConfig::PQXX. harness/base/libpqxx.h explains the definition that 7.8 may need.
include(CheckCXXSourceCompiles)
include(CMakePushCheckState)
pkg_check_modules(PQXX REQUIRED IMPORTED_TARGET libpqxx)

if(PQXX_VERSION MATCHES "^7\\.8\\.")
  cmake_push_check_state(RESET)
  set(CMAKE_REQUIRED_LIBRARIES PkgConfig::PQXX PkgConfig::PQ)
  check_cxx_source_compiles([[
    #include <pqxx/except>
    int main() { return pqxx::failure("").what()[0]; }]] PQXX_LINKS_AS_CXX20)
  cmake_pop_check_state()
  if(NOT PQXX_LINKS_AS_CXX20)
    set_property(TARGET PkgConfig::PQXX APPEND PROPERTY INTERFACE_COMPILE_DEFINITIONS CHAMBER_PQXX_BUILT_AS_CXX17)
  endif()
endif()
