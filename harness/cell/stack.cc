#include "harness/cell/stack.h"

#include <fmt/format.h>

#include <nlohmann/json.hpp>

namespace chamber {

using nlohmann::json;

std::string Stack::server(std::string_view name) const {
  const auto version = versions.find(name);
  return version == versions.end() ? std::string(name) : fmt::format("{}@{}", name, version->second);
}

Stack settled(Stack stack, bool has_store) {
  std::string& store = stack.postgres_settings.store;
  if (store == "auto") store = has_store ? "kubernetes" : "etcd";
  if (store == "kubernetes") stack.dcs = 0;
  return stack;
}

namespace {

template <typename T>
json json_of(const T& settings) {
  return settings_json(T::table().write(settings));
}

template <typename T>
Result<void> take(const json& text, T& settings) {
  settings = CHAMBER_TRY(T::table().read(CHAMBER_TRY(settings_from_json(text, T::table().specs()))));
  return {};
}

}  // namespace

json to_json(const Stack& stack) {
  return {{"profile", stack.profile},
          {"vault", stack.vault},
          {"postgres", stack.postgres},
          {"dcs", stack.dcs},
          {"loadbalancer", stack.loadbalancer},
          {"identity", stack.identity},
          {"objectstore", stack.objectstore},
          {"transit", stack.transit},
          {"kms", stack.kms},
          {"application", stack.application},
          {"metrics", stack.metrics},
          {"vault_settings", json_of(stack.vault_settings)},
          {"postgres_settings", json_of(stack.postgres_settings)},
          {"identity_settings", json_of(stack.identity_settings)},
          {"loadbalancer_settings", json_of(stack.loadbalancer_settings)},
          {"application_settings", json_of(stack.application_settings)},
          {"metrics_settings", json_of(stack.metrics_settings)},
          {"identity_engine", stack.identity_settings.engine},
          {"versions", json::object_t(stack.versions.begin(), stack.versions.end())},
          {"kubernetes_nodes", stack.kubernetes_nodes},
          {"loses_power", stack.loses_power},
          {"limits_memory", stack.limits_memory},
          {"upgrades", stack.upgrades},
          {"broken", json::object_t(stack.broken.begin(), stack.broken.end())}};
}

Result<Stack> stack_from_json(const json& text) {
  try {
    Stack stack;
    text.at("profile").get_to(stack.profile);
    text.at("vault").get_to(stack.vault);
    text.at("postgres").get_to(stack.postgres);
    text.at("dcs").get_to(stack.dcs);
    text.at("loadbalancer").get_to(stack.loadbalancer);
    text.at("identity").get_to(stack.identity);
    text.at("objectstore").get_to(stack.objectstore);
    text.at("transit").get_to(stack.transit);
    text.at("kms").get_to(stack.kms);
    text.at("application").get_to(stack.application);
    text.at("metrics").get_to(stack.metrics);
    CHAMBER_CHECK(take(text.at("vault_settings"), stack.vault_settings));
    CHAMBER_CHECK(take(text.at("postgres_settings"), stack.postgres_settings));
    CHAMBER_CHECK(take(text.at("identity_settings"), stack.identity_settings));
    CHAMBER_CHECK(take(text.at("loadbalancer_settings"), stack.loadbalancer_settings));
    CHAMBER_CHECK(take(text.at("application_settings"), stack.application_settings));
    CHAMBER_CHECK(take(text.at("metrics_settings"), stack.metrics_settings));
    text.at("identity_engine").get_to(stack.identity_settings.engine);
    for (const auto& [server, version] : text.at("versions").items())
      stack.versions[server] = version.get<std::string>();
    text.at("kubernetes_nodes").get_to(stack.kubernetes_nodes);
    text.at("loses_power").get_to(stack.loses_power);
    text.at("limits_memory").get_to(stack.limits_memory);
    text.at("upgrades").get_to(stack.upgrades);
    for (const auto& [component, how] : text.at("broken").items()) stack.broken[component] = how.get<std::string>();
    return stack;
  } catch (const json::exception& problem) {
    return fail(ErrorKind::kInput, "this is not a stack: {}", problem.what());
  }
}

}  // namespace chamber
