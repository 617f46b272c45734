#include "harness/explore/search.h"

namespace chamber::explore {
namespace {

// Another cell could cause the failure.
bool runs_alone(const Record& record) {
  return record.stage == Stage::kConfirm;
}

class Search {
 public:
  Search(const Space& space, const SearchOptions& options, TrialRunner& runner, Records& records)
      : space_(space),
        options_(options),
        runner_(runner),
        records_(records),
        resumed_at_(records.empty() ? Duration() : records.back().ended),
        findings_(findings_of(space, records)) {
    for (const Record& record : records) number_ = std::max(number_, record.number);
  }

  Result<void> run() {
    while (true) {
      while (std::optional<Record> record = next()) {
        record->number = ++number_;
        CHAMBER_CHECK(runner_.start(*record));
        running_.push_back(*std::move(record));
      }
      if (running_.empty()) return {};
      std::optional<Record> ended = CHAMBER_TRY(runner_.wait(options_.length));
      if (!ended) return {};
      std::erase_if(running_, [&](const Record& one) { return one.number == ended->number; });
      ended->ended = resumed_at_ + runner_.elapsed();
      records_.push_back(*std::move(ended));
      findings_ = findings_of(space_, records_);
      if (options_.on_trial) CHAMBER_CHECK(options_.on_trial(findings_));
    }
  }

 private:
  [[nodiscard]] std::optional<Record> next() const {
    if (running_.size() >= options_.cells || std::ranges::any_of(running_, runs_alone)) return std::nullopt;
    if (std::optional<Record> needed = next_of_investigation())
      return runs_alone(*needed) && !running_.empty() ? std::nullopt : needed;
    Planning planning = options_.planning;
    planning.longest = longest_load();
    for (const Finding& finding : findings_) {
      if (finding.standing != Standing::kConfirmed) continue;
      Avoided avoided{finding.trial.combination(), finding.trial.settings};
      std::erase_if(avoided.settings, [&](const std::string& one) {
        return !is_part_of({one}, finding.needed_settings) && !is_part_of({one}, finding.untested_settings);
      });
      planning.avoided.push_back(std::move(avoided));
      for (const int number : finding.duplicates) {
        const Trial& same = std::ranges::find(records_, number, &Record::number)->trial;
        planning.avoided.push_back({same.combination(), same.settings});
      }
    }
    return next_trial(space_, planning, records_, running_);
  }

  // Candidates come before the shrinking of findings.
  [[nodiscard]] std::optional<Record> next_of_investigation() const {
    for (const Standing standing : {Standing::kOpen, Standing::kConfirmed}) {
      for (const Finding& finding : findings_) {
        if (finding.standing != standing || !finding.next || finding.next->trial.duration() > longest_load()) continue;
        if (std::ranges::count(running_, finding.candidate, &Record::candidate) > 0) continue;
        // A search that ends with a candidate that it never looked at, or with nothing small to show, has failed.
        const bool is_due = standing == Standing::kOpen
                                ? finding.symptom.kind < SymptomKind::kDowntime || finding.hits > 0
                                : &finding == &findings_.front() && !finding.is_shrunk;
        if (is_due || !has_used_its_third()) return finding.next;
      }
    }
    return std::nullopt;
  }

  [[nodiscard]] bool has_used_its_third() const {
    double used = 0;
    for (const Record& record : records_) {
      if (record.stage >= Stage::kConfirm && record.ended > resumed_at_)
        used += seconds(record.took) / static_cast<double>(runs_alone(record) ? 1 : options_.cells);
    }
    return used >= seconds(options_.length) / 3;
  }

  // The time that is left, less the usual bring-up and checks.
  [[nodiscard]] Duration longest_load() const {
    std::vector<Duration> overheads;
    for (const Record& record : records_) overheads.push_back(std::max(record.took - record.trial.duration(), {}));
    std::ranges::sort(overheads);
    return options_.length - runner_.elapsed() - (overheads.empty() ? Duration() : overheads[overheads.size() / 2]);
  }

  const Space& space_;
  const SearchOptions& options_;
  TrialRunner& runner_;
  Records& records_;
  const Duration resumed_at_;
  std::vector<Finding> findings_;
  Records running_;
  int number_ = 0;
};

}  // namespace

Result<void> search(const Space& space, const SearchOptions& options, TrialRunner& runner, Records& records) {
  return Search(space, options, runner, records).run();
}

}  // namespace chamber::explore
