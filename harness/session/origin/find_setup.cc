#include "harness/session/origin/find_setup.h"

#include <fmt/ranges.h>

#include <fstream>
#include <nlohmann/json.hpp>

#include "fixtures/platform/files/file_node.h"
#include "fixtures/platform/files/team_files.h"
#include "harness/base/text.h"
#include "harness/base/warning_topics.h"
#include "harness/cell/substrates.h"
#include "harness/cell/target_list.h"
#include "harness/check/data/filled_data.h"
#include "harness/net/auth/masking.h"
#include "harness/session/origin/file_changes.h"
#include "scenarios/language/tuning/tuning.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

constexpr const char* kOfSettings = "settings";

void add_values_of_files(const std::string& component, const language::FileReading& reading, const TeamHosts& team,
                         RunSetup& setup) {
  nlohmann::json values = nlohmann::json::object();
  if (team.counts.contains(component)) values["nodes"] = team.counts.at(component);
  for (const language::FileSetting& setting : reading.settings)
    values[nlohmann::json::json_pointer("/" + text::replaced(setting.name, ".", "/"))] = setting.value;
  for (const auto& [name, value] : values.items())
    setup.of_files[fmt::format("stack.{}.{}", component, name)] =
        value.is_string() ? value.get<std::string>() : value.dump();
  if (setup.nodes.contains(component)) setup.keys.append_range(reading.quoted);
}

// A reading does not know the scenario, so the keys of the nodes' own files count where there are any.
Result<void> add_changes_to_files(Platform& platform, RunSetup& setup) {
  const TeamHosts& team = platform.stack().team;
  const std::vector<FileKey>& applied = *platform.context().file_keys;
  std::vector<FileKey> keys = applied;
  std::vector<SetupDifference> rest = changes_to_hosts(team, setup.nodes);
  for (const Definition& definition : platform.definitions()) {
    const std::string& name = definition.spec.name;
    if (!team.files.empty() && !definition.spec.files.kinds.empty() && platform.component_of(name) != nullptr &&
        !team.configures(name))
      rest.push_back({name, "the configuration is chamber's, since no file of yours has it", name, true});
    const language::FileReading reading = CHAMBER_TRY(read_team_files(definition.spec, team));
    add_values_of_files(name, reading, team, setup);
    for (const FileKey& key : reading.keys) {
      const auto replaces_it = [&](const FileKey& one) {
        return one.kind == key.kind && one.use != FileKey::Use::kNoted;
      };
      if (key.change == ChangeClass::kWarning || std::ranges::none_of(applied, replaces_it)) keys.push_back(key);
    }
  }
  for (const TeamFile& file : team.files) {
    if (file.kind.empty() && platform.substrate().pods() != nullptr)
      rest.push_back({file.path, "a pod does not get the files under `copy`", file.component, true});
  }
  setup.differences = changes_to_files(team, keys);
  setup.differences.append_range(rest);
  return {};
}

void add_changes_to_platform(const RunRecord::Platform& platform, RunSetup& setup) {
  const KeyPatterns of_figures{"*image *", "*version*", "*storage*", "*archiv*", "*ackup*",
                               "*seal*",   "*replica*", "*initdb*",  "*--set *"};
  for (const RunRecord::Platform::Fact& remark : platform.remarks) {
    const Affected affected = Affected::read(remark.affects);
    if (remark.topic == kOnChangeForTest) {
      const std::string text = remark.text.substr(kChangedForTest.size());
      setup.differences.push_back({remark.seen_in, text, "", matches(text, of_figures)});
    } else if (affected.harm == Harm::kDataLoss) {
      // No difference, but "no data was lost" would mislead without it.
      setup.differences.push_back({remark.seen_in, "warning: " + remark.text, affected.component, true, remark.text});
    }
  }
}

}  // namespace

RunSetup asked_setup(const matrix::ChosenEnvironment& environment, const std::vector<std::string>& overrides) {
  RunSetup setup{.environment = environment.stack ? environment.name : ""};
  for (const std::string& one : overrides) setup.add_override(masked(one));
  setup.overrides.erase("stack.own_files");  // the origin has them
  for (const matrix::OverriddenSetting& lost : *environment.overridden) {
    if (!setup.overrides.contains("stack." + lost.path) && !lost.is_of_files)  // the cell lists those of files
      setup.differences.push_back({kOfSettings, masked(lost.text), component_named_by(lost.path), true});
  }
  return setup;
}

RunSetup setup_to_replay(const std::filesystem::path& folder) {
  const auto record = run_record_from_json(nlohmann::json::parse(std::ifstream(folder / "run.json"), nullptr, false));
  RunSetup setup = record ? record->setup : RunSetup();
  std::erase_if(setup.differences, [](const SetupDifference& one) { return one.source != kOfSettings; });
  return setup;
}

Result<RunSetup> setup_in_cell(Platform& platform, const Verdict& verdict) {
  RunSetup setup{.data = filled_data_text(verdict)};
  if (setup.data.empty()) setup.data = RunSetup::kNotFilled;
  const auto& in_memory = platform.stack().loses_power;
  setup.data += platform.substrate().pods() == nullptr ? "; in memory"
                : in_memory.empty()                    ? "; on the host's disk"
                                    : fmt::format("; on the host's disk, but {} in memory", fmt::join(in_memory, ", "));
  for (const auto& [name, instance] : platform.stack().instances) {
    if (instance.nodes > 0) setup.nodes[name] = instance.nodes;
  }
  CHAMBER_CHECK(add_changes_to_files(platform, setup));
  return setup;
}

void complete_setup(RunRecord& record, RunSetup asked, const language::Plan& plan, const std::string& on) {
  asked.nodes = std::move(record.setup.nodes);
  asked.of_files = std::move(record.setup.of_files);
  asked.keys = std::move(record.setup.keys);
  asked.data = std::move(record.setup.data);
  asked.differences.append_range(record.setup.differences);
  if (names_platform(on)) {
    asked.platform = on;
    asked.summary = "your platform " + on;
  } else {
    asked.tuning = *plan.stack.tuning;
    asked.summary = language::setup_text(plan.stack, language::standard_vocabulary());
  }
  if (record.platform) add_changes_to_platform(*record.platform, asked);
  record.setup = std::move(asked);
}

}  // namespace chamber
