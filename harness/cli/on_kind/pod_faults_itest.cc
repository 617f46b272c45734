// Disk, DNS, memory and clock faults on the pods of a team's own Vault.
#include <gmock/gmock.h>
#include <signal.h>

#include "fixtures/substrates/kind/node/pod_group.h"
#include "harness/base/proc.h"
#include "harness/base/test_capability.h"
#include "harness/cli/on_kind/test_kind_cells.h"

namespace chamber::test {
namespace {

using testing::HasSubstr;

class PodFaults : public KindCells {
 protected:
  std::string platform(const std::string& patch = "", const std::string& with = "") {
    std::string manifests = text_of("harness/cli/on_kind/vault_of_others.yaml");
    manifests.replace(manifests.find("IMAGE"), 5, images_.servers.at("vault").image);
    if (!patch.empty()) manifests.replace(manifests.find(patch), std::string::npos, with);
    write("vault.yaml", manifests);
    return write("platform.yaml", "source: [{manifests: vault.yaml}]\nkubernetes: {nodes: 1}\n");
  }

  std::string scenario(const std::string& faults, const char* duration) {
    return write("faults.yaml",
                 fmt::format("name: faults\nabout: No acknowledged secret is lost.\nstack: {{vault: 3}}\n"
                             "load: [{{workload: vault.register, rate: 10/s}}]\nfaults:\n{}duration: {}\n"
                             "checks: [{{no_lost_acks: vault.register}}]\n",
                             faults, duration));
  }

  void signal_harness(int number) {
    int told = 0;
    for (const pid_t process : Traces::of(root_).processes) {
      if (!process_text(process, "cmdline").contains(kind::kHostCommand)) continue;
      EXPECT_EQ(kill(process, number), 0);
      ++told;
    }
    EXPECT_GT(told, 0);
  }

  // Returns the faults that are active in a pod, measured from outside the harness.
  std::string harm_of(const std::string& pod) {
    const auto kubectl = [&](std::vector<std::string> words) {
      words.insert(words.begin(), {images_.kubectl, "--kubeconfig", only_folder() / kind::kKubeconfig, "-n", "vault"});
      return output_of(words);
    };
    if (pod == "vault-0") {
      const std::string routes = kubectl({"exec", pod, "--", "cat", "/proc/net/route"});
      return !routes.contains("chamber-dns") ? "" : "names ";
    }
    if (pod == "vault-1") {
      const std::string health = "exec 3<>/dev/tcp/$0/8200; printf 'GET /v1/sys/health HTTP/1.0\\n\\n' >&3; cat <&3";
      const std::string answer = output_of({"docker", "exec", control_plane(), "bash", "-c", health,
                                            kubectl({"get", "pod", pod, "-o", "jsonpath={.status.podIP}"})});
      const nlohmann::json body = nlohmann::json::parse(answer.substr(answer.find('{')));
      return body.at("server_time_utc").get<std::time_t>() > std::time(nullptr) + 60 ? "clock " : "";
    }
    const std::string uid = kubectl({"get", "pod", pod, "-o", "jsonpath={.metadata.uid}"});
    const auto group = kind::find_pod_folder(kind::HostRoots().root(control_plane()).value() / "sys/fs/cgroup", uid);
    const fs::path v2 = group.value() / "memory.max";
    const std::string limit = text_of(fs::exists(v2) ? v2 : group.value() / "memory.limit_in_bytes");
    return limit.starts_with("max") || limit.starts_with("92233720") ? "" : "memory ";
  }

  std::string control_plane() { return kind::control_plane_of(kind::cluster_name(kind::cell_id_of(only_folder()))); }
};

TEST_F(PodFaults, DisksOfATeamsClaimsFillUpStallAndLosePower) {
  const std::string faults =
      "  - {at: 1s, do: fill_disk, target: vault-2, for: 3s}\n"
      "  - {at: 12s, do: stall_disk, target: vault.leader, for: 3s}\n"
      "  - {at: 20s, do: lose_power, target: vault.all, for: 3s}\n";
  const Ended run = chamber({"run", scenario(faults, "40s"), "--on", platform()});
  if (starved(run)) CHAMBER_LACKS(run.out);
  EXPECT_EQ(run.code, 0) << run.err << run.out;
  for (const char* proof : {"found no room (ENOSPC)", "calls wait", "were not synced, and nothing answers"})
    EXPECT_THAT(run.err, HasSubstr(proof));
  EXPECT_TRUE(nothing_more_than(before_));
}

TEST_F(PodFaults, ADiskFaultIsRefusedWithoutAClaimBeforeAnythingIsCreated) {
  const std::string without_claim =
      platform("      volumes: [",
               "      volumes: [{name: config, configMap: {name: vault-config}}, {name: data, emptyDir: {}}]\n");
  const Ended run = chamber({"run", "vault-disk-full", "--on", without_claim});
  EXPECT_EQ(run.code, 3);
  EXPECT_THAT(run.err, HasSubstr("the pods of your vault have no PersistentVolumeClaim"));
  EXPECT_THAT(folders(), testing::IsEmpty());
}

TEST_F(PodFaults, NamesClockAndMemoryReturnWhileTheHarnessIsPaused) {
  const std::string faults =
      "  - {at: 1s, do: break_names, target: vault-0, how: old_address, for: 20s}\n"
      "  - {at: 1s, do: skew_clock, target: vault-1, by: 10m, for: 20s}\n"
      "  - {at: 1s, do: limit_memory, target: vault-2, for: 20s}\n";
  const Process run = start({"run", scenario(faults, "30s"), "--on", platform()});
  for (const char* proof : {"is 198.19.127.253", "later than it is", "for their memory"}) wait_for_words(run, proof);
  signal_harness(SIGSTOP);
  const auto harm = [&] { return harm_of("vault-0") + harm_of("vault-1") + harm_of("vault-2"); };
  EXPECT_EQ(harm(), "names clock memory ");
  const auto ended = eventually({.what = "all three to end",
                                 .deadline = Deadline::in(std::chrono::seconds(45)),
                                 .pause_first = std::chrono::seconds(1),
                                 .pause_longest = std::chrono::seconds(2)},
                                [&]() -> Result<void> {
                                  const std::string left = harm();
                                  if (left.empty()) return {};
                                  return fail(ErrorKind::kUnavailable, "{}", left);
                                });
  EXPECT_TRUE(ended) << ended.error().message();
  signal_harness(SIGCONT);
  const Ended end = end_of(run);
  EXPECT_NE(end.code, 3) << "undoing what has ended is no error: " << end.err;
  EXPECT_TRUE(nothing_more_than(before_));
}

}  // namespace
}  // namespace chamber::test
