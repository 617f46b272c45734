// For tests and benchmarks that start another program of the same build.
#pragma once

#include <filesystem>
#include <string>

#include "harness/base/home.h"

namespace chamber {

// It is found at run time, because a path that is compiled in keeps ccache from serving another clone.
inline std::string built_program(const std::string& name = "chamber") {
  return program_file().parent_path() / name;
}

// With the compiler's runtime, if that lies beside it (ci/cmake/Install.cmake).
inline void copy_built_program(const std::filesystem::path& program, const std::filesystem::path& to) {
  std::filesystem::copy_file(program, to);
  for (const char* const library : {"libstdc++.so.6", "libgcc_s.so.1"}) {
    if (std::filesystem::exists(built_program(library)))
      std::filesystem::copy_file(built_program(library), to.parent_path() / library);
  }
}

}  // namespace chamber
