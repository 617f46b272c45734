#include "matrix/assess/fixes.h"

#include "fixtures/platform/component_file.h"
#include "harness/document/json_value.h"
#include "scenarios/words/words.h"

namespace chamber::matrix {

Result<std::vector<CandidateFix>> candidate_fixes() {
  using F = CandidateFix;
  const auto some = document::list_of(document::text(), "a list", 1);
  const document::Shape<F> shape =
      document::Object<F>("a fix")
          .required("finding", &F::finding,
                    document::one_of("a finding", {{"data", ""}, {"stall", ""}, {"outage", ""}}), "")
          .required("failures", &F::failures, some, "")
          .required("set", &F::set, some, "")
          .required("file", &F::file, document::text(), "")
          .required("write", &F::write, document::text(), "")
          .optional("stall", &F::stall, document::text(), "");
  std::vector<F> all;
  for (const language::ComponentSpec& component : language::standard_vocabulary().components) {
    if (!component.declaration) all.append_range(CHAMBER_TRY(read_component_file(component.name, "fixes.yaml", shape)));
  }
  return all;
}

}  // namespace chamber::matrix
