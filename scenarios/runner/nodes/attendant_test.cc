#include "scenarios/runner/nodes/attendant.h"

#include <gtest/gtest.h>

#include <filesystem>

#include "harness/base/random.h"
#include "harness/history/events.h"
#include "harness/history/reader.h"

namespace chamber {
namespace {

class KeySharesInARun : public testing::Test {
 protected:
  KeySharesInARun() {
    plan_.checks.push_back({.kind = "self_heals", .subject = {"vault.register", {}}, .parameters = {}});
    board_.watch_loads([this](const std::string& /*load*/) { return are_served_ ? Instant() : now(); });
  }

  // Asks for the shares of node_ during a fault of this kind, and keeps the history.
  bool has_stayed_down_after(const std::string& kind) {
    const std::filesystem::path file = testing::TempDir() + "chamber-shares-" + random_hex(8);
    const auto recorder = Recorder::create(file).value();
    language::FaultEntry fault;
    fault.kind = {kind, {}};
    RunAttendant attendant(plan_, nullptr, *recorder, board_, std::chrono::seconds(20));
    attendant.fault_begins(fault);
    const bool has_stayed_down = attendant.before_key_shares(node_, {});
    EXPECT_TRUE(recorder->close());
    history_ = load_history(file).value();
    std::filesystem::remove(file);
    return has_stayed_down;
  }

  language::Plan plan_;
  EventBoard board_;
  bool are_served_ = false;
  SealedNode node_{.component = "vault", .name = "vault-0", .unsealer = "", .is_sealed = [] { return true; }};
  History history_;
};

TEST_F(KeySharesInARun, AreEnteredInAPlannedOperationAndShortenNothing) {
  EXPECT_FALSE(has_stayed_down_after("restart"));
  ASSERT_NE(history_.first<KeySharesEntered>(), nullptr);
  EXPECT_TRUE(history_.first<KeySharesEntered>()->is_planned);
  EXPECT_EQ(history_.first<Intervention>(), nullptr);
}

TEST_F(KeySharesInARun, EndTheOutageOfAVaultThatNothingUnseals) {
  EXPECT_TRUE(has_stayed_down_after("lose_power"));
  ASSERT_NE(history_.first<KeySharesEntered>(), nullptr);
  EXPECT_TRUE(history_.first<KeySharesEntered>()->was_needed);
  EXPECT_NE(history_.first<Intervention>(), nullptr);
}

TEST_F(KeySharesInARun, WaitUntilTheOtherNodesServe) {
  node_.others_suffice = true;
  node_.is_sealed = [this] { return are_served_ = true; };
  EXPECT_FALSE(has_stayed_down_after("delete_pod"));
  EXPECT_TRUE(are_served_);
  EXPECT_NE(history_.first<KeySharesEntered>(), nullptr);
  EXPECT_EQ(history_.first<Intervention>(), nullptr);
}

TEST_F(KeySharesInARun, AreLeftToTheTeamsUnsealer) {
  node_.unsealer = "a sidecar";
  node_.is_sealed = [] { return false; };
  EXPECT_FALSE(has_stayed_down_after("kill"));
  EXPECT_EQ(history_.first<KeySharesEntered>(), nullptr);
}

TEST_F(KeySharesInARun, MakeALowerBoundOnATeamsPlatformWithoutSelfHeals) {
  plan_.checks.clear();
  node_.is_adopted = true;
  EXPECT_FALSE(has_stayed_down_after("kill"));
  EXPECT_NE(history_.first<Intervention>(), nullptr);
}

}  // namespace
}  // namespace chamber
