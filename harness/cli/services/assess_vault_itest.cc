// `chamber assess` and Vault's seal, on real servers.
#include <gmock/gmock.h>

#include <string>

#include "harness/cli/services/test_project.h"

namespace chamber::test {
namespace {

class AssessSealAtNight : public ProjectTest {
 protected:
  // Of three nodes. The words are joined by single spaces, because the terminal's lines are wrapped.
  std::string assessment(const std::string& seal, const std::string& failure, int code) {
    add_file("vault.hcl", seal + R"(
listener "tcp" { address = "0.0.0.0:8200"
  tls_disable = true }
storage "raft" { path = "/opt/vault/data" }
api_addr = "http://vault1.example.com:8200"
cluster_addr = "https://vault1.example.com:8201"
disable_mlock = true
)");
    const Ended ended = chamber({"assess", "vault.hcl", "--only", failure});
    EXPECT_EQ(ended.code, code) << ended.out << ended.err;
    std::string words;
    for (const char one : ended.out) {
      const bool is_space = one == ' ' || one == '\n';
      if (!is_space || !words.ends_with(' ')) words += is_space ? ' ' : one;
    }
    return words;
  }
};

TEST_F(AssessSealAtNight, KeySharesAreAFindingOnlyWhenAllNodesAreLost) {
  EXPECT_THAT(assessment("", "vault-loses-power", 1),
              testing::AllOf(testing::HasSubstr("Vault stays sealed until people arrive"),
                             testing::HasSubstr("vault.hcl has no"), testing::HasSubstr("it has no key service")));
  EXPECT_THAT(assessment("", "vault-restarts", 0),
              testing::HasSubstr("chamber entered the key shares on vault-0, vault-1 and vault-2"));
  EXPECT_THAT(assessment("", "vault-dies", 0), testing::HasSubstr("a node that has restarted stays sealed"));
}

TEST_F(AssessSealAtNight, AutoUnsealNeedsNobodyButItsKeyService) {
  const std::string seal = R"(seal "transit" { key_name = "unseal" })";
  EXPECT_THAT(assessment(seal, "vault-loses-power", 0), testing::Not(testing::HasSubstr("key shares")));
  EXPECT_THAT(assessment(seal, "vault-key-service-down", 0), testing::HasSubstr("exited during the start"));
}

}  // namespace
}  // namespace chamber::test
