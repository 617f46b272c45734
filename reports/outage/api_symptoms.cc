#include "reports/outage/api_symptoms.h"

#include "fixtures/platform/component_file.h"

namespace chamber {

Result<std::vector<ApiSymptom>> api_symptoms_of(const std::string& component, const std::string& source) {
  using S = ApiSymptom;
  static const document::Shape<S> kShape =
      document::Object<S>("a symptom")
          .required("about", &S::about, document::any_text(), "")
          .required("next", &S::next, document::any_text(), "")
          .optional("made_by", &S::made_by, document::any_text(), "")
          .optional("from", &S::from, document::texts(), "")
          .optional("until", &S::until, document::texts(), "")
          .optional("until_of_any_node", &S::until_of_any_node, document::flag(), "")
          .optional("needs", &S::needs, document::texts(), "")
          .optional("role", &S::role, document::any_text(), "")
          .optional("promoted_by", &S::promoted_by, document::any_text(), "")
          .optional("setting", &S::setting, document::any_text(), "")
          .optional("avoided_by", &S::avoided_by, document::any_text(), "")
          .optional("elsewhere", &S::elsewhere, document::any_text(), "");
  std::vector<S> all = CHAMBER_TRY(read_component_file(component, "without_api.yaml", kShape));
  std::erase_if(all, [&](const S& one) { return !source.starts_with(one.made_by); });
  return all;
}

}  // namespace chamber
