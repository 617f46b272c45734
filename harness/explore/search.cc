#include "harness/explore/search.h"

#include "harness/explore/plan/scenario_text.h"

namespace chamber::explore {
namespace {

constexpr Duration kLookForSpareCpu = std::chrono::seconds(1);
constexpr Duration kCautionAfterBusy = std::chrono::seconds(30);

// Another cell could cause the failure.
bool runs_alone(const Record& record) {
  return record.stage == Stage::kConfirm || record.was_busy_before;
}

class Search {
 public:
  Search(const Space& space, const SearchOptions& options, Planner& planner, TrialRunner& runner, Records& records)
      : space_(space),
        options_(options),
        planner_(planner),
        runner_(runner),
        records_(records),
        resumed_at_(records.empty() ? Duration() : records.back().ended),
        findings_(findings_of(space, records)),
        most_cells_(options.cells) {
    for (const Record& record : records) number_ = std::max(number_, record.number);
  }

  Result<void> run() {
    while (runner_.elapsed() < options_.length && !runner_.is_interrupted()) {
      CHAMBER_CHECK(fill_cells());
      if (running_.empty()) break;
      const Duration until = options_.adds_cells ? runner_.elapsed() + kLookForSpareCpu : options_.length;
      if (std::optional<Record> ended = CHAMBER_TRY(runner_.wait(std::min(until, options_.length))))
        CHAMBER_CHECK(note(*std::move(ended)));
    }
    return {};
  }

 private:
  Result<void> note(Record ended) {
    std::erase_if(running_, [&](const Record& one) { return one.number == ended.number; });
    ended.ended = resumed_at_ + runner_.elapsed();
    if (ended.result.ending == Ending::kBusy) cautious_until_ = runner_.elapsed() + kCautionAfterBusy;
    const bool has_usual_settings = ended.stage != Stage::kSetting && ended.stage != Stage::kUpstream;
    if (ended.result.leaves_cell_usable && ended.result.symptoms.empty() && has_usual_settings &&
        shares_cells(space_, records_)) {
      idle_ = ended.cell;
    } else {
      CHAMBER_CHECK(runner_.end_cell(ended.cell));
    }
    records_.push_back(std::move(ended));
    findings_ = findings_of(space_, records_);
    has_nothing_to_add_ = false;
    return options_.on_trial ? options_.on_trial(findings_) : Result<void>();
  }

  Result<void> fill_cells() {
    bool replaces_cell = false;
    if (const int cell = std::exchange(idle_, 0); cell != 0) {
      std::optional<Record> record = next_in(cell);
      const bool goes_on = record.has_value();
      CHAMBER_CHECK(record ? start(*std::move(record), cell) : runner_.end_cell(cell));
      // A busy machine gets fewer cells.
      replaces_cell = !goes_on && next_of_investigation() && runner_.elapsed() >= cautious_until_;
    }
    while (!has_nothing_to_add_ && (std::exchange(replaces_cell, false) || has_room())) {
      std::optional<Record> record = next_in_new_cell();
      has_nothing_to_add_ = !record;
      if (record) CHAMBER_CHECK(start(*std::move(record), 0));
    }
    return {};
  }

  Result<void> start(Record record, int cell) {
    record.number = ++number_;
    record.cell = cell == 0 ? record.number : cell;
    record.equipment.merge(equipment_for(space_, record.trial.faults));
    record.equipment.merge(standard_equipment(space_));
    CHAMBER_CHECK(runner_.start(record));
    running_.push_back(std::move(record));
    most_cells_ = std::max(most_cells_, running_.size());
    return {};
  }

  [[nodiscard]] bool has_room() const {
    if (running_.size() < options_.cells) return true;
    return options_.adds_cells && runner_.elapsed() >= cautious_until_ && runner_.has_spare_cpu();
  }

  [[nodiscard]] std::optional<Record> next_in(int cell) const {
    if (next_of_investigation()) return std::nullopt;
    const bool is_old = std::ranges::count(records_, cell, &Record::cell) >= kTrialsOfCell;
    // Near the end, a new cell would have less time left than its bring-up takes.
    if (is_old && longest_load(true) > usual_overhead(true) + 2 * Trial().calm) return std::nullopt;
    if (running_.size() >= options_.cells && records_.back().result.ending == Ending::kBusy) return std::nullopt;
    const Record& first = *std::ranges::find(records_, cell, &Record::number);
    return planner_.next({&first, longest_load(false), avoided()}, records_, running_);
  }

  [[nodiscard]] std::optional<Record> next_in_new_cell() const {
    if (std::ranges::any_of(running_, runs_alone)) return std::nullopt;
    if (std::optional<Record> needed = next_of_investigation())
      return runs_alone(*needed) && !running_.empty() ? std::nullopt : needed;
    return planner_.next({nullptr, longest_load(true), avoided()}, records_, running_);
  }

  [[nodiscard]] std::vector<Avoided> avoided() const {
    std::vector<Avoided> all;
    const auto trial_of = [&](int number) { return std::ranges::find(records_, number, &Record::number)->trial; };
    for (const Finding& finding : findings_) {
      if (!finding.is_reported() || finding.trial.faults.empty()) continue;
      Avoided avoided{finding.trial.combination(), finding.trial.settings};
      std::erase_if(avoided.settings, [&](const std::string& one) {
        return !is_part_of({one}, finding.needed_settings) && !is_part_of({one}, finding.untested_settings);
      });
      all.push_back(std::move(avoided));
      for (const int number : finding.duplicates) {
        if (const Trial same = trial_of(number); !same.faults.empty())
          all.push_back({same.combination(), same.settings});
      }
    }
    return all;
  }

  // Candidates come before the shrinking of findings.
  [[nodiscard]] std::optional<Record> next_of_investigation() const {
    for (const Standing standing : {Standing::kOpen, Standing::kConfirmed}) {
      for (const Finding& finding : findings_) {
        if (finding.standing != standing || !finding.next) continue;
        if (load_length(space_, finding.next->trial) > longest_load(true)) continue;
        if (std::ranges::count(running_, finding.candidate, &Record::candidate) >= finding.next_at_once) continue;
        // A search that ends with a candidate that it never looked at, or with nothing small to show, has failed.
        const bool is_first = &finding == &findings_.front();
        const bool is_in_doubt =
            !finding.is_proven && (finding.symptom.kind < SymptomKind::kDowntime || finding.hits > 0);
        const bool is_due = standing == Standing::kOpen ? is_in_doubt || (is_first && finding.is_proven)
                                                        : is_first && !finding.is_shrunk;
        if (is_due || !has_used_its_third()) return finding.next;
      }
    }
    return std::nullopt;
  }

  [[nodiscard]] bool has_used_its_third() const {
    double used = 0;
    for (const Record& record : records_) {
      if (record.stage >= Stage::kConfirm && record.ended > resumed_at_)
        used += seconds(record.took) / static_cast<double>(runs_alone(record) ? 1 : most_cells_);
    }
    return used >= seconds(options_.length) / 3;
  }

  // What a trial takes besides its load. One that fails waits for nodes that do not recover, so it does not count.
  [[nodiscard]] Duration usual_overhead(bool in_new_cell) const {
    std::vector<Duration> overheads;
    for (const Record& record : records_) {
      if (record.result.ending == Ending::kPassed && record.has_new_cell() == in_new_cell)
        overheads.push_back(std::max(record.took - load_length(space_, record.trial), {}));
    }
    std::ranges::sort(overheads);
    return overheads.empty() ? Duration() : overheads[(overheads.size() - 1) / 2];
  }

  [[nodiscard]] Duration longest_load(bool in_new_cell) const {
    return options_.length - runner_.elapsed() - usual_overhead(in_new_cell);
  }

  const Space& space_;
  const SearchOptions& options_;
  Planner& planner_;
  TrialRunner& runner_;
  Records& records_;
  const Duration resumed_at_;
  std::vector<Finding> findings_;
  Records running_;
  int idle_ = 0;                     // the cell whose trial has just ended, if it can take another
  bool has_nothing_to_add_ = false;  // until the next trial ends
  Duration cautious_until_{};
  std::size_t most_cells_;
  int number_ = 0;
};

}  // namespace

Result<void> search(const Space& space, const SearchOptions& options, Planner& planner, TrialRunner& runner,
                    Records& records) {
  return Search(space, options, planner, runner, records).run();
}

}  // namespace chamber::explore
