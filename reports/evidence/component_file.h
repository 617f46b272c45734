// What reports know about a component's servers is in YAML lists in the component's own directory.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "harness/base/home.h"
#include "harness/document/json_value.h"
#include "harness/document/parse.h"

namespace chamber {

// Empty if the component has no such file.
template <typename T>
Result<std::vector<T>> read_component_file(const std::string& component, const char* name,
                                           const document::Shape<T>& item) {
  const std::filesystem::path file = home_folder() / "fixtures/components" / component / name;
  std::error_code problem;
  if (!std::filesystem::exists(file, problem)) return std::vector<T>();
  const std::string text = CHAMBER_TRY(document::read_text(file));
  document::Mistakes mistakes;
  const auto root = document::parse(text, file.string(), mistakes);
  CHAMBER_CHECK(mistakes.result());
  auto items = document::many(item).read(*root, mistakes);
  CHAMBER_CHECK(mistakes.result());
  return *std::move(items);
}

}  // namespace chamber
