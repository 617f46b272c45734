// The command's end of the connection to one pod. These frames pass over it:
//
//   pod       hello {started}                   whether the pod has its input already
//   command   file {path, at, executable} …     the plan, the project and the journal so far, unless it has
//   command   begin {lines, stored}             the journal lines that the command has, and those whose files it has
//   pod       line {number}                     one line of the journal, as soon as it is written
//   pod       file …, stored {lines}            the run directory of an attempt that has ended
//   pod       alive                             when there is nothing else to say
//   pod       end {whole}                       everything is sent; `whole` is false if the shard was cut short
//   command   received
#pragma once

#include <atomic>
#include <filesystem>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <thread>

#include "fixtures/kubernetes/job/jobs.h"
#include "matrix/job/collector.h"

namespace chamber::matrix {

// The files that every pod gets, by their paths in its working directory.
using ShardInput = std::map<std::string, std::filesystem::path>;

// One conversation, until the pod has sent everything. `connected` is called when the pod has answered.
Result<void> serve_shard(FrameLink& link, const ShardPod& pod, const ShardInput& input, Collector& collector,
                         const std::function<void()>& connected);

// Runs `kubectl exec` on a thread of its own, and again whenever the connection is lost.
class ShardLink {
 public:
  ShardLink(kubernetes::Kubectl kubectl, std::string name_space, ShardPod pod, const ShardInput& input,
            Collector& collector);

  [[nodiscard]] const ShardPod& pod() const { return pod_; }
  [[nodiscard]] bool is_connected() const { return connected_; }
  // Why the last connection failed, if one did. It is tried again only after kUnavailable.
  [[nodiscard]] std::optional<Error> error() const;

 private:
  void keep_connected(const std::stop_token& stop);
  Result<void> connect_once(const std::stop_token& stop);

  const kubernetes::Kubectl kubectl_;
  const std::string name_space_;
  const ShardPod pod_;
  const ShardInput& input_;
  Collector& collector_;
  std::atomic<bool> connected_ = false;
  mutable std::mutex mutex_;
  std::optional<Error> error_;
  std::jthread thread_;  // last: it uses the other members
};

}  // namespace chamber::matrix
