#include "matrix/measure/variant.h"

#include <algorithm>
#include <cctype>

#include "harness/document/mistakes.h"
#include "matrix/environment.h"

namespace chamber::matrix {
std::string variant_text(const std::vector<Assignment>& assignments) {
  std::string text;
  for (const Assignment& one : assignments) text += (text.empty() ? "" : ", ") + one.text();
  return text;
}

Result<std::vector<std::string>> split_values(std::string_view text) {
  std::vector<std::string> values(1);
  int depth = 0;
  char quote = 0;
  for (const char c : text) {
    if (quote != 0) {
      if (c == quote) quote = 0;
    } else if (c == '"' || c == '\'') {
      quote = c;
    } else if (c == '[' || c == '{') {
      ++depth;
    } else if (c == ']' || c == '}') {
      --depth;
    } else if (c == ',' && depth == 0) {
      values.emplace_back();
      continue;
    }
    if (c != ' ' || !values.back().empty()) values.back() += c;
  }
  if (depth != 0 || quote != 0) return fail(ErrorKind::kInput, "a bracket or quote has no partner; close it");
  for (const std::string& value : values) {
    if (value.empty()) return fail(ErrorKind::kInput, "a value is empty; write values such as 20s,30s");
    if (std::ranges::count(values, value) > 1)
      return fail(ErrorKind::kInput, "{} appears twice; use --times for repeats", document::quote(value));
  }
  return values;
}

std::string id_part(const std::string& path, const std::string& value, int number) {
  constexpr std::size_t kLongest = 24;
  const auto is_odd = [](unsigned char c) { return std::isalnum(c) == 0 && c != '_' && c != '-'; };
  std::string key = path.substr(path.rfind('.') + 1, kLongest);
  std::erase_if(key, is_odd);
  if (value.size() > kLongest || std::ranges::any_of(value, is_odd)) return fmt::format("{}_{}", key, number);
  return fmt::format("{}-{}", key, value);
}

}  // namespace chamber::matrix
