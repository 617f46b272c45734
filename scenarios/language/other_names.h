// Advice for a name that is no typo, but what others call the same thing: `minio` for `objectstore`, or
// `postgres.leader` for `postgres.primary`.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "harness/document/scalars.h"
#include "harness/document/shape.h"
#include "scenarios/language/vocabulary.h"

namespace chamber::language {

class OtherNames {
 public:
  explicit OtherNames(const Vocabulary& vocabulary);

  // `; did you mean "objectstore"?` for an engine or a server of a component. Otherwise empty.
  [[nodiscard]] std::string advice_on_component(std::string_view written) const;
  // The same for a node such as "minio-0", whose name begins with `component`.
  [[nodiscard]] std::string advice_on_node(const std::string& written, std::string_view component) const;
  // The same for a component, or for COMPONENT.NAME among `known`. It suggests only names of that component, or lists
  // them. Empty if `written` begins with no component.
  [[nodiscard]] std::string advice(std::string_view written, const std::vector<std::string>& known) const;

 private:
  struct Meaning {
    std::string component;
    bool is_other_engine = false;  // not the default
  };
  std::map<std::string, Meaning> meanings_;
};

// As document::one_of(), with that advice.
[[nodiscard]] document::Shape<std::string> one_of_names(const std::string& what,
                                                        const std::vector<document::Named>& choices,
                                                        const Vocabulary& vocabulary);

}  // namespace chamber::language
