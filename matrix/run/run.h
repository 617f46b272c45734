// Runs the cases of a plan, or of one shard of it, side by side as far as memory and cores go: each as a child process
// with a run folder of its own, so that nothing of one can reach another. Whatever happens to the runner, the kernel
// ends its cases, and a later call with `resume` goes on where it was.
//
//   <folder>/plan.json journal.jsonl result.json …
//   <folder>/cells/<case>/<attempt>/   the run's folder      <attempt>.log   what it printed
//   <folder>/shared/<cell>/            of a cell that cases share
#pragma once

#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "matrix/plan/plan.h"
#include "matrix/result.h"
#include "matrix/run/costs.h"
#include "matrix/run/machine_use.h"

namespace chamber::matrix {

class SharedCell;  // matrix/run/shared_cell.h

struct RunningCase {
  std::string id;
  int attempt = 1;
  double seconds = 0;
};

struct Progress {
  std::size_t done = 0;
  std::size_t total = 0;
  std::size_t failed = 0;  // of those done: whatever is not passed
  std::vector<RunningCase> running = {};
  double remaining_s = 0;      // about
  std::string preparing = {};  // SharedCell::doing(), between two cases
};

// Called on the thread that runs the matrix.
class Watcher {
 public:
  virtual ~Watcher() = default;
  virtual void began(const Case& test, int attempt) = 0;
  // An attempt that is not the last: the case is run again.
  virtual void retried(const Case& test, const Attempt& attempt) = 0;
  virtual void ended(const CaseResult& test) = 0;
  // Whenever something changed, and twice a second.
  virtual void look(const Progress& progress) = 0;
};

struct RunOptions {
  std::filesystem::path folder;
  int shard = 1;
  int of = 1;
  bool resume = false;
  bool stop_at_first_failure = false;
  int jobs = 0;                        // at most so many cases side by side; 0: as many as fit
  std::vector<std::string> runner;     // a program and its first arguments; a case's own and --out follow
  std::vector<std::string> host = {};  // brings up a cell that cases share; the first case's arguments and --out follow
  std::map<std::string, std::string> environment;  // of both
  Machine machine;
  Costs& costs;
  // Why this machine can't carry a case; none when it can.
  std::function<std::optional<std::string>(const Case&)> cannot;
  // Why a case would run something else than what the plan was made of; asked before each attempt.
  std::function<std::optional<std::string>(const Case&)> changed = [](const Case&) { return std::nullopt; };
  std::function<bool()> interrupted = [] { return false; };
  // Without `jobs`, the CPU time that is measured to be free decides when a case starts, and not its estimate.
  bool staggers = false;
  SharedCell* shared = nullptr;  // in place of a cell for each case
};

// True when a case is not run again after these attempts.
[[nodiscard]] bool is_settled(const std::vector<Attempt>& attempts, std::int64_t retries);
// Whether --resume leaves the case alone. An error, such as a full disk, is no verdict, so that case runs again.
[[nodiscard]] bool survives_resume(const std::vector<Attempt>& attempts, std::int64_t retries);

// From one thread, which must live until it returns. kInput when the folder is of another plan or in use. A result that
// is `interrupted` is not whole; --resume goes on.
[[nodiscard]] Result<MatrixResult> run(const Plan& plan, const RunOptions& options, Watcher& watcher);

}  // namespace chamber::matrix
