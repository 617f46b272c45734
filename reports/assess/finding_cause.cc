#include "reports/assess/finding_cause.h"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>

#include "fixtures/platform/component_file.h"
#include "harness/base/home.h"
#include "harness/base/log.h"
#include "harness/base/text.h"
#include "matrix/matrix.h"
#include "reports/answer/observations.h"
#include "reports/run/report.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

class CauseFinder {
 public:
  CauseFinder(const FailureOutcome& outcome, const RunSetup& setup, const LogSearch& was_logged)
      : outcome_(outcome), setup_(setup), was_logged_(was_logged) {}

  [[nodiscard]] bool fits(const CauseRule& rule, const AssessFinding& finding) const {
    const auto is_failure = [&](const std::string& pattern) { return matrix::fits_pattern(pattern, finding.failure); };
    const auto is_planned = [&](const std::string& one) {
      const std::size_t equals = one.find('=');
      return planned(one.substr(0, equals)) == one.substr(equals + 1);
    };
    const bool is_bound =
        finding.kind == AssessFinding::Kind::kData ? outcome_.loss_is_lower_bound : outcome_.is_lower_bound;
    if (!std::ranges::contains(rule.findings, finding.kind_name()) || (rule.at_least && !is_bound)) return false;
    if (!rule.when.empty() && std::ranges::none_of(rule.when, is_planned)) return false;
    if (!rule.written.empty() && !is_written(rule)) return false;
    if (rule.failures.empty() && rule.logs.empty()) return rule.setting == finding.setting;
    return (rule.failures.empty() || std::ranges::any_of(rule.failures, is_failure)) &&
           (rule.logs.empty() || was_logged_(rule.logs));
  }

  [[nodiscard]] std::vector<WrittenKey> quoted(const CauseRule& rule, const std::string& key) const {
    const auto is_it = [name = rule.component + "." + key](const WrittenKey& one) { return one.name == name; };
    return setup_.keys | std::views::filter(is_it) | std::ranges::to<std::vector>();
  }

  // A key has no place if no file configures the server, or if a setting took the place of the file's value.
  [[nodiscard]] std::vector<WrittenKey> keys_of(const CauseRule& rule) const {
    const bool has_files = std::ranges::any_of(
        setup_.keys, [&](const WrittenKey& one) { return one.name.starts_with(rule.component + "."); });
    std::vector<WrittenKey> keys;
    for (const std::string& key : rule.keys) {
      const std::string path = fmt::format("stack.{}.{}", rule.component, key);
      if (!has_files || is_overridden(path) || (key == rule.keys.front() && is_overridden(rule.setting))) {
        keys.push_back({key, planned(path)});
        continue;
      }
      for (WrittenKey& one : quoted(rule, key)) {
        // HAProxy's `inter` also stands for a `fastinter` and a `downinter` that the file lacks.
        const auto is_same = [&](const WrittenKey& other) { return other.key == one.key && other.value == one.value; };
        if (std::ranges::none_of(keys, is_same)) keys.push_back(std::move(one));
      }
    }
    return keys;
  }

 private:
  [[nodiscard]] std::string planned(const std::string& path) const {
    const auto found = outcome_.settings.find(path);
    return found == outcome_.settings.end() ? "" : found->second;
  }
  [[nodiscard]] bool is_written(const CauseRule& rule) const {
    const auto has_value = [&](const WrittenKey& key) {
      return std::ranges::any_of(rule.written, [&](const std::string& pattern) {
        return matrix::fits_pattern(pattern, text::lower(key.value));
      });
    };
    return !is_overridden(rule.setting) && std::ranges::any_of(quoted(rule, rule.keys.front()), has_value);
  }
  [[nodiscard]] bool is_overridden(const std::string& path) const {
    return setup_.overrides.contains(path) && !setup_.repeats_files(path);
  }

  const FailureOutcome& outcome_;
  const RunSetup& setup_;
  const LogSearch& was_logged_;
};

// For a setting that no entry has. That of a team's platform already is in its words: "Patroni's ttl".
void name_setting(AssessFinding& finding) {
  if (finding.setting.starts_with("stack.")) {
    finding.cause.keys.push_back({finding.setting.substr(finding.setting.rfind('.') + 1), finding.value});
  } else {
    add_sentence(finding.cause.because, fmt::format("It depends on {}{}.", finding.setting,
                                                    finding.value.empty() ? "" : ", which is " + finding.value));
  }
}

std::string spelled_key(const WrittenKey& key) {
  if (key.line > 0) return fmt::format("`{}{}{}`", key.key, key.value.empty() ? "" : key.separator, key.value);
  if (key.value.empty()) return "`" + key.key + "`";
  return fmt::format("`{}` ({}{})", key.key, key.file.empty() ? "" : "default: ", key.value);
}

}  // namespace

Result<std::vector<CauseRule>> cause_rules() {
  using R = CauseRule;
  const document::Shape<R> shape = document::Object<R>("a cause")
                                       .required("findings", &R::findings, document::many(document::text()), "")
                                       .optional("setting", &R::setting, document::text(), "")
                                       .optional("failures", &R::failures, document::many(document::text()), "")
                                       .optional("logs", &R::logs, document::many(document::text()), "")
                                       .optional("when", &R::when, document::many(document::text()), "")
                                       .optional("written", &R::written, document::many(document::text()), "")
                                       .optional("at_least", &R::at_least, document::flag(), "")
                                       .required("keys", &R::keys, document::list_of(document::text(), "a list", 1), "")
                                       .required("because", &R::because, document::text(), "");
  std::vector<R> all;
  for (const language::ComponentSpec& component : language::standard_vocabulary().components) {
    if (component.declaration) continue;
    for (R& rule : CHAMBER_TRY(read_component_file(component.name, "causes.yaml", shape))) {
      rule.component = component.name;
      all.push_back(std::move(rule));
    }
  }
  return all;
}

LogSearch logs_since_fault(const std::filesystem::path& folder, const Report& report) {
  return [folder, &report](const std::vector<std::string>& texts) {
    const Timeline& timeline = report.timeline;
    if (timeline.faults.empty()) return false;
    const auto lines = find_log_lines(folder, report.record, timeline.origin_wall, timeline.until_s, texts);
    return !lines.empty() && lines.back().at_s >= timeline.faults.front().start_s;
  };
}

void add_causes(FailureOutcome& outcome, const RunSetup& setup, const LogSearch& was_logged) {
  static const std::vector<CauseRule> kRules = [] {
    Result<std::vector<CauseRule>> rules = cause_rules();
    if (!rules) log::warn("the findings lack their causes: {}", rules.error());
    return rules ? *std::move(rules) : std::vector<CauseRule>();
  }();
  const CauseFinder finder(outcome, setup, was_logged);
  for (AssessFinding& finding : outcome.findings) {
    if (!finding.cause.keys.empty()) continue;
    // The entries are about servers that chamber configured.
    const auto rule = std::ranges::find_if(
        kRules, [&](const CauseRule& one) { return setup.platform.empty() && finder.fits(one, finding); });
    if (rule != kRules.end()) {
      finding.setting = rule->setting;
      finding.cause = {rule->because, finder.keys_of(*rule)};
    } else if (!finding.setting.empty()) {
      name_setting(finding);
    }
  }
  for (const CauseRule& rule : kRules) {
    if (!std::ranges::contains(rule.findings, "warning")) continue;
    const std::vector<WrittenKey> keys = finder.quoted(rule, rule.keys.front());
    if (!keys.empty()) outcome.warnings.push_back(key_sentences(keys) + " " + rule.because);
  }
}

std::string key_sentences(const std::vector<WrittenKey>& keys) {
  const auto share_a_place = [](const WrittenKey& one, const WrittenKey& other) {
    return one.file == other.file && one.line == other.line;
  };
  std::string text;
  for (const auto& group : keys | std::views::chunk_by(share_a_place)) {
    const WrittenKey& first = group.front();
    std::vector<std::string> each;
    for (const WrittenKey& one : group)
      each.push_back((first.line == 0 && !first.file.empty() ? "no " : "") + spelled_key(one));
    // The files of --example have a long path in the installation.
    const bool is_installed = first.file.starts_with((home_folder() / "matrix").string());
    const std::string file = is_installed ? std::filesystem::path(first.file).filename().string() : first.file;
    const std::string lead = first.file.empty() ? "It depends on"
                             : first.line == 0  ? file + " has"
                                                : fmt::format("{}:{} has", file, first.line);
    text += fmt::format("{}{} {}.", text.empty() ? "" : " ", lead, spoken_list(each));
  }
  return text;
}

}  // namespace chamber
