#include "matrix/run/journal.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <fstream>
#include <nlohmann/json.hpp>

#include "harness/document/special_file.h"
#include "harness/process/output_directory.h"

namespace chamber::matrix {
namespace {

namespace fs = std::filesystem;

constexpr const char* kJournal = "journal.jsonl";
constexpr const char* kLock = "matrix.lock";

nlohmann::json head_json(const JournalHead& head) {
  return {{"matrix", head.matrix}, {"digest", head.digest}, {"shard", head.shard}, {"of", head.of}};
}

Result<void> check_head(const nlohmann::json& line, const JournalHead& head, const fs::path& path) {
  const JournalHead found{line.value("matrix", ""), line.value("digest", ""), line.value("shard", 0),
                          line.value("of", 0)};
  if (found == head) return {};
  return fail(ErrorKind::kInput,
              "{} belongs to shard {}/{} of matrix {} (plan {}), but this is shard {}/{} of {} (plan {}); choose "
              "another directory with --out",
              path.string(), found.shard, found.of, found.matrix, found.digest, head.shard, head.of, head.matrix,
              head.digest);
}

}  // namespace

// A runner that was killed before it had written the journal's first line left nothing else but its lock.
bool holds_journal(const fs::path& folder) {
  std::error_code problem;
  std::string line;
  if (fs::is_regular_file(folder / kJournal, problem)) std::getline(std::ifstream(folder / kJournal), line);
  const nlohmann::json head = nlohmann::json::parse(line, nullptr, false);
  if (head.contains("matrix") && head.contains("digest") && head.contains("shard")) return true;
  return fs::exists(folder / kLock, problem) && all_entries(folder, [](const fs::path& entry) {
           return entry.filename() == kLock || entry.filename() == kJournal;
         });
}

Result<Journal> Journal::open(const fs::path& folder, const JournalHead& head, bool resume) {
  // The assessment of a repository has put its platform file there.
  const auto is_platform = [](const fs::path& entry) { return entry.filename() == "platform.yaml"; };
  CHAMBER_CHECK(create_private_output_directory(
      folder, [&](const fs::path& own) { return holds_journal(own) || all_entries(own, is_platform); }));
  Fd lock(::open((folder / kLock).c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600));
  if (!lock.valid()) return fail_errno(errno, "creating {}", (folder / kLock).string());
  if (flock(lock.get(), LOCK_EX | LOCK_NB) != 0) {
    return fail(ErrorKind::kInput, "{} is in use by another `chamber matrix run`", folder.string());
  }
  const fs::path path = folder / kJournal;
  std::error_code problem;
  if (fs::exists(path, problem) && !resume) {
    return fail(ErrorKind::kInput,
                "{} holds a matrix that was already started; continue with --resume, or choose another directory",
                folder.string());
  }
  CHAMBER_CHECK(document::refuse_special_file(path));
  Fd file(::open(path.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600));
  if (!file.valid()) return fail_errno(errno, "creating {}", path.string());
  Journal journal(std::move(lock), std::move(file));
  CHAMBER_CHECK(journal.read(path, head));
  return journal;
}

Result<void> Journal::note(const nlohmann::json& entry, const fs::path& path) {
  try {
    if (entry.contains("begin")) {
      CaseHistory& test = cases_[entry["begin"].get<std::string>()];
      test.begun = std::max(test.begun, entry.value("attempt", 0));
      ++test.cut_short;
    } else if (entry.contains("end")) {
      CaseHistory& test = cases_[entry["end"].get<std::string>()];
      test.attempts.push_back(CHAMBER_TRY(attempt_from_json(entry.at("attempt"), path.string())));
      --test.cut_short;
      earlier_s_ += test.attempts.back().seconds;  // journals before 0.11.0 have nothing better
    }
    earlier_s_ = entry.value("elapsed_s", earlier_s_);
    return {};
  } catch (const nlohmann::json::exception& problem) {
    return fail(ErrorKind::kInput, "{}: {}", path.string(), problem.what());
  }
}

Result<void> Journal::read(const fs::path& path, const JournalHead& head) {
  std::ifstream file(path);
  std::string line;
  bool headed = false;
  bool whole = true;
  while (std::getline(file, line)) {
    whole = !file.eof();  // a line without its end was cut off
    const nlohmann::json entry = nlohmann::json::parse(line, nullptr, false);
    if (!whole || !entry.is_object()) continue;
    if (!headed) {
      CHAMBER_CHECK(check_head(entry, head, path));
      headed = true;
      continue;
    }
    CHAMBER_CHECK(note(entry, path));
  }
  // What comes next must not become part of the line that was cut off.
  if (!whole && write(file_.get(), "\n", 1) != 1) return fail_errno(errno, "writing {}", path.string());
  return headed ? Result<void>() : append(head_json(head));
}

// One write, so that a crash leaves whole lines or one cut off at the end.
Result<void> Journal::append(const nlohmann::json& line) {
  const std::string text = line.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
  if (write(file_.get(), text.data(), text.size()) != static_cast<ssize_t>(text.size())) {
    return fail_errno(errno, "writing {}", kJournal);
  }
  return {};
}

Result<void> Journal::begin(const std::string& test, int attempt) {
  return append({{"begin", test}, {"attempt", attempt}});
}

Result<void> Journal::end(const std::string& test, const Attempt& attempt) {
  return append({{"end", test}, {"attempt", to_json(attempt)}, {"elapsed_s", elapsed_s()}});
}

Result<void> Journal::interrupt() {
  return append({{"interrupted", true}, {"elapsed_s", elapsed_s()}});
}

}  // namespace chamber::matrix
