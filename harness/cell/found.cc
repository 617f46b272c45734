#include "harness/cell/found.h"

#include "harness/document/json_value.h"
#include "harness/document/scalars.h"

namespace chamber {

using document::any_text;
using document::Object;
using document::Shape;

namespace {

Shape<FoundPod> pod_shape() {
  using Label = std::pair<std::string, std::string>;
  const Shape<Label> label = document::mapped<Label, std::vector<std::string>>(
      document::list_of(any_text(), "a label", 2, 2),
      [](std::vector<std::string> both) { return Label(both[0], both[1]); },
      [](const Label& both) {
        return std::vector<std::string>{both.first, both.second};
      });
  return Object<FoundPod>("a pod")
      .required("namespace", &FoundPod::name_space, any_text(), "")
      .required("name", &FoundPod::name, any_text(), "")
      .required("label", &FoundPod::label, label, "");
}

Shape<FoundTls> tls_shape() {
  return Object<FoundTls>("a way to verify")
      .required("secret", &FoundTls::secret, any_text(), "")
      .required("key", &FoundTls::key, any_text(), "")
      .required("name", &FoundTls::name, any_text(), "")
      .required("authority", &FoundTls::authority, any_text(), "");
}

Shape<FoundLogin> login_shape() {
  using L = FoundLogin;
  return Object<L>("a login")
      .required("user", &L::user, any_text(), "")
      .required("namespace", &L::name_space, any_text(), "")
      .required("secret", &L::secret, any_text(), "")
      .required("user_key", &L::user_key, any_text(), "")
      .required("password_key", &L::password_key, any_text(), "")
      .optional("user_secret", &L::user_secret, any_text(), "")
      .optional("password", &L::password, any_text(), "");
}

}  // namespace

std::string FoundComponent::trait(const std::string& name) const {
  const auto found = traits.find(name);
  return found == traits.end() ? "" : found->second;
}

std::string Affected::text() const {
  return harm == Harm::kOther ? "" : component + (harm == Harm::kDowntime ? " downtime" : " data loss");
}

Affected Affected::read(const std::string& affects) {
  for (const Harm known : {Harm::kDowntime, Harm::kDataLoss}) {
    if (Affected one{affects.substr(0, affects.find(' ')), known}; one.text() == affects) return one;
  }
  return {};
}

const Shape<Clue>& clue_shape() {
  static const Shape<Clue> shape = Object<Clue>("a clue")
                                       .required("fact", &Clue::fact, any_text(), "")
                                       .required("seen_in", &Clue::seen_in, any_text(), "The object that shows it.")
                                       .optional("affects", &Clue::affects, any_text(), "")
                                       .optional("topic", &Clue::topic, any_text(), "")
                                       .optional("weakness", &Clue::weakness, weakness_shape(), "");
  return shape;
}

const Shape<FoundComponent>& found_shape() {
  using F = FoundComponent;
  static const Shape<F> shape =
      Object<F>("a deployed component")
          .required("component", &F::component, any_text(), "")
          .required("made_by", &F::made_by, any_text(), "")
          .required("pods", &F::pods, document::many(pod_shape()), "")
          .required("port", &F::port, document::count<std::uint16_t>(), "")
          .required("service", &F::service, any_text(), "")
          .required("address", &F::address, any_text(), "")
          .required("service_port", &F::service_port, document::count<std::uint16_t>(), "")
          .required("configuration", &F::configuration, any_text(), "")
          .required("login", &F::login, login_shape(), "")
          .required("tls", &F::tls, tls_shape(), "")
          .required("issuer", &F::issuer, any_text(), "")
          .optional("manager", &F::manager, any_text(), "")
          .required("serves_identity", &F::serves_identity, document::flag(), "")
          .optional("is_controller", &F::is_controller, document::flag(), "")
          .required("failover_s", &F::failover_s, document::amount(), "")
          .optional("rpo_s", &F::rpo_s, document::amount(), "")
          .required("replaces_ours", &F::replaces_ours, document::flag(), "")
          .required("slower", &F::slower, document::amount(), "")
          .required("why_slower", &F::why_slower, any_text(), "")
          .required("clues", &F::clues, document::many(clue_shape()), "")
          .required("missing", &F::missing, document::texts(), "")
          .optional("process", &F::process, any_text(), "")
          .optional("selector", &F::selector, any_text(), "")
          .optional("why_untested", &F::why_untested, any_text(), "")
          .optional("traits", &F::traits, document::map_of(document::text(), any_text(), "a map of traits"), "");
  return shape;
}

}  // namespace chamber
