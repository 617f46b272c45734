#pragma once
// The sections of a run's report. Each adds nothing when it has nothing to show. Internal to this folder.

#include "reports/answer/answer.h"
#include "reports/format/document.h"

namespace chamber {

void add_answer(Document& document, const std::string& word_suffix, const std::string& subject, Judgement judgement,
                const RunAnswer& answer);
// What needs a person, the answer, and the notes.
void add_first_screen(Document& document, const Report& report, bool is_brief = false);
void add_outages(Document& document, const Report& report);
void add_errors(Document& document, const std::vector<ErrorExample>& examples);
void add_faults(Document& document, const Report& report);
// The placement, a team's platform, the machine, and the settings that differ from upstream's.
void add_environment(Document& document, const Report& report);
void add_clean_up(Document& document, const RunRecord& record);

}  // namespace chamber
