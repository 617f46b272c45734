// What a run says about itself in its folder, as `run.json`: what was asked for, what ran where, how it came up, what
// hurt it, what it cost and what it left. A plain value; the runner fills it, reports read it.
#pragma once

#include <cstdint>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/base/result.h"
#include "harness/document/shape.h"
#include "harness/result/run_origin.h"
#include "harness/result/run_setup.h"
#include "harness/result/weakness.h"

namespace chamber {

struct RunRecord {
  static constexpr std::string_view kFormat = "chamber-run/1";

  struct Scenario {
    std::string name;    // "vault-leader-killed"
    std::string about;   // one sentence, may be empty
    std::string file;    // where it was read from, may be empty
    std::string family;  // "failover", may be empty
  };
  struct Stack {
    std::string profile;                      // "production"
    std::map<std::string, int> components{};  // nodes of each component
  };
  struct Host {
    std::string os;
    std::string kernel;
    int cpus = 0;
    std::uint64_t memory_bytes = 0;
    std::string privilege;     // "root", "user namespace"
    std::string boot_id = {};  // tells machines apart; empty: not recorded
  };
  struct Engine {
    std::string component;           // "identity"
    std::string engine;              // "zitadel"; kStandIn is marked loudly in every report
    std::string version;             //
    std::string source;              // "go module", "debian package", "path", …
    std::vector<std::string> nodes;  // "identity-0", …

    // "vault (broken: drops_acknowledged_writes)"
    static constexpr std::string_view kBrokenMark = " (broken: ";  // stored, so it must not change
    [[nodiscard]] std::string name() const { return engine.substr(0, engine.find(kBrokenMark)); }
    [[nodiscard]] bool is_broken_on_purpose() const { return name() != engine; }
  };
  struct BringUpTask {
    std::string name;                // "vault-0 init", unique in the run
    std::string phase;               // "vault-init"
    double start_s = 0;              // since the bring-up began
    double end_s = 0;                //
    std::vector<std::string> after;  // names of the tasks that it waited for
    bool critical = false;           // on the longest chain: what to make faster
  };
  struct BringUp {
    double total_s = 0;
    std::vector<BringUpTask> tasks;
  };
  struct Fault {
    std::string name;                       // as asked: "kill vault.leader"
    std::string resolved;                   // the node or nodes that it hit: "vault-0"; empty if none was
    std::string proof;                      // what was measured; empty: not proven
    double ttl_s = 0;                       // after which it would have been undone whatever happened
    std::optional<bool> by_exit_code = {};  // true for a step without a `proof`
  };
  // What clients of a workload got outside of declared faults (harness/check/service/service.h).
  struct Service {
    std::string workload;
    std::uint64_t operations = 0;
    std::uint64_t served = 0;
    std::optional<double> p99_ms;  // none: nothing was ok
  };
  struct Harness {
    double cpu_seconds = 0;
    double cpu_share = 0;  // of one core, over the load
    std::uint64_t peak_rss_bytes = 0;
    // Of the CPU seconds: in the network stacks of the cell's nodes, where the wire runs them. None: it ran none.
    std::optional<double> receivers_cpu_seconds = {};
  };
  // What the harness took as the run went on: the means of the second and the last quarter of the load, and the most.
  struct Footprint {
    std::uint64_t rss_bytes_early = 0;
    std::uint64_t rss_bytes_late = 0;
    std::uint64_t rss_bytes_most = 0;
    std::uint64_t disk_bytes_early = 0;  // of these: the contents of the cell's disks that can lose power
    std::uint64_t disk_bytes_late = 0;
    std::uint64_t disk_bytes_most = 0;
    std::uint64_t descriptors_early = 0;
    std::uint64_t descriptors_late = 0;
    std::uint64_t descriptors_most = 0;
    std::uint64_t threads_early = 0;
    std::uint64_t threads_late = 0;
    std::uint64_t threads_most = 0;
    double latest_wake_s = 0;  // the latest that its clock thread woke during the load
  };
  struct Cleanup {
    bool ok = false;
    std::vector<std::string> left;  // what could not be removed
  };
  struct SecretSearch {
    std::uint64_t searched_files = 0;
    std::uint64_t searched_bytes = 0;
    std::vector<std::string> found;  // which secret in which file, never its value
  };

  // Where others made some of the components: what was found there, and what is wrong with it, each with the object
  // that says so.
  struct Platform {
    struct Fact {
      std::string text;          // "3 replicas are wanted"
      std::string seen_in;       // "StatefulSet vault/vault"
      std::string affects = {};  // of a warning: "vault downtime"
      std::string topic = {};    // of a warning: see harness/base/warning_topics.h
      std::optional<Weakness> weakness = {};
    };
    std::string file;                // "platform.yaml"
    std::vector<Fact> found = {};    //
    std::vector<Fact> remarks = {};  //
    double stretched = 1;            // how many times as long as written the scenario's times were
    std::string why_stretched = {};  // empty: they were not

    // What `file` holds for an operator that chamber installs itself. Stored runs have this text.
    [[nodiscard]] static std::string file_of_built_in(const std::string& name) { return "the built-in " + name; }
  };

  // A defect of a server that the scenario declares. known_defects.h compares it with the verdict.
  struct KnownDefect {
    std::string server;               // "minio", as in fixtures/servers.yaml
    std::string versions;             // the affected ones: ">=RELEASE.2025-01-20"
    std::vector<std::string> checks;  // that it makes fail; a kind stands for each of its checks
    std::string about;
    std::string upstream = {};  // "minio/minio#18395"; may be empty
    std::string ran = {};       // the server's version in this run; empty: not known
    bool affected = false;      // `ran` is one of `versions`
    // Further conditions, as in the scenario. Empty or false: none.
    std::vector<std::string> classes = {};
    std::string log = {};
    bool after_unknown_write = false;
  };

  // A setting of a built-in server that is not upstream's default.
  struct ChangedDefault {
    std::string server;    // "Patroni"
    std::string setting;   // "ttl"
    std::string value;     // "8"
    std::string upstream;  // "30"
    std::string affects;   // "the time to detect a lost primary"
  };

  // A Kubernetes node before the load began.
  struct Place {
    std::string host;
    std::string zone;                // empty: it is a zone of its own
    std::vector<std::string> nodes;  // "vault-0", …
  };

  std::string run;  // id
  Scenario scenario;
  Stack stack;
  std::string substrate;  // "local", "kind"
  std::uint64_t seed = 0;
  std::string started;  // RFC 3339, UTC
  double duration_s = 0;
  std::string command;  // repeats the run, pasted into a shell
  Host host;
  std::vector<Engine> engines;
  std::vector<ChangedDefault> changed_defaults;
  BringUp bring_up;
  std::vector<Fault> faults;
  std::vector<Service> services;
  Harness harness;
  std::optional<Footprint> footprint;     // none: the run was recorded before there was one
  std::optional<Cleanup> cleanup;         // none: not done when the record was written
  std::optional<SecretSearch> secrets;    // none: not done when the record was written
  std::optional<std::string> incomplete;  // why the run ended early
  std::optional<Platform> platform;       // none: every component was ours
  std::vector<KnownDefect> known_defects;
  bool broken_on_purpose = false;                // the scenario ran with --broken
  std::optional<std::string> partial_from = {};  // the step of `run --from`; no gate or store takes such a run
  std::vector<Place> placement = {};             // empty with fewer than two Kubernetes nodes
  std::optional<RunOrigin> origin = {};          // none: from before 0.9.0, or a trial of a search
  RunSetup setup = {};
};

inline constexpr std::string_view kStandIn = "standin";

[[nodiscard]] const document::Shape<RunRecord>& run_record_shape();
[[nodiscard]] nlohmann::json to_json(const RunRecord& record);

// kInput with the place of each mistake: "bring_up.tasks[2].end_s: expected a number, …".
[[nodiscard]] Result<RunRecord> run_record_from_json(const nlohmann::json& json);

}  // namespace chamber
