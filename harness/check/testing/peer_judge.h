// Asks Porcupine for a second opinion, for the benchmarks: the program built from peer/, named by CHAMBER_PORCUPINE.
#pragma once

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>

#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <optional>
#include <string>

#include "harness/check/linearizability/linearizable.h"
#include "harness/check/linearizability/text_origins.h"

namespace chamber {

struct PeerAnswer {
  std::string verdict;  // "ok", "illegal"; "unknown": it came to its limit
  double seconds = 0;   // of processor time, by its own clock; its limit when it came to that
  double bytes = 0;     // by which its peak of memory grew
};

inline char letter_of(Function function) {
  switch (function) {
    case Function::kRead:
      return 'r';
    case Function::kWrite:
      return 'w';
    case Function::kCas:
      return 'c';
    case Function::kDelete:
    case Function::kRemove:
      return 'd';
    default:
      return 'a';
  }
}

inline void write_for_peer(const History& history, Model model, const std::filesystem::path& path) {
  OperationTexts texts(history);
  const auto number = [](std::optional<std::int64_t> value) { return value ? fmt::to_string(*value) : "-"; };
  const auto value = [&](const Operation& operation) {
    if (model == Model::kKv) return std::string(texts.of(operation));
    if (model != Model::kSet || operation.function != Function::kRead) return number(operation.value);
    return fmt::format("{}", fmt::join(history.payload_of(operation), ","));
  };
  std::ofstream file(path);
  for (const Operation& operation : history.operations) {
    const bool ok = operation.outcome == Outcome::kOk;
    if (operation.outcome == Outcome::kFail || (operation.function == Function::kRead && !ok)) continue;
    file << fmt::format("{}\t{}\t{}\t{}\t{}\t{}\t{}\n", operation.process, letter_of(operation.function),
                        value(operation), number(operation.expected), operation.start.time_since_epoch().count(),
                        ok ? fmt::to_string(operation.end.time_since_epoch().count()) : "-", operation.key);
  }
}

// None: there is no such program, or it failed.
inline std::optional<PeerAnswer> ask_peer(const History& history, Model model, double limit_seconds) {
  const char* peer = std::getenv("CHAMBER_PORCUPINE");
  if (peer == nullptr) return std::nullopt;
  const std::filesystem::path file =
      std::filesystem::temp_directory_path() / fmt::format("chamber-linearizable-bench-{}", getpid());
  write_for_peer(history, model, file);
  // NOLINTNEXTLINE(bugprone-command-processor): the benchmark's own command
  FILE* out = popen(fmt::format("{} {} {} {}", peer, to_string(model), limit_seconds, file.string()).c_str(), "r");
  char word[16] = "";
  long long took_ns = 0;
  long long bytes = 0;
  // NOLINTNEXTLINE(bugprone-unchecked-string-to-number-conversion): the number of fields is checked
  const bool read = out != nullptr && std::fscanf(out, "%15s %lld %lld", word, &took_ns, &bytes) == 3;
  if (out != nullptr) pclose(out);
  std::filesystem::remove(file);
  if (!read) return std::nullopt;
  return PeerAnswer{word, static_cast<double>(took_ns) / 1e9, static_cast<double>(bytes)};
}

}  // namespace chamber
