// Keeps what the pods of a Job upload, in <folder>/shard-N, and makes the result of the matrix from it. The result
// comes from the journals, so a verdict that has arrived stands whatever happens to its pod.
#pragma once

#include <filesystem>
#include <map>
#include <mutex>
#include <string>
#include <vector>

#include "fixtures/kubernetes/job/frames.h"
#include "matrix/run/journal.h"
#include "matrix/run/run.h"

namespace chamber::matrix {

using kubernetes::Frame;
using kubernetes::FrameLink;

// Its calls come from several threads, one at a time.
class JobWatcher : public Watcher {
 public:
  // What happened to the Job or to a pod. The text comes partly from the cluster.
  virtual void note(const std::string& text) = 0;
};

struct ShardPod {
  int shard = 0;  // from 1
  std::string name;
  std::string uid;
};

// Thread-safe.
class Collector {
 public:
  Collector(const Plan& plan, int shards, std::filesystem::path folder, JobWatcher& watcher);

  // Which shard a pod runs; nothing unless that Job controls it.
  [[nodiscard]] std::optional<ShardPod> pod_of_job(const nlohmann::json& pod, const std::string& job_uid) const;
  // From now on only this pod may upload for its shard. False for a pod that another has replaced.
  bool admit(const ShardPod& pod);

  // The message `begin` for a connection of that pod, and the journal that a new pod starts from.
  [[nodiscard]] Frame begin(const ShardPod& pod) const;
  [[nodiscard]] std::filesystem::path journal_of(int shard) const;
  // kSystem for whatever does not belong to that pod's shard, and kInterrupted when the pod is not admitted.
  Result<void> take(const ShardPod& pod, const Frame& frame);

  [[nodiscard]] bool is_whole(int shard) const;
  [[nodiscard]] bool has_begun() const;
  // Why a shard does not finish; the last reason counts.
  void explain(int shard, const std::string& why);
  void note(const std::string& text);
  void show_progress();

  // Cases without a verdict are not run. `why` is for the shards that have no reason of their own.
  [[nodiscard]] Result<MatrixResult> result(const std::string& why) const;

 private:
  struct Shard {
    std::map<std::string, const Case*> cases;
    std::map<std::string, CaseHistory> history;
    std::map<std::string, Instant> running;
    std::vector<std::string> pods;  // uids; the last is admitted
    std::uint64_t lines = 0;
    std::uint64_t stored = 0;
    std::optional<MatrixResult> whole;
    std::string why;
  };

  [[nodiscard]] std::filesystem::path folder_of(int shard) const;
  Result<void> take_line(int number, const Frame& frame);
  Result<void> take_entry(Shard& shard, const Frame& entry);
  Result<void> take_file(int number, const Frame& frame) const;
  Result<void> take_result(int number);
  [[nodiscard]] MatrixResult result_of_shard(int number, const std::string& why) const;

  const Plan& plan_;
  const std::filesystem::path folder_;
  JobWatcher& watcher_;
  mutable std::mutex mutex_;
  std::map<int, Shard> shards_;
};

}  // namespace chamber::matrix
