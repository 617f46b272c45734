#include "harness/net/tls_policy.h"

#include <fmt/format.h>
#include <gtest/gtest.h>
#include <sys/mman.h>
#include <unistd.h>

#include <cstdlib>
#include <string>

namespace chamber {
namespace {

// Exits with 12 or 13, the oldest version that may be used.
[[noreturn]] void exit_with_oldest_version(const std::string& setting) {
  const std::string text =
      "openssl_conf = init\n[init]\nssl_conf = ssl\n[ssl]\nsystem_default = policy\n[policy]\n" + setting + "\n";
  const int file = memfd_create("openssl.cnf", MFD_CLOEXEC);
  if (write(file, text.data(), text.size()) != std::ssize(text)) std::_Exit(1);
  setenv("OPENSSL_CONF", fmt::format("/proc/self/fd/{}", file).c_str(), 1);
  std::_Exit(host_allows_tls_12() ? 12 : 13);
}

TEST(TlsPolicyDeathTest, FollowsOpensslsConfiguration) {
  GTEST_FLAG_SET(death_test_style, "threadsafe");  // a new process, because OpenSSL reads its configuration once
  EXPECT_EXIT(exit_with_oldest_version("MinProtocol = TLSv1.2"), testing::ExitedWithCode(12), "");
  EXPECT_EXIT(exit_with_oldest_version("MinProtocol = TLSv1.3"), testing::ExitedWithCode(13), "");
  EXPECT_EXIT(exit_with_oldest_version("Protocol = -TLSv1.2"), testing::ExitedWithCode(13), "");
}

}  // namespace
}  // namespace chamber
