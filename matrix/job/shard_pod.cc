#include "matrix/job/shard_pod.h"

#include <signal.h>
#include <sys/stat.h>
#include <unistd.h>

#include <fstream>

#include "fixtures/servers/surroundings.h"
#include "harness/base/eventually.h"
#include "harness/base/home.h"
#include "harness/base/random.h"
#include "harness/base/version.h"
#include "harness/base/whole_file.h"
#include "harness/document/quantity.h"
#include "harness/process/process.h"

namespace chamber::matrix {
namespace {

namespace fs = std::filesystem;

constexpr Duration kPodTurn = std::chrono::milliseconds(100);
constexpr Duration kAliveEvery = std::chrono::seconds(10);
constexpr Duration kLastDelivery = std::chrono::seconds(20);  // after SIGTERM

bool has_appeared(const fs::path& path) {
  std::error_code missing;
  return fs::exists(path, missing);
}

// False when `give_up` came first. The Job's deadline bounds the wait.
bool await_file(const fs::path& path, const std::function<bool()>& give_up) {
  while (!has_appeared(path)) {
    if (give_up() || !sleep_until(now() + kPodTurn, {})) return false;
  }
  return true;
}

class Relay {
 public:
  Relay(fs::path folder, FrameLink& link) : folder_(std::move(folder)), out_(folder_ / "work/out"), link_(link) {}

  Result<void> run() {
    CHAMBER_CHECK(take_input());
    Instant said = now();
    while (true) {
      // Read first: whatever the shard wrote before it ended is then sent.
      std::string ended;
      std::ifstream(folder_ / "ended") >> ended;
      CHAMBER_CHECK(send_lines());
      CHAMBER_CHECK(send_attempts());
      if (!ended.empty()) return conclude(ended == "whole");
      if (now() > said + kAliveEvery) {
        said = now();
        CHAMBER_CHECK(link_.send({{{"is", "alive"}}}));
      }
      // The command says nothing now; this notices that it has gone.
      CHAMBER_TRY(link_.receive_within(kPodTurn));
    }
  }

 private:
  Result<void> take_input() {
    const bool started = has_appeared(folder_ / "work");
    CHAMBER_CHECK(link_.send({{{"is", "hello"}, {"started", started}}}));
    const fs::path arriving = folder_ / ("arriving-" + random_hex(4));
    Frame frame = CHAMBER_TRY(link_.receive());
    while (frame.is("file")) {
      CHAMBER_CHECK(kubernetes::store_piece(arriving, frame));
      frame = CHAMBER_TRY(link_.receive());
    }
    if (!frame.is("begin")) return fail(ErrorKind::kSystem, "expected the message 'begin'");
    sent_ = frame.number("lines");
    stored_ = frame.number("stored");
    // The relay of an earlier connection may just have finished the same input.
    if (!started && rename(arriving.c_str(), (folder_ / "work").c_str()) != 0 && errno != ENOTEMPTY) {
      return fail_errno(errno, "renaming {}", arriving.string());
    }
    return {};
  }

  Result<void> send_lines() {
    std::ifstream journal(out_ / "journal.jsonl");
    journal.seekg(read_bytes_);
    for (std::string line; std::getline(journal, line) && !journal.eof();) {
      read_bytes_ += static_cast<std::streamoff>(line.size()) + 1;
      const auto entry = nlohmann::json::parse(line, nullptr, false);
      const bool is_end = entry.contains("end") && entry.contains("attempt");
      attempt_folders_.push_back(is_end ? Frame{entry["attempt"]}.text("folder") : "");
      if (attempt_folders_.size() <= sent_) continue;
      CHAMBER_CHECK(link_.send({{{"is", "line"}, {"number", sent_++}}, line}));
    }
    return {};
  }

  Result<void> send_attempts() {
    while (stored_ < attempt_folders_.size()) {
      const std::string folder = attempt_folders_[stored_++];
      if (folder.empty()) continue;
      CHAMBER_CHECK(send_tree(folder + ".log"));
      CHAMBER_CHECK(send_tree(folder));
      CHAMBER_CHECK(link_.send({{{"is", "stored"}, {"lines", stored_}}}));
    }
    return {};
  }

  // Regular files only. What an earlier pod of the shard made is not here.
  Result<void> send_tree(const std::string& path) {
    std::error_code problem;
    const fs::file_status status = fs::symlink_status(out_ / path, problem);
    if (fs::is_regular_file(status)) {
      // A verdict does not wait behind a large history.
      return kubernetes::send_file(out_ / path, path, [this](const Frame& piece) -> Result<void> {
        CHAMBER_CHECK(send_lines());
        return link_.send(piece);
      });
    }
    if (!fs::is_directory(status)) return {};
    for (fs::directory_iterator entry(out_ / path, problem), end; !problem && entry != end; entry.increment(problem)) {
      CHAMBER_CHECK(send_tree(path + "/" + entry->path().filename().string()));
    }
    if (problem) return fail(ErrorKind::kHarness, "reading {}: {}", (out_ / path).string(), problem.message());
    return {};
  }

  Result<void> conclude(bool whole) {
    CHAMBER_CHECK(send_tree("shared"));
    if (whole) CHAMBER_CHECK(send_tree("result.json"));
    CHAMBER_CHECK(link_.send({{{"is", "end"}, {"whole", whole}}}));
    if (!CHAMBER_TRY(link_.receive()).is("received")) return fail(ErrorKind::kSystem, "expected 'received'");
    return write_whole(folder_ / "received", "", {.synced = false});
  }

  const fs::path folder_;
  const fs::path out_;
  FrameLink& link_;
  std::streamoff read_bytes_ = 0;             // of the journal
  std::vector<std::string> attempt_folders_;  // for each of its lines; empty unless an attempt ends there
  std::uint64_t sent_ = 0;
  std::uint64_t stored_ = 0;
};

}  // namespace

Result<void> relay_shard(const fs::path& folder, FrameLink& link) {
  return Relay(folder, link).run();
}

Result<int> run_shard(const fs::path& folder, const std::vector<std::string>& runner,
                      const std::function<bool()>& terminated) {
  if (!await_file(folder / "work", terminated)) return kShardCutShort;
  SpawnOptions options;
  options.arguments = runner;
  options.environment = servers::Surroundings::of_process().environment;
  options.environment["CHAMBER_RESULTS"] = "none";  // the command stores the merged result
  if (has_appeared(folder / "work/.chamber")) options.environment["CHAMBER_PROJECT"] = folder / "work/.chamber";
  options.working_directory = folder / "work";
  options.standard_output = STDOUT_FILENO;
  options.standard_error = STDERR_FILENO;
  const Process process = CHAMBER_TRY(Process::spawn(options));
  bool told = false;
  while (!process.wait(Deadline::in(kPodTurn))) {
    if (terminated() && !std::exchange(told, true)) CHAMBER_CHECK(process.signal(SIGINT));
  }
  const int code = process.exit_status()->shell_code();
  const bool cut_short = code > 128;  // interrupted or killed
  const bool whole = !cut_short && has_appeared(folder / "work/out/result.json");
  CHAMBER_CHECK(write_whole(folder / "ended", whole ? "whole" : "part", {.synced = false}));
  std::optional<Deadline> last;
  const bool received = await_file(folder / "received", [&] {
    if (!last && terminated()) last = Deadline::in(kLastDelivery);
    return last && last->expired();
  });
  if (!received || cut_short) return kShardCutShort;
  return whole ? 0 : kShardCannotRun;
}

Result<int> run_in_shard_pod(const std::vector<std::string>& words, const std::function<bool()>& terminated) {
  umask(022);  // a team's services run as another user, who must be able to read the project
  if (words.size() == 2 && words[1] == "relay") {
    FrameLink link(STDIN_FILENO, STDOUT_FILENO, terminated);
    CHAMBER_CHECK(relay_shard(kShardPodFolder, link));
    return 0;
  }
  if (words.size() > 2 && words[2] != version()) {
    return fail(ErrorKind::kInput, "the image has chamber {}, and the command is chamber {}", version(), words[2]);
  }
  const auto index = document::parse_unsigned(words.size() > 4 ? words[3] : "");
  if (!index || words[1] != "run") return fail(ErrorKind::kHarness, "only `chamber matrix job` starts this command");
  std::vector<std::string> runner = {program_file(),
                                     "--runs",
                                     fs::path(kShardPodFolder) / "runs",
                                     "matrix",
                                     "run",
                                     "plan.json",
                                     "--out",
                                     "out",
                                     "--resume",
                                     "--shard",
                                     fmt::format("{}/{}", *index + 1, words[4])};
  runner.insert(runner.end(), words.begin() + 5, words.end());
  return run_shard(kShardPodFolder, runner, terminated);
}

}  // namespace chamber::matrix
