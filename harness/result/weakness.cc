#include "harness/result/weakness.h"

#include "harness/document/json_value.h"
#include "harness/document/object.h"
#include "harness/document/scalars.h"

namespace chamber {
namespace {

document::Shape<Weakness::Edit> cure_edit_shape() {
  using E = Weakness::Edit;
  const auto text = document::any_text();
  return document::Object<E>("an edit")
      .optional("key", &E::key, text, "The chart's value, or else the object's field.")
      .optional("place", &E::place, text, "The file that has the values or the object, and the key's line.")
      .optional("advice", &E::advice, text, "")
      .optional("is_patch", &E::is_patch, document::flag(), "No chart has a value for it.")
      .optional("snippet", &E::snippet, text, "The values or the patch, as YAML.")
      .optional("set", &E::set, text, "The same for --set.")
      .optional("api_version", &E::api_version, text, "")
      .optional("kind", &E::kind, text, "")
      .optional("namespace", &E::name_space, text, "")
      .optional("name", &E::name, text, "");
}

document::Shape<Weakness::Evidence> weakness_evidence_shape() {
  using enum Weakness::Evidence;
  return document::choice<Weakness::Evidence>(
      "a kind of evidence",
      {{"loss_in_failover", kLossInFailover, "Acknowledged writes were lost, and another node took over."},
       {"stale_endpoint", kStaleEndpoint, "Some new connections failed while the old leader was away."},
       {"long_shutdown", kLongShutdown, "A server took timer_s to shut down."},
       {"sealed", kSealed, "Too many nodes stayed sealed."}});
}

}  // namespace

const document::Shape<Weakness>& weakness_shape() {
  using W = Weakness;
  static const document::Shape<W> shape =
      document::Object<W>("a weakness")
          .required("failures", &W::failures, document::texts(), "The failures of `chamber assess` that it explains.")
          .required("evidence", &W::evidence, weakness_evidence_shape(), "A run must show this to confirm it.")
          .required("cause", &W::cause, document::any_text(), "")
          .optional("timer_s", &W::timer_s, document::amount(), "")
          .optional("field", &W::field, document::any_text(), "The field of the object that cures it.")
          .optional("value", &W::value, document::any_text(), "The value for that field, as YAML.")
          .optional("edit", &W::edit, cure_edit_shape(), "The cure in the team's files.");
  return shape;
}

}  // namespace chamber
