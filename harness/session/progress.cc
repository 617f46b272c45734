#include "harness/session/progress.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include <algorithm>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <nlohmann/json.hpp>
#include <utility>
#include <vector>

#include "fixtures/platform/commands/live_output.h"
#include "harness/process/error_json.h"
#include "scenarios/runner/runner.h"

namespace chamber {
namespace {

// Seconds of load between two plain lines about it.
constexpr double kPlainEvery = 60;
constexpr double kVerbosePlainEvery = 10;

// As much of a line as the terminal shows in one row: a wrapped one could not be erased again.
std::string fit(std::string line) {
  winsize size{};
  const bool known = ioctl(STDERR_FILENO, TIOCGWINSZ, &size) == 0 && size.ws_col > 0;
  line.resize(std::min<std::size_t>(line.size(), known ? size.ws_col - 1U : 79U));
  return line;
}

// A matrix or a search stores these lines among its results.
bool is_kept_by_parent() {
  return std::getenv(kErrorFileVariable) != nullptr;
}

}  // namespace

ProgressStyle default_progress_style() {
  const bool in_ci = std::getenv("CI") != nullptr;
  return isatty(STDERR_FILENO) != 0 && !in_ci ? ProgressStyle::kTerminal : ProgressStyle::kPlain;
}

Progress::Progress(ProgressStyle style, bool verbose)
    : style_(style), verbose_(verbose), begin_(now()), plain_after_s_(verbose ? 0 : kPlainEvery) {}

Progress::~Progress() {
  clear();
}

std::string Progress::time() const {
  return has_clock_ ? fmt::format("{:6.1f}s", seconds(now() - begin_)) : std::string(7, ' ');
}

void Progress::clear() {
  // Up to the first of its lines, each erased.
  for (int i = 0; i < shown_; ++i) std::fputs(i == 0 ? "\r\x1b[K" : "\x1b[A\x1b[K", stderr);
  shown_ = 0;
}

void Progress::live() {
  if (style_ != ProgressStyle::kTerminal) return;
  if (!block_.empty()) {
    clear();
    std::fputs(block_.c_str(), stderr);
    std::fflush(stderr);
    shown_ = 1 + static_cast<int>(std::count(block_.begin(), block_.end(), '\n'));
    return;
  }
  if (running_.empty()) return;
  std::string waiting;
  for (const auto& [name, since] : running_) {
    if (waiting.size() > 70) {
      waiting += ", …";
      break;
    }
    waiting += (waiting.empty() ? "" : ", ") + name;
  }
  std::fputs(fmt::format("\r\x1b[K{:6.1f}s  {} done  waiting for {}", seconds(now() - begin_), done_, waiting).c_str(),
             stderr);
  std::fflush(stderr);
  shown_ = 1;
}

void Progress::line(const std::string& text) {
  if (style_ == ProgressStyle::kQuiet) return;
  if (style_ == ProgressStyle::kJson) {
    std::puts(nlohmann::json{{"event", "note"}, {"text", text}}.dump().c_str());
    std::fflush(stdout);
    return;
  }
  clear();
  std::fputs(fmt::format("{}  {}\n", time(), text).c_str(), stderr);
  live();
}

void Progress::detail(const std::string& text) {
  if (verbose_) line(text);
}

void Progress::event(const nlohmann::json& event) {
  if (style_ == ProgressStyle::kQuiet) return;
  if (style_ == ProgressStyle::kJson) {
    std::puts(event.dump().c_str());
    std::fflush(stdout);
    return;
  }
  const std::string kind = event.value("event", "");
  if (kind == "progress" && event.value("what", "") == kClockStarts) {
    if (!std::exchange(has_clock_, true)) begin_ = now();
  } else if (kind == "progress") {
    // What comes after the load has no block any more.
    const std::string what = event.value("what", "");
    if (what != "fault" && what != "step" && what != kUnstoredOutput) block_.clear();
    if (what == kUnstoredOutput && is_kept_by_parent()) return;
    if (verbose_ || (what != "final" && what != "check")) line(fmt::format("{:8} {}", what, event.value("text", "")));
  } else if (kind == "live") {
    load(event);
  } else {
    task(event);
  }
}

void Progress::load(const nlohmann::json& event) {
  const double at = event.at("at_s");
  const double of = event.at("of_s");
  const auto faults = event.at("faults").get<std::vector<std::string>>();
  std::string active = faults.empty() ? "no fault" : fmt::format("{}", fmt::join(faults, "; "));
  for (const auto& workload : event.at("workloads")) {
    if (workload.value("probes_fail", false)) active += "; new connections fail for " + workload.value("name", "");
  }
  if (style_ == ProgressStyle::kTerminal) {
    block_ =
        fit(fmt::format("{:6.1f}s  {:.0f} of {:.0f} s planned so far  {}", seconds(now() - begin_), at, of, active)) +
        "\n";
    block_ += fit(fmt::format("{:>22} {:>7} {:>7} {:>8} {:>7} {:>6} {:>7} {:>7}", "", "done/s", "target", "p99 ms",
                              "pending", "fail", "unknown", "dropped"));
    for (const auto& workload : event.at("workloads")) {
      block_ += "\n" + fit(fmt::format("{:>22} {:>7.0f} {:>7.0f} {:>8.1f} {:>7} {:>6} {:>7} {:>7}",
                                       workload.at("name").get<std::string>(), workload.at("rate").get<double>(),
                                       workload.at("wanted").get<double>(), workload.at("p99_ms").get<double>(),
                                       workload.at("in_flight").get<int>(), workload.at("fail").get<std::uint64_t>(),
                                       workload.at("unknown").get<std::uint64_t>(),
                                       workload.at("dropped").get<std::uint64_t>()));
    }
    live();
    return;
  }
  if (at < plain_after_s_) return;
  plain_after_s_ = at + (verbose_ ? kVerbosePlainEvery : kPlainEvery);
  std::string text = fmt::format("load     {:.0f} of {:.0f} s planned so far, {}", at, of, active);
  for (const auto& workload : event.at("workloads")) {
    text += fmt::format("; {} {:.0f}/s p99 {:.0f}ms, {} fail, {} unknown", workload.at("name").get<std::string>(),
                        workload.at("rate").get<double>(), workload.at("p99_ms").get<double>(),
                        workload.at("fail").get<std::uint64_t>(), workload.at("unknown").get<std::uint64_t>());
  }
  line(text);
}

void Progress::task(const nlohmann::json& event) {
  const std::string name = event.value("name", "");
  const std::string state = event.value("state", "");
  const std::string phase = event.value("phase", "");
  if (state == "started") {
    running_[name] = now();
    if (phase == "cluster" && !cluster_began_) cluster_began_ = now();
  } else if (state == "again") {
    detail(fmt::format("retry    {}: {}", name, event.value("text", "")));
  } else {
    running_.erase(name);
    ++done_;
    if (state == "failed") {
      line(fmt::format("failed   {}: {}", name, event.value("text", "")));
    } else if (name.starts_with("gate: ")) {
      detail(fmt::format("phase    {} done", phase));
    } else if (verbose_ || phase == "cluster") {  // the stages of a kind cluster take minutes
      line(fmt::format(
          "{:8} {} ({})", "up", name,
          human(std::chrono::duration_cast<Duration>(std::chrono::duration<double>(event.value("took_s", 0.0))))));
    }
  }
  live();
}

void Progress::brought_up(const nlohmann::json& bring_up) {
  std::string path;
  for (const auto& task : bring_up.at("tasks")) {
    const double took = task.at("end_s").get<double>() - task.at("start_s").get<double>();
    if (!task.at("critical").get<bool>() || took < 0.01) continue;
    path += fmt::format("{}{} {:.2f}s", path.empty() ? "" : " → ", task.at("name").get<std::string>(), took);
  }
  const double servers_s = bring_up.at("total_s").get<double>();
  std::string text = fmt::format("The servers came up in {:.1f} s.", servers_s);
  if (const std::optional<Instant> began = std::exchange(cluster_began_, std::nullopt))
    text = fmt::format("The cluster came up in {:.1f} s, of which the built-in servers took {:.1f} s.",
                       seconds(now() - *began), servers_s);
  line(verbose_ ? fmt::format("{} The critical path was {}.", text, path) : text);
}

}  // namespace chamber
