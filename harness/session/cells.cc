#include "harness/session/cells.h"

#include <fmt/chrono.h>

#include <algorithm>
#include <fstream>

#include "harness/base/clock.h"
#include "harness/base/random.h"
#include "harness/base/whole_file.h"
#include "harness/process/run_folder.h"
#include "harness/session/host/cell_host.h"

namespace chamber {

namespace fs = std::filesystem;

fs::path new_run_path(const fs::path& root, const std::string& name) {
  std::string when = wall_time_utc();  // "2026-11-21T12:00:00.000Z"
  std::erase_if(when, [](char c) { return c == '-' || c == ':'; });
  return root / fmt::format("{}-{}Z-{}", name, when.substr(0, 15), random_hex(2));
}

Result<fs::path> find_cell(const fs::path& root, const std::string& name) {
  if (const fs::path folder(name); folder.has_parent_path()) {
    return find_cell(folder.parent_path(), folder.filename().string());
  }
  // `up --out NAME` makes a directory here.
  if (std::error_code absent; !name.empty() && root != "." && fs::exists(fs::path(name) / kControlSocket, absent) &&
                              !fs::exists(root / name, absent))
    return find_cell(".", name);
  std::vector<fs::path> live;
  for (const RunEntry& entry : CHAMBER_TRY(list_runs(root))) {
    if (entry.state != RunState::kLive || !fs::exists(entry.path / kControlSocket)) continue;
    if (entry.path.filename() == name) return entry.path;
    live.push_back(entry.path);
  }
  if (name.empty() && live.size() == 1) return live.front();
  if (live.empty()) return fail(ErrorKind::kInput, "no cell is running; `chamber up` starts one");
  std::string names;
  for (const fs::path& path : live) names += (names.empty() ? "" : ", ") + path.filename().string();
  if (name.empty()) return fail(ErrorKind::kInput, "several cells are running; name one of: {}", names);
  return fail(ErrorKind::kInput, "no cell '{}' is running; these are: {}", name, names);
}

Result<std::string> note_kept_until(const fs::path& cell, std::chrono::seconds length) {
  const std::time_t end = std::chrono::system_clock::to_time_t(std::chrono::system_clock::now() + length);
  std::string until = fmt::format("{:%Y-%m-%d %H:%M:%S} UTC", fmt::gmtime(end));
  CHAMBER_CHECK(write_whole(cell / "kept-until", until + "\n"));
  return until;
}

std::string kept_until(const fs::path& cell) {
  std::string until;
  std::getline(std::ifstream(cell / "kept-until"), until);
  return until;
}

}  // namespace chamber
