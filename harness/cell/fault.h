// A fault: one harm with a start, an end, and a proof that it bit. The proof measures the effect from the outside (the
// process is gone, the packet did not arrive, the way there really takes longer); a fault that can't be proven makes
// the run inconclusive. Targets come resolved. A fault is used by one thread.
#pragma once

#include <cstdint>
#include <map>
#include <stop_token>
#include <string>
#include <vector>

#include "harness/base/result.h"
#include "harness/history/event.h"

namespace chamber {

// What a fault found out about a promise while it was at work: {"two shares do not unseal", true, "vault-0 stayed
// sealed"}. Goes into the history, where the check `upheld` judges it.
struct CheckedGuarantee {
  std::string promise;
  bool held = false;
  std::string seen;  // what was seen, either way; further lines that begin with "| " are a table in reports
};

class Fault {
 public:
  virtual ~Fault() = default;
  // "kill vault-0"
  [[nodiscard]] virtual std::string describe() const = 0;
  // Takes the harmless measurements of apply() ahead, so that it is fast. Either may be called without the other.
  virtual Result<void> prepare() { return {}; }
  virtual Result<void> apply() = 0;
  // What was measured, in words. An error says what was measured instead.
  virtual Result<std::string> prove(const std::stop_token& stop) = 0;
  // Just before the undo of a proven fault. An error says that it has ended early, and withdraws the proof.
  virtual Result<void> verify_in_effect() { return {}; }
  // By node: the packets for Kubernetes' API that it has dropped since its proof. Asked just before undo().
  [[nodiscard]] virtual std::map<std::string, std::uint64_t> dropped_api_packets() { return {}; }
  // Called once after apply() succeeded, also when the run was interrupted. Undoing what has ended by itself is no
  // error.
  virtual Result<void> undo() = 0;
  // Nodes whose processes were started again by apply() or undo(): they get what an operator does about such nodes.
  // Asked after undo().
  [[nodiscard]] virtual std::vector<std::string> restarted() const { return {}; }
  // Asked once, after undo().
  [[nodiscard]] virtual std::vector<CheckedGuarantee> findings() const { return {}; }
  // Its measurements that no check judges, for the history. Asked once, after undo().
  [[nodiscard]] virtual std::vector<Event> figures() const { return {}; }
};

}  // namespace chamber
