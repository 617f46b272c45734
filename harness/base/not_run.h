// A refusal before the load: nothing was tested and nothing was changed. A matrix counts it as "not run", and does not
// try again.
#pragma once

#include "harness/base/result.h"

namespace chamber {

struct NotRun {
  std::string why;
};

// kHarness, "not run: …", with the cause NotRun.
template <typename... Args>
[[nodiscard]] std::unexpected<Error> fail_not_run(fmt::format_string<Args...> format, Args&&... args) {
  const std::string why = fmt::format(format, std::forward<Args>(args)...);
  return fail_because(NotRun{why}, ErrorKind::kHarness, "not run: {}", why);
}

}  // namespace chamber
