// Runs the shards of a plan as an Indexed Job on an existing cluster, and removes the Job afterwards.
//
// The command connects to each pod with `kubectl exec`, sends it the input and collects what it writes. So the cluster
// holds no state and no pod listens on the network. The Job's activeDeadlineSeconds is a lease that the command renews:
// when the command is killed, Kubernetes ends the pods and then deletes the Job.
#pragma once

#include <filesystem>
#include <functional>

#include "fixtures/kubernetes/api/kubectl.h"
#include "matrix/job/collector.h"
#include "matrix/job/manifest.h"

namespace chamber::matrix {

struct JobOptions {
  JobSettings settings;
  std::filesystem::path folder;   // of the results; it must be new or empty
  std::filesystem::path project;  // the team's .chamber; empty: none
  // The Job is given up when no pod has been connected for this long.
  Duration start_timeout = std::chrono::minutes(10);
  std::function<bool()> interrupted = [] { return false; };
};

// An error when no shard ever began. After that there is always a result, in which what is missing is not run.
[[nodiscard]] Result<MatrixResult> run_job(const Plan& plan, const kubernetes::Kubectl& kubectl,
                                           const JobOptions& options, JobWatcher& watcher);

}  // namespace chamber::matrix
