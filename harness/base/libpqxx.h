// Includes libpqxx so that its headers match the installed library. Include this instead of <pqxx/pqxx>.
//
// From C++20 on, the headers of 7.8 add a std::source_location parameter to every exception constructor. A library that
// was built as C++17, like Ubuntu 24.04's, lacks those constructors. ci/cmake/Libpqxx.cmake detects that case.
#pragma once

#include <version>

#pragma push_macro("__cpp_lib_source_location")
#ifdef CHAMBER_PQXX_BUILT_AS_CXX17
#undef __cpp_lib_source_location
#endif
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wcpp"  // libpqxx 6 includes <ciso646>
#include <pqxx/pqxx>
#pragma GCC diagnostic pop
#pragma pop_macro("__cpp_lib_source_location")
