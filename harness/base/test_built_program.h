// For tests and benchmarks that start another program of the same build.
#pragma once

#include <string>

#include "harness/base/home.h"

namespace chamber {

// It is found at run time, because a path that is compiled in keeps ccache from serving another clone.
inline std::string built_program(const std::string& name = "chamber") {
  return program_file().parent_path() / name;
}

}  // namespace chamber
