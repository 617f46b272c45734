// The options of `chamber measure`, `matrix` and `gate`.
#pragma once

#include "harness/cli/arguments.h"

namespace chamber {

void add_matrix_commands(CLI::App& app, Arguments& a);

}  // namespace chamber
