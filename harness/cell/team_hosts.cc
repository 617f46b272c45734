#include "harness/cell/team_hosts.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "harness/base/text.h"
#include "harness/net/auth/base64.h"
#include "harness/process/view/node_view.h"

namespace chamber {

const TeamFile* TeamHosts::file(std::string_view kind) const {
  const auto found = std::ranges::find(files, kind, &TeamFile::kind);
  return found == files.end() ? nullptr : &*found;
}

bool TeamHosts::configures(std::string_view component) const {
  return std::ranges::any_of(files,
                             [&](const TeamFile& one) { return one.component == component && !one.kind.empty(); });
}

bool TeamHosts::copies(std::string_view component, std::string_view path) const {
  return path.size() > 1 && std::ranges::any_of(files, [&](const TeamFile& one) {
           return one.component == component && is_within(one.destination, text::trim_end(path, "/"));
         });
}

TeamPort TeamHosts::port(const std::string& name, std::uint16_t usual) const {
  return ports.contains(name) ? ports.at(name) : TeamPort{usual};
}

std::vector<std::string> TeamHosts::names_of(std::string_view node) const {
  std::vector<std::string> found;
  for (const auto& [name, own] : names) {
    if (own == node && name.find_first_not_of("0123456789.") != std::string::npos &&
        text::lower(name).find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789.-") == std::string::npos)
      found.push_back(name);
  }
  return found;
}

nlohmann::json to_json(const TeamHosts& hosts) {
  nlohmann::json whole{{"files", nlohmann::json::array()}};
  for (const TeamFile& file : hosts.files) {
    nlohmann::json one{{"component", file.component}, {"path", file.path}, {"sha256", file.sha256}};
    if (!file.kind.empty()) one["kind"] = file.kind;
    if (!file.ignore.empty()) one["ignore"] = file.ignore;
    if (!file.destination.empty()) one["to"] = file.destination;
    if (file.mode != 0) one["mode"] = file.mode;
    if (!file.content.empty()) one["content"] = base64_encode(file.content);
    whole["files"].push_back(std::move(one));
  }
  if (!hosts.names.empty()) whole["hosts"] = hosts.names;
  if (!hosts.log_texts.empty()) whole["log_texts"] = hosts.log_texts;
  for (const auto& [name, port] : hosts.ports) whole["ports"][name] = {{"number", port.number}, {"tls", port.has_tls}};
  return whole;
}

Result<TeamHosts> team_hosts_from_json(const nlohmann::json& text) {
  try {
    TeamHosts hosts;
    for (const nlohmann::json& one : text.at("files")) {
      TeamFile file{one.at("component"), one.value("kind", ""), one.at("path"), one.at("sha256")};
      file.ignore = one.value("ignore", file.ignore);
      file.destination = one.value("to", "");
      file.mode = one.value("mode", 0U);
      file.content = CHAMBER_TRY(base64_decode(one.value("content", "")));
      hosts.files.push_back(std::move(file));
    }
    hosts.names = text.value("hosts", hosts.names);
    hosts.log_texts = text.value("log_texts", hosts.log_texts);
    const nlohmann::json ports = text.value("ports", nlohmann::json::object());
    for (const auto& [name, port] : ports.items()) hosts.ports[name] = {port.at("number"), port.at("tls")};
    return hosts;
  } catch (const nlohmann::json::exception&) {
    return fail(ErrorKind::kInput, "stack.own_files is not what an environment writes; use `files` in an environment");
  }
}

}  // namespace chamber
