// The output directory of a search.
//
//   search.json      what is searched, so that only the same search resumes here
//   trials/N.json    each trial, written as it ends
//   runs/N           its run directory, beside N.yaml and N.log, for as long as it matters
//   cells/N          a cell, for as long as it lives
//   findings/        the scenarios
#pragma once

#include <filesystem>
#include <set>

#include "harness/base/fd.h"
#include "harness/explore/plan/space.h"

namespace chamber::explore {

// Relative to the directory.
[[nodiscard]] std::string run_path(int number);
[[nodiscard]] std::string cell_path(int number);

class Directory {
 public:
  struct Request {
    std::filesystem::path path;
    std::string digest;  // of everything that gives the trials their meaning
    std::optional<std::uint64_t> seed = {};
    bool resume = false;
  };
  // kInput if it is in use, or holds anything but the search to resume.
  [[nodiscard]] static Result<Directory> open(const Request& request);

  // Empty if the directory has no search that can be read.
  [[nodiscard]] static std::string digest_in(const std::filesystem::path& path);

  [[nodiscard]] const std::filesystem::path& path() const { return path_; }
  [[nodiscard]] std::uint64_t seed() const { return seed_; }
  [[nodiscard]] Result<Records> read_records(const Space& space) const;
  Result<void> add(const Record& record) const;
  // Also what a killed search has left. It waits for the other cells to end.
  Result<void> remove_all_except(const std::set<int>& runs, const std::set<int>& cells) const;

 private:
  Result<void> begin(const Request& request);
  Result<void> resume(const Request& request);

  std::filesystem::path path_;
  Fd lock_;
  std::uint64_t seed_ = 0;
};

}  // namespace chamber::explore
