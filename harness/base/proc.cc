#include "harness/base/proc.h"

#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <utility>

#include "harness/base/clock.h"
#include "harness/base/text.h"

namespace chamber {
namespace {

template <typename Number>
Number number_in(std::string_view text) {
  return text::leading_number<Number>(text).value_or(0);
}

// What stands behind "key:" in a file of such lines.
std::string line_of(const std::string& path, std::string_view key) {
  std::ifstream file(path);
  for (std::string line; std::getline(file, line);) {
    if (line.starts_with(key) && line.size() > key.size() && line[key.size()] == ':')
      return line.substr(key.size() + 1);
  }
  return {};
}

}  // namespace

std::vector<pid_t> seen_processes() {
  std::vector<pid_t> found;
  std::error_code gone;
  for (const auto& entry : std::filesystem::directory_iterator("/proc", gone)) {
    const std::string name = entry.path().filename();
    if (name.find_first_not_of("0123456789") == std::string::npos) found.push_back(static_cast<pid_t>(std::stol(name)));
  }
  return found;
}

ProcessStat parse_process_stat(std::string_view text) {
  // The second field is the name, which may hold anything, and ends with the last parenthesis.
  const std::size_t name_end = text.rfind(')');
  if (name_end == std::string_view::npos || name_end + 2 >= text.size()) return {};
  text.remove_prefix(name_end + 2);
  ProcessStat stat;
  for (int field = 3; field <= 22 && !text.empty(); ++field) {
    const std::string_view value = text::take_until(text, " ");
    if (field == 3) stat.state = value.empty() ? '\0' : value.front();
    if (field == 4) stat.parent = number_in<pid_t>(value);
    if (field >= 14 && field <= 17) stat.cpu_ticks += number_in<std::uint64_t>(value);
    if (field == 22) stat.start_ticks = number_in<std::uint64_t>(value);
  }
  return stat;
}

ProcessStat process_stat(pid_t process) {
  return parse_process_stat(process_text(process, "stat"));
}

std::vector<LiveThread> live_threads(pid_t process) {
  std::vector<LiveThread> threads;
  std::error_code gone;
  for (std::filesystem::directory_iterator entry(fmt::format("/proc/{}/task", process), gone);
       !gone && entry != std::filesystem::directory_iterator(); entry.increment(gone)) {
    const std::string id = entry->path().filename();
    const ProcessStat stat = parse_process_stat(process_text(process, fmt::format("task/{}/stat", id)));
    if (stat.runs()) threads.push_back({std::stoi(id), stat.state == 't' || stat.state == 'T', stat.state == 'D'});
  }
  return threads;
}

bool is_stopped(pid_t process) {
  if (const char state = process_stat(process).state; state == 'R' || state == 'S') return false;
  const std::vector<LiveThread> threads = live_threads(process);
  if (!std::ranges::all_of(threads, [](const LiveThread& one) { return one.stopped || one.waits_in_kernel; }))
    return false;
  if (std::ranges::any_of(threads, &LiveThread::stopped)) return true;
  std::uint64_t pending = 0;
  std::istringstream(line_of(fmt::format("/proc/{}/status", process), "ShdPnd")) >> std::hex >> pending;
  return !threads.empty() && (pending & (std::uint64_t{1} << (SIGSTOP - 1U))) != 0;
}

Result<bool> signal_processes(const std::function<std::vector<pid_t>()>& list, int number) {
  bool found = false;
  const auto signal_each = [&](const std::vector<pid_t>& processes) -> Result<void> {
    found = found || !processes.empty();
    for (const pid_t process : processes) {
      if (kill(process, number) != 0 && errno != ESRCH)
        return fail_errno(errno, "sending signal {} to process {}", number, process);
    }
    return {};
  };
  CHAMBER_CHECK(signal_each(list()));
  // Only a list that is made after all have stopped is complete. The fault's proof reports a process that never stops.
  const Deadline deadline = Deadline::in(std::chrono::seconds(1));
  for (int quiet_lists = 0; number == SIGSTOP && quiet_lists < 2 && !deadline.expired();) {
    std::vector<pid_t> running = list();
    std::erase_if(running, is_stopped);
    quiet_lists = running.empty() ? quiet_lists + 1 : 0;
    CHAMBER_CHECK(signal_each(running));
    // The kernel gives the signal to the main thread, and the others go on while that one waits in vfork(2).
    for (const pid_t process : running) {
      for (const LiveThread& thread : live_threads(process)) {
        if (!thread.stopped && !thread.waits_in_kernel && tgkill(process, thread.id, SIGSTOP) != 0 && errno != ESRCH)
          return fail_errno(errno, "stopping thread {} of process {}", thread.id, process);
      }
    }
  }
  return found;
}

std::string process_text(pid_t process, std::string_view file) {
  const std::ifstream stream(fmt::format("/proc/{}/{}", process, file), std::ios::binary);
  // The kernel refuses to read of one that ends just now: a stream takes that as its end, where an iterator throws.
  std::ostringstream text;
  text << stream.rdbuf();
  return std::move(text).str();
}

std::string program_name(pid_t process) {
  std::string name = process_text(process, "comm");
  if (name.ends_with('\n')) name.pop_back();
  return name;
}

std::vector<pid_t> process_ids_inwards(pid_t process) {
  std::istringstream words(line_of(fmt::format("/proc/{}/status", process), "NSpid"));
  std::vector<pid_t> ids;
  for (pid_t id = 0; words >> id;) ids.push_back(id);
  return ids;
}

ino_t namespace_of(pid_t process, const char* kind) {
  struct stat found {};
  return stat(fmt::format("/proc/{}/ns/{}", process, kind).c_str(), &found) == 0 ? found.st_ino : 0;
}

ProcessMemory process_memory(pid_t process) {
  std::istringstream words(process_text(process, "statm"));
  std::uint64_t size = 0;
  std::uint64_t resident = 0;
  std::uint64_t shared = 0;
  if (!(words >> size >> resident >> shared)) return {};
  const auto page = static_cast<std::uint64_t>(sysconf(_SC_PAGESIZE));
  return {resident * page, shared * page};
}

double machine_memory_mib(std::string_view key) {
  std::istringstream words(line_of("/proc/meminfo", key));
  double kibibytes = 0;
  return words >> kibibytes ? kibibytes / 1024 : 0;
}

}  // namespace chamber
