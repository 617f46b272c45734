#include <gmock/gmock.h>

#include <fstream>
#include <sstream>

#include "harness/check/kinds.h"
#include "harness/cli/explain/explain_command.h"
#include "harness/cli/explain/schemas.h"
#include "harness/document/parse.h"
#include "scenarios/language/error_classes.h"
#include "scenarios/words/words.h"

namespace chamber {
namespace {

std::string explained(const std::string& word) {
  const Result<Explanations> all = explanations_of(word);
  if (!all) return all.error().message();
  std::string text;
  for (const Explanation& one : *all) {
    text += one.kind + " " + one.name + "\n";
    for (const std::string& line : one.lines) text += line + "\n";
    text += one.example + "\n";
  }
  return text;
}

TEST(Explain, KnowsEachKindOfWord) {
  for (const auto& [word, text] : std::map<std::string, std::string>{
           {"kill", "do: kill"},
           {"ttl", "--set stack.postgres.ttl=8s"},
           {"performance_multiplier", "default: 1 with `tuning: fast`"},
           {"stack.postgres.replication", "asynchronous"},
           {"faults[0].rebuild_within", "in: replace, wipe"},
           {"vary", "key of a matrix: axes.vary"},
           {"replicas agree postgres", "automatic check replicas agree"},
           {"no-split-brain", "automatic check no split brain"},
           {"outage vault.register writes", "check outage"},
           {"list-append at serializable", "check isolation"},
           {"availability", "gate rule availability"},
           {"status 503", "error class status 503"},
           {"bad body", "error class bad body"},
           {"4", "exit code 4"},
           {"production-current.complete.kind.complete.steady-state.2", "phase: The whole scenario"},
           {"postgres-primary-killed.local.ttl-30s", "varied value"},
           {"postgres-primary-killed.ttl-30s.2", "varied value"},
           {"staging.steady-state", "environment: "},
           {"kind.complete.steady-state", "phase: "},
           {"local.current.1-19.complete.steady-state", "version: The current"},
           {"production", "environment: [production]"},
           {"setup", "setup: [{run: "},
           {"rules", "rules: [{rule: required_cells}]"},
           {"checks", "checks: [{"},
           {"waivers", "key of a gate: waivers"},
           {"RTO", "term RPO, RTO"},
           {"shard", "term shard"},
           {"TTL", "setting stack.postgres.ttl"},
           {"Kill", "do: kill"},
           {"MinIO", "engine minio"},
           {"SlowDownWrite", "error class SlowDownWrite"},
           {"Nonsense", "there is no word"},
           {"full-stack", "chamber matrix plan full-stack"},
           {"development.complete.bring-up", "or phase: "},
           {"producton.complete.kind.complete.steady-state", "did you mean \"production\"?"},
           {"steady-state.yaml", "\"yaml\" is not a part of a case ID"},
           {"run", "do: run, command: "},
           {"command", "{command: psql"},
           {"steps succeeded", "automatic check steps succeeded"},
           {"rebuild_withn", "did you mean \"rebuild_within\"?"},
           {"..", "there is no word"}}) {
    EXPECT_THAT(explained(word), testing::HasSubstr(text)) << word;
  }
}

TEST(Explain, ShowsOnlyWhatFitsThePosition) {
  EXPECT_THAT(explained("production.complete.kind.complete.steady-state"),
              testing::Not(testing::HasSubstr(" or phase")));
  EXPECT_THAT(explained("complete.complete.steady-state"), testing::Not(testing::HasSubstr(" or phase")));
  EXPECT_THAT(explained("waivers.cells"), testing::Not(testing::HasSubstr("rule: availability")));
}

TEST(Explain, RecognisesTheKindOfAFile) {
  for (const auto& [text, kind] : std::map<std::string, std::string>{{"{name: a, about: b, rules: []}", "gate"},
                                                                     {"{name: a, about: b, axes: {}}", "matrix"},
                                                                     {"{about: b, run: c, port: 1}", "service"},
                                                                     {"{about: b, stack: {}, rules: []}", "scenario"},
                                                                     {"{nonsense: 1}", "scenario"}}) {
    document::Mistakes mistakes;
    EXPECT_EQ(schema_of_file(document::parse(text, "a.yaml", mistakes).value()).value(), kind) << text;
  }
}

TEST(Explain, EveryCheckAndErrorClassHasAMeaning) {
  for (const CheckKind& kind : check_kinds()) {
    const std::string name(kind.name);
    EXPECT_EQ(explain_vocabulary(name).size() + explain_automatic_check(name).size(), 1U) << name;
  }
  for (const language::WorkloadSpec& workload : language::standard_vocabulary().workloads) {
    for (const std::string& error : workload.errors)
      EXPECT_NE(language::meaning_of_error_class(error), nullptr) << error;
  }
}

TEST(Explain, PrintsTheCommittedSchemas) {
  for (const std::string name : {"platform", "attach"}) {
    std::ostringstream committed;
    committed << std::ifstream("harness/schemas/" + name + ".json").rdbuf();
    EXPECT_TRUE(schema_text(name).value() == committed.str()) << name;
  }
}

}  // namespace
}  // namespace chamber
