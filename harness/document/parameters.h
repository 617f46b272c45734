// Parameters: typed values with names, each declared by a ParameterSpec. The parts of a scenario and the settings of a
// component are made of them.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "harness/base/result.h"
#include "harness/document/object.h"
#include "harness/document/scalars.h"
#include "harness/document/source.h"

namespace chamber::document {

// A limit in time: fixed by the scenario, or the name of one that comes from the live configuration.
struct Budget {
  Duration fixed{};
  std::string name;  // "raft.election_budget"; empty when `fixed` holds

  [[nodiscard]] bool operator==(const Budget&) const = default;
};

using ParameterValue =
    std::variant<bool, std::int64_t, double, Duration, Rate, Percentage, ByteSize, std::string, Budget>;

// As in a scenario: "true", "20", "10s", "vault.standby".
[[nodiscard]] std::string to_text(const ParameterValue& value);

// Each value with its type, {"duration": "10s"}, so that a plan can be read without the vocabulary that made it.
[[nodiscard]] Shape<ParameterValue> typed_value_shape();

// How a parameter is written and which alternative of ParameterValue it becomes.
enum class ParameterType {
  kFlag,        // bool
  kWhole,       // std::int64_t
  kNumber,      // double
  kDuration,    // Duration
  kRate,        // Rate
  kPercentage,  // Percentage
  kByteSize,    // ByteSize
  kText,        // std::string
  kChoice,      // std::string, one of `choices`
  kTarget,      // std::string, a target's name ("vault.standby") or a node's ("vault-0")
  kMap,         // std::string: a map of any depth, as JSON text
  kBudget,      // Budget: a duration or the name of a budget
  kPort,        // std::string: the number or the name of a port
  kCommand,     // std::string: a text for sh, also where a list of arguments was written
  kOutput,      // std::string: what a command prints, which may be nothing
  kPaths,       // std::string: one path, or a list of them with ", " between
};

inline constexpr std::size_t kMostMapBytes = 64 << 10;  // of a kMap as JSON text

struct ParameterSpec {
  std::string name;
  ParameterType type = ParameterType::kText;
  std::string doc;
  bool required = false;
  std::optional<ParameterValue> fallback = {};  // what holds when it is not written; none: it is then not there
  std::vector<Named> choices = {};              // of kChoice
  // Of kWhole as they are, of kDuration in nanoseconds, of kByteSize in bytes.
  std::optional<Bounds<std::int64_t>> bounds = {};
};

class Parameters {
 public:
  using Map = std::map<std::string, Located<ParameterValue>>;

  void set(const std::string& name, Located<ParameterValue> value) { values_[name] = std::move(value); }

  // Null when it was neither written nor has a default.
  [[nodiscard]] const Located<ParameterValue>* find(std::string_view name) const;

  // The value of a parameter that is there. kHarness when it isn't, or is of another type: then the vocabulary and
  // whoever implements the part disagree.
  template <typename T>
  [[nodiscard]] Result<T> get(std::string_view name) const;
  // The same for one that may be missing.
  template <typename T>
  [[nodiscard]] Result<std::optional<T>> maybe(std::string_view name) const;

  [[nodiscard]] const Map& all() const { return values_; }
  [[nodiscard]] Map& all() { return values_; }

 private:
  Map values_;
};

template <typename T>
Result<T> Parameters::get(std::string_view name) const {
  const Located<ParameterValue>* const value = find(name);
  if (value == nullptr) return fail(ErrorKind::kHarness, "there is no parameter \"{}\"", name);
  if (const T* const typed = std::get_if<T>(&value->value)) return *typed;
  return fail(ErrorKind::kHarness, "the parameter \"{}\" is {}, which is not the expected type", name,
              to_text(value->value));
}

template <typename T>
Result<std::optional<T>> Parameters::maybe(std::string_view name) const {
  if (find(name) == nullptr) return std::optional<T>();
  return std::optional<T>(CHAMBER_TRY(get<T>(name)));
}

}  // namespace chamber::document
