// A team's own folder over ours.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <cstdlib>
#include <fstream>

#include "harness/base/home.h"
#include "scenarios/language/catalogue.h"
#include "scenarios/language/project.h"
#include "scenarios/words/words.h"

namespace chamber::language {
namespace {

namespace fs = std::filesystem;
using testing::ElementsAre;
using testing::HasSubstr;

constexpr const char* kOurs =
    "about: Ours.\nstack: {vault: 3, postgres: 3}\nduration: 20s\n"
    "load: [{workload: vault.register, rate: 50/s}]\nchecks: [{linearizable: vault.register}]\n";

class Layers : public testing::Test {
 protected:
  void SetUp() override {
    std::string pattern = fs::temp_directory_path() / "chamber-layers-XXXXXX";
    ASSERT_NE(::mkdtemp(pattern.data()), nullptr);
    root_ = fs::canonical(pattern);
    write("ours/failover/killed.yaml", kOurs);
    write("ours/failover/paused.yaml", kOurs);
    write("ours/parts/base.yaml", "duration: 9s\n");
    write("theirs/README.md", "");
  }
  void TearDown() override { fs::remove_all(root_); }

  void write(const std::string& file, const std::string& text) const {
    fs::create_directories((root_ / file).parent_path());
    std::ofstream(root_ / file) << text;
  }
  [[nodiscard]] Catalogue both() const {
    auto catalogue = Catalogue::open({root_ / "theirs", root_ / "ours"});
    EXPECT_TRUE(catalogue.ok()) << catalogue.error().message();
    return catalogue ? *std::move(catalogue) : Catalogue();
  }
  [[nodiscard]] Result<Plan> plan(const std::string& name) const {
    return make_plan(CHAMBER_TRY(both().request(name)), standard_vocabulary());
  }
  [[nodiscard]] std::string complaint(const std::string& name) const {
    const auto made = plan(name);
    return made ? "" : made.error().message();
  }

  fs::path root_;
};

TEST_F(Layers, TheirsHidesOursOfTheSameName) {
  write("theirs/failover/killed.yaml", kOurs);
  write("theirs/payments/ledger.yaml", kOurs);
  const Catalogue catalogue = both();
  std::vector<std::string> shown;
  for (const CatalogueEntry& entry : catalogue.entries()) {
    shown.push_back(fmt::format("{}/{} {}", entry.family, entry.name, entry.layer));
  }
  EXPECT_THAT(shown, ElementsAre("failover/killed 0", "payments/ledger 0", "failover/paused 1"));
  EXPECT_EQ(catalogue.entries()[0].hides, root_ / "ours/failover/killed.yaml");
  EXPECT_EQ(catalogue.entries()[1].hides, "");
  EXPECT_EQ(*catalogue.find("killed"), root_ / "theirs/failover/killed.yaml");
  EXPECT_EQ(*catalogue.find("failover/killed"), root_ / "theirs/failover/killed.yaml");
  EXPECT_EQ(*catalogue.find("paused"), root_ / "ours/failover/paused.yaml");
}

// Of another family it hides nothing, and is meant by the name alone.
TEST_F(Layers, ANameMeansTheirsFirst) {
  write("theirs/ours/killed.yaml", kOurs);
  const Catalogue catalogue = both();
  EXPECT_EQ(catalogue.entries().size(), 3U);
  EXPECT_EQ(*catalogue.find("killed"), root_ / "theirs/ours/killed.yaml");
  EXPECT_EQ(*catalogue.find("failover/killed"), root_ / "ours/failover/killed.yaml");
}

TEST_F(Layers, OursWithFiveNodesIsThreeLines) {
  const std::string body = "about: As in production.\nextends: failover/killed\nstack: {vault: 5}\n";
  write("theirs/failover/killed.yaml", body);  // its namesake
  write("theirs/ours/killed.yaml", "about: As ours.\nextends: failover/paused\n");
  const auto made = plan("failover/killed");
  ASSERT_TRUE(made) << made.error().message();
  EXPECT_EQ(*made->about, "As in production.");
  EXPECT_EQ(made->stack.nodes("vault"), 5);
  EXPECT_EQ(made->stack.nodes("postgres"), 3);
  EXPECT_EQ(made->load[0].rate.source.text(), (root_ / "ours/failover/killed.yaml").string() + ":4:41");
  const auto other = plan("ours/killed");
  EXPECT_TRUE(other) << other.error().message();
}

TEST_F(Layers, PartsComeFromBoth) {
  write("theirs/parts/platform.yaml", "extends: parts/base\nstack: minimal\n");
  write("theirs/payments/ledger.yaml",
        "about: Theirs.\nextends: parts/platform\nload: [{workload: vault.register, rate: 1/s}]\n"
        "checks: [{linearizable: vault.register}]\n");
  const auto made = plan("ledger");
  ASSERT_TRUE(made) << made.error().message();
  EXPECT_EQ(*made->duration, std::chrono::seconds(9));
}

TEST_F(Layers, WhatOursExtendsStaysOurs) {
  write("ours/failover/short.yaml",
        "about: Ours.\nextends: parts/base\nstack: {vault: 3}\nload: [{workload: vault.register, rate: 1/s}]\n"
        "checks: [{linearizable: vault.register}]\n");
  write("theirs/parts/base.yaml", "duration: 1m\n");
  write("theirs/failover/short.yaml", "about: Theirs.\nextends: failover/short\n");
  const auto made = plan("failover/short");
  ASSERT_TRUE(made) << made.error().message();
  EXPECT_EQ(*made->duration, std::chrono::seconds(9));
}

TEST_F(Layers, AFileElsewhereFindsPartsToo) {
  write("elsewhere/deep/x.yaml", "extends: parts/none\n" + std::string(kOurs));
  const std::string file = (root_ / "elsewhere/deep/x.yaml").string();
  EXPECT_THAT(complaint(file), HasSubstr(file + ":1:10: there is no " + (root_ / "elsewhere/parts/none.yaml").string() +
                                         " or " + (root_ / "theirs/parts/none.yaml").string() + " or " +
                                         (root_ / "ours/parts/none.yaml").string()));
  write("ours/parts/none.yaml", "settle: 3s\n");
  const auto made = plan(file);
  ASSERT_TRUE(made) << made.error().message();
  EXPECT_EQ(*made->settle, std::chrono::seconds(3));
}

TEST_F(Layers, NobodyExtendsItself) {
  write("theirs/payments/ledger.yaml", "about: Theirs.\nextends: payments/ledger\n");
  EXPECT_THAT(complaint("ledger"), HasSubstr("ledger.yaml:2:10: the file extends itself: there is no " +
                                             (root_ / "ours/payments/ledger.yaml").string()));
  write("ours/payments/ledger.yaml", "about: Ours.\nextends: payments/ledger\n");
  EXPECT_THAT(complaint("ledger"), HasSubstr("ours/payments/ledger.yaml:2:10: "));
  EXPECT_THAT(complaint("ledger"), HasSubstr("extends itself"));
}

// Of the process: where it stands and $CHAMBER_PROJECT.
class Project : public Layers {
 protected:
  void SetUp() override {
    Layers::SetUp();
    fs::create_directories(root_ / "team/.chamber/scenarios/payments");
    fs::create_directory(root_ / "team/src");
    home_ = home_folder();
    fs::current_path(root_ / "team/src");
  }
  void TearDown() override {
    fs::current_path(before_);
    ::unsetenv("CHAMBER_PROJECT");
    Layers::TearDown();
  }

  const fs::path before_ = fs::current_path();
  fs::path home_;
};

TEST_F(Project, LiesOverOurs) {
  write("team/.chamber/scenarios/payments/ledger.yaml", "about: Theirs.\nextends: failover/vault-leader-killed\n");
  const auto catalogue = Catalogue::open();
  ASSERT_TRUE(catalogue) << catalogue.error().message();
  EXPECT_THAT(catalogue->folders(), ElementsAre(root_ / "team/.chamber/scenarios", home_ / "scenarios"));
  EXPECT_EQ(*catalogue->find("ledger"), root_ / "team/.chamber/scenarios/payments/ledger.yaml");
  EXPECT_EQ(*catalogue->find("vault-leader-killed"), home_ / "scenarios/failover/vault-leader-killed.yaml");
  const auto made = make_plan(catalogue->request("ledger").value(), standard_vocabulary());
  EXPECT_TRUE(made) << made.error().message();
}

TEST_F(Project, MayHaveNoScenarios) {
  fs::remove_all(root_ / "team/.chamber/scenarios");
  const auto catalogue = Catalogue::open();
  ASSERT_TRUE(catalogue) << catalogue.error().message();
  EXPECT_TRUE(catalogue->find("vault-leader-killed"));
}

TEST_F(Project, ThatIsAnothersIsTakenWhenItIsNamed) {
  if (::geteuid() != 0) GTEST_SKIP() << "only root can give a folder to somebody else";
  const std::string folder = (root_ / "team/.chamber").string();
  ASSERT_EQ(::chown(folder.c_str(), 65534, 65534), 0);
  const auto refused = Catalogue::open();
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().kind(), ErrorKind::kInput);
  EXPECT_THAT(refused.error().message(), HasSubstr(folder + " belongs to another user"));
  EXPECT_THAT(refused.error().message(), HasSubstr("CHAMBER_PROJECT=" + folder + " to use it"));
  ::setenv("CHAMBER_PROJECT", folder.c_str(), 1);
  EXPECT_TRUE(Catalogue::open());
}

TEST_F(Project, ThatIsNamedMustBeThere) {
  ::setenv("CHAMBER_PROJECT", "tests/chamber", 1);
  const auto refused = own_project();
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().kind(), ErrorKind::kInput);
  EXPECT_THAT(refused.error().message(),
              HasSubstr((root_ / "team/src/tests/chamber").string() + ", which is not a directory"));
}

TEST_F(Project, HasItsOwnFilesFirst) {
  EXPECT_EQ(*own_or_ours("gate.yaml", "ci/gate.yaml"), home_ / "ci/gate.yaml");
  write("team/.chamber/gate.yaml", "");
  EXPECT_EQ(*own_or_ours("gate.yaml", "ci/gate.yaml"), root_ / "team/.chamber/gate.yaml");
}

}  // namespace
}  // namespace chamber::language
