#include "matrix/assess/key_service.h"

#include <string_view>

namespace chamber::matrix {
namespace {

constexpr std::string_view kKeyServiceFailure = "assess/vault-key-service-down";
constexpr const char* kSealedComponent = "vault";  // house: only it has a seal

std::string seal_of_environment(const StackSetup& setup) {
  std::string seal = "shamir";
  for (const Layer& layer : setup.layers) {
    const auto vault = layer.stack.components.find(kSealedComponent);
    const auto* const value = vault == layer.stack.components.end() ? nullptr : vault->second.settings.find("seal");
    if (value != nullptr && !value->source.is_default()) seal = document::to_text(value->value);
  }
  return seal;
}

}  // namespace

std::optional<LeftOut> left_out_for_key_shares(const std::string& scenario, const StackSetup& setup) {
  if (scenario != kKeyServiceFailure || seal_of_environment(setup) != "shamir") return std::nullopt;
  return LeftOut{.because = "does not fit: your Vault is unsealed with key shares, so it has no key service",
                 .count = 1,
                 .examples = {},
                 .scenarios = {scenario}};
}

std::vector<std::string> aim_at_key_service(const std::string& scenario, const StackSetup& setup,
                                            language::StackEntry& stack) {
  if (scenario != kKeyServiceFailure || seal_of_environment(setup) != "awskms") return {};
  stack.components[kSealedComponent].settings.all().erase("seal");
  return {"steps[0].target=kms-0"};
}

}  // namespace chamber::matrix
