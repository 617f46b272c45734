// What runs in the pod of a shard. The two processes share a folder:
//
//   chamber matrix-shard run VERSION INDEX SHARDS OPTION…   the container: waits for its input, runs the shard, and
//                                                           waits until the command has the results
//   chamber matrix-shard relay                              started by `kubectl exec`, again after each lost
//   connection:
//                                                           speaks the protocol of frames.h
//
//   work/plan.json  work/.chamber/  work/out/    the input, which appears at once, and the folder of the matrix
//   ended                                        the shard has ended; it holds "whole" if nothing is left to run
//   received                                     the command has everything
#pragma once

#include <filesystem>
#include <functional>
#include <string>
#include <vector>

#include "fixtures/kubernetes/job/frames.h"
#include "harness/base/result.h"

namespace chamber::matrix {

using kubernetes::Frame;
using kubernetes::FrameLink;

inline constexpr const char* kShardPodCommand = "matrix-shard";
inline constexpr const char* kShardPodFolder = "/chamber-shard";

// Exit codes of the container. It is 0 after any verdict.
inline constexpr int kShardWrongVersion = 2;  // a chamber without this command exits with 2 as well
inline constexpr int kShardCannotRun = 3;
inline constexpr int kShardCutShort = 143;

// `words` start with kShardPodCommand. `terminated` tells of SIGTERM.
[[nodiscard]] Result<int> run_in_shard_pod(const std::vector<std::string>& words,
                                           const std::function<bool()>& terminated);

// `runner` is the command line of `chamber matrix run`.
[[nodiscard]] Result<int> run_shard(const std::filesystem::path& folder, const std::vector<std::string>& runner,
                                    const std::function<bool()>& terminated);
Result<void> relay_shard(const std::filesystem::path& folder, FrameLink& link);

}  // namespace chamber::matrix
