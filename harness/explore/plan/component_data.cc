#include "harness/explore/plan/component_data.h"

#include "harness/base/home.h"
#include "harness/document/json_value.h"
#include "harness/document/parse.h"

namespace chamber::explore {
namespace {

document::Shape<ComponentData> component_data_shape() {
  const auto text = document::text();
  const document::Shape<Variant> variant = document::Object<Variant>("a variant")
                                               .required("name", &Variant::name, document::label("a name"), "")
                                               .required("set", &Variant::settings, document::texts(), "")
                                               .optional("retired", &Variant::retired, document::flag(), "");
  const document::Shape<ListedFault> fault =
      document::Object<ListedFault>("a fault")
          .required("do", &ListedFault::kind, text, "")
          .optional("target", &ListedFault::target, text, "")
          .optional("with", &ListedFault::parameters, document::map_of(text, text, "a map of parameters"), "")
          .optional("erases", &ListedFault::erases, document::flag(), "")
          .optional("needs", &ListedFault::needs, document::texts(), "")
          .optional("variant", &ListedFault::variant, text, "")
          .optional("not_in", &ListedFault::not_in, text, "");
  const document::Shape<Explanation> known =
      document::Object<Explanation>("a known behaviour")
          .required("about", &Explanation::about, text, "")
          .required("source", &Explanation::source, text, "")
          .required("checks", &Explanation::checks, document::texts(), "")
          .required("classes", &Explanation::classes, document::texts(), "")
          .required("faults", &Explanation::faults, document::texts(), "")
          .optional("log", &Explanation::log, text, "")
          .optional("after_unknown_write", &Explanation::after_unknown_write, document::flag(), "")
          .optional("unacknowledged", &Explanation::unacknowledged, document::flag(), "")
          .optional("server", &Explanation::server, text, "")
          .optional("versions", &Explanation::versions, text, "");
  return document::Object<ComponentData>("a component's data for searches")
      .optional("variants", &ComponentData::variants, document::many(variant), "")
      .optional("faults", &ComponentData::faults, document::many(fault), "")
      .optional("known", &ComponentData::known, document::many(known), "");
}

}  // namespace

Result<ComponentData> read_component_data(const std::string& component) {
  const std::filesystem::path file = home_folder() / "fixtures/components" / component / "explore.yaml";
  std::error_code problem;
  if (!std::filesystem::exists(file, problem)) return ComponentData();
  document::Mistakes mistakes;
  const auto root = document::parse(CHAMBER_TRY(document::read_text(file)), file.string(), mistakes);
  CHAMBER_CHECK(mistakes.result());
  auto data = component_data_shape().read(*root, mistakes);
  CHAMBER_CHECK(mistakes.result());
  return *std::move(data);
}

}  // namespace chamber::explore
