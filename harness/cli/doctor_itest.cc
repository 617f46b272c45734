// The program on machines that lack something. Each machine is a private namespace around the one command.
#include <gmock/gmock.h>

#include "harness/base/test_capability.h"
#include "harness/cli/test_program.h"
#include "harness/process/memory_group.h"

namespace chamber::test {
namespace {

// An ordinary user without capabilities, who can still read the build tree.
constexpr const char* kAsUser = "unshare --user --map-user=1000 --map-group=1000";

class MachineTest : public ProgramTest {
 protected:
  void SetUp() override {
    ProgramTest::SetUp();
    environment_["DOCKER_HOST"] = "unix://" + (root_ / "no-docker.sock").string();
    if (geteuid() != 0) CHAMBER_LACKS("imitating other machines needs root");
  }

  // `script` runs in a private mount namespace, and ends with a command that takes chamber as its arguments.
  void imitate(const std::string& script) {
    wrapper_ = {"/usr/bin/unshare", "--mount", "/bin/sh", "-ec", script + " \"$@\"", "sh"};
  }

  nlohmann::json doctor_on(const std::string& what) {
    for (const auto& finding : nlohmann::json::parse(chamber({"--json", "doctor"}).out)) {
      if (finding.at("what") == what) return finding;
    }
    ADD_FAILURE() << "doctor has no line " << what;
    return {};
  }

  void expect_refusal(const std::string& scenario, const std::string& cause, const std::string& fix) {
    const Ended run = chamber({"run", scenario});
    EXPECT_EQ(run.code, 3) << run.err;
    EXPECT_THAT(run.err, testing::AllOf(testing::HasSubstr(cause), testing::HasSubstr(fix)));
    EXPECT_THAT(folders(), testing::IsEmpty());
  }

  void expect_no_cell(const std::string& cause, const std::string& fix) {
    expect_refusal(one_vault(), cause, fix);
    const nlohmann::json finding = doctor_on("namespaces");
    EXPECT_EQ(finding.at("good"), false);
    EXPECT_THAT(finding.at("text").get<std::string>(), testing::HasSubstr(cause));
    EXPECT_THAT(finding.at("mend").get<std::string>(), testing::HasSubstr(fix));
  }

  std::string one_vault(const std::string& fault = "") {
    return write("one.yaml",
                 "name: one\nabout: One Vault.\nstack: {vault: 1}\nload: [{workload: vault.register, rate: 20/s}]\n"
                 "duration: 4s\nchecks: [{linearizable: vault.register}]\nfaults: [" +
                     fault + "]\n");
  }
};

TEST_F(MachineTest, AnOrdinaryUserGetsAVerdict) {
  imitate(fmt::format("exec {}", kAsUser));
  const Ended run = chamber({"run", one_vault()});
  EXPECT_EQ(run.code, 0) << run.out << run.err;
}

TEST_F(MachineTest, NamesDisabledUserNamespaces) {
  imitate(
      fmt::format("exec {} --keep-caps sh -ec 'echo 0 >/proc/sys/user/max_user_namespaces; "
                  "exec setpriv --inh-caps=-all --ambient-caps=-all \"$@\"' sh",
                  kAsUser));
  expect_no_cell("namespaces are disabled", "sudo sysctl user.max_user_namespaces=");
}

TEST_F(MachineTest, NamesExhaustedUserNamespaces) {
  imitate(fmt::format(
      "exec unshare --map-root-user sh -ec 'echo 1 >/proc/sys/user/max_user_namespaces; exec {} \"$@\"' sh", kAsUser));
  expect_no_cell("the limit on the number of namespaces is reached", "user.max_*_namespaces");
}

TEST_F(MachineTest, NamesAMaskedProc) {
  imitate(fmt::format("mount --bind /dev/null /proc/version; exec {}", kAsUser));
  expect_no_cell("parts of /proc are masked", "systempaths=unconfined");
}

TEST_F(MachineTest, NamesTheCapabilitiesThatRootLacks) {
  imitate("exec setpriv --bounding-set=-sys_admin");
  expect_no_cell("root lacks the capability SYS_ADMIN", "--cap-add SYS_ADMIN");
  imitate("exec setpriv --bounding-set=-net_admin");
  expect_no_cell("root lacks the capability NET_ADMIN", "--cap-add NET_ADMIN");
}

TEST_F(MachineTest, NamesAChroot) {
  imitate(fmt::format("mount --rbind / {0}; exec /usr/sbin/chroot {0}", (root_ / "empty").string()));
  expect_no_cell("cannot start in a chroot", "pivot_root");
}

TEST_F(MachineTest, DoesNotRunAFaultThatTheMachineCannotInject) {
  imitate("exec setpriv --bounding-set=-sys_ptrace");
  expect_refusal(one_vault("{at: 1s, do: skew_clock, target: vault-0, by: 1h, for: 1s}"), "not run: ", "skew_clock");
  // What a privileged container with cgroup v2 sees.
  imitate("mount -t tmpfs none /sys/fs/cgroup; echo memory >/sys/fs/cgroup/cgroup.controllers; exec");
  expect_refusal(one_vault("{at: 1s, do: limit_memory, target: vault-0, for: 1s}"), "not run: ", "not delegated");
}

TEST_F(MachineTest, ChaosOmitsDiskFaultsWithoutFuse) {
  imitate("if [ -e /dev/fuse ]; then mount --bind -o nodev /dev/fuse /dev/fuse; fi; exec");
  const Ended plan = chamber({"chaos", "--for", "30m", "--seed", "7", "--plan-only"});
  EXPECT_EQ(plan.code, 0) << plan.err;
  EXPECT_THAT(plan.err, testing::ContainsRegex("omitted on this machine: .*lose_power.*/dev/fuse"));
  EXPECT_THAT(plan.out, testing::HasSubstr(" kill "));
  EXPECT_THAT(plan.out, testing::Not(testing::AnyOf(testing::HasSubstr("lose_power"), testing::HasSubstr("_disk"))));
}

TEST_F(MachineTest, DoctorCountsThePageCacheAsAvailable) {
  const auto meminfo = write("meminfo", "MemTotal: 16777216 kB\nMemFree: 102400 kB\nMemAvailable: 7340032 kB\n");
  imitate(fmt::format("mount --bind {} /proc/meminfo; exec", meminfo.string()));
  EXPECT_THAT(chamber({"doctor"}).out, testing::ContainsRegex("ok +memory +7.0 GiB available"));
  write("meminfo", "MemAvailable: 1048576 kB\n");
  EXPECT_EQ(doctor_on("memory").at("good"), false);
}

TEST_F(MachineTest, DoctorDoesNotCallUnusableThingsOk) {
  const std::string report = chamber({"doctor"}).out;
  EXPECT_THAT(report, testing::ContainsRegex("warn kind: docker +not usable"));
  EXPECT_THAT(report, testing::Not(testing::ContainsRegex("(^|\n)ok [^\n]*(not usable|not run|missing)")));
}

TEST_F(MachineTest, ASigkillLeavesNoCgroup) {
  if (const auto possible = memory_groups_possible(); !possible) CHAMBER_LACKS(possible.error().message());
  const Process run = start({"run", "--verbose", one_vault("{at: 1s, do: limit_memory, target: vault-0, for: 2s}")});
  wait_for_words(run, "vault: start");
  const std::string prefix = "chamber-" + only_folder().filename().string();
  const auto cgroups = [&] {
    const fs::path version_1 = "/sys/fs/cgroup/memory";
    const fs::directory_iterator all(fs::exists(version_1) ? version_1 : version_1.parent_path());
    return std::count_if(begin(all), end(all),
                         [&](const auto& group) { return group.path().filename().string().starts_with(prefix); });
  };
  EXPECT_EQ(cgroups(), 1);
  ASSERT_TRUE(run.signal(SIGKILL));
  static_cast<void>(end_of(run));
  const auto gone = eventually({"the cgroups to go", Deadline::in(std::chrono::seconds(20))}, [&]() -> Result<void> {
    if (cgroups() == 0) return {};
    return fail(ErrorKind::kUnavailable, "{}* is still there", prefix);
  });
  EXPECT_TRUE(gone) << gone.error().message();
  expect_nothing_left({});
  EXPECT_EQ(chamber({"reap"}).code, 0);
}

}  // namespace
}  // namespace chamber::test
