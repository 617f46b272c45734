// `extends: parts/chaos`: a scenario begins with the keys of another file of the scenarios folder and replaces some.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/base/result.h"
#include "harness/document/mistakes.h"
#include "harness/document/node.h"

namespace chamber::language {

// document::parse() for a scenario or a part, which a command may read hundreds of times. It remembers the last valid
// text of each name.
[[nodiscard]] std::optional<document::Node> parse_once(std::string_view text, const std::string& name,
                                                       document::Mistakes& mistakes);

// Puts what the files named by `extends` say under what `root` says itself. A map is merged key by key (`stack`, with
// its short forms written out, and `timeouts`); a list or a single value replaces the other's. `name`, `about` and
// `fails_when` are never taken over. Every value keeps the place where it was written.
//
// What `extends` says is <folder>/<that>.yaml, in the folder of the file that asks (the first of `folders` for `file`,
// which `root` is of), else in the next that has it. That file may extend another, but never the one that asks: so a
// team's scenario can extend its namesake of ours. Missing files and circles are mistakes.
void apply_extends(document::Node& root, const std::filesystem::path& file,
                   const std::vector<std::filesystem::path>& folders, document::Mistakes& mistakes);

// The file with what it extends.
[[nodiscard]] Result<document::Node> read_extended(const std::filesystem::path& file,
                                                   std::vector<std::filesystem::path> folders);

}  // namespace chamber::language
