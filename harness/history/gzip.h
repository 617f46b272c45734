// What gzip packed, whole and in memory.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "harness/base/result.h"

namespace chamber {

[[nodiscard]] bool is_gzip(std::string_view bytes);

// kInput when it is damaged or cut, when it unpacks to more than `most_bytes`, and when it is packed more densely than
// any history: then it was made to fill the memory. Nothing is allocated for a file that is refused. `name` is the
// file's.
[[nodiscard]] Result<std::string> gunzip(std::string_view bytes, std::string_view name, std::size_t most_bytes);

}  // namespace chamber
