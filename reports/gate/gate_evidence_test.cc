#include "reports/gate/gate_evidence.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "reports/matrix/test_matrices.h"

namespace chamber {
namespace {

using matrix::Attempt;
using matrix::CaseResult;
using matrix::MatrixResult;
using matrix::Status;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

GivenResult matrix_of(MatrixResult result, const std::string& name = "matrix") {
  return {name, std::move(result)};
}

// What `chamber gate` makes of the folder of a run.
GivenResult run_of(Attempt attempt, const std::string& name = "run") {
  CaseResult test{.id = name};
  test.status = attempt.status;
  test.attempts = {std::move(attempt)};
  return {name, {.matrix = name, .about = "", .digest = "", .cases = {std::move(test)}}, true};
}

MatrixResult shard_of(const MatrixResult& whole, int shard, int of) {
  MatrixResult result = whole;
  result.shard = shard;
  result.of = of;
  result.cases.clear();
  for (std::size_t i = 0; i < whole.cases.size(); ++i) {
    if (static_cast<int>(i) % of == shard - 1) result.cases.push_back(whole.cases[i]);
  }
  return result;
}

std::size_t cases_in(const std::vector<GivenResult>& given) {
  const auto evidence = evidence_of(given);
  EXPECT_TRUE(evidence.ok()) << evidence.error().message();
  return evidence ? evidence->cases.size() : 0;
}

std::string refusal(const std::vector<GivenResult>& given) {
  const auto evidence = evidence_of(given);
  EXPECT_FALSE(evidence.ok());
  return evidence ? "" : evidence.error().message();
}

TEST(GateEvidence, EachRunCountsOnce) {
  const MatrixResult whole = test_matrix();
  const std::size_t cases = whole.cases.size();
  MatrixResult merged = whole;
  for (CaseResult& test : merged.cases) test.attempts[0].folder = "../shard-1/" + test.attempts[0].folder;
  const GivenResult run = run_of(whole.cases[5].attempts[0]);
  EXPECT_EQ(cases_in({matrix_of(whole), matrix_of(whole)}), cases);
  EXPECT_EQ(cases_in({matrix_of(whole), matrix_of(merged)}), cases) << "its runs lie elsewhere, and are the same";
  EXPECT_EQ(cases_in({matrix_of(shard_of(whole, 2, 3)), matrix_of(whole)}), cases);
  EXPECT_EQ(cases_in({run, matrix_of(whole), run}), cases);
  EXPECT_EQ(cases_in({run, run}), 1U);
  Attempt another = whole.cases[5].attempts[0];
  another.facts.load_s += 1e-6;
  EXPECT_EQ(cases_in({run, matrix_of(whole), run_of(another)}), cases + 1);
  MatrixResult again = whole;
  for (CaseResult& test : again.cases) test.attempts[0].started = "2026-11-22T12:00:00.000Z";
  EXPECT_EQ(cases_in({matrix_of(whole), matrix_of(again)}), 2 * cases) << "the same plan, run on another day";
}

TEST(GateEvidence, AShardAloneIsNoMatrix) {
  const MatrixResult whole = test_matrix();
  const std::string missing = refusal({matrix_of(shard_of(whole, 2, 2), "shard-2/result.json")});
  EXPECT_THAT(missing, HasSubstr("shard-2/result.json is shard 2/2 of release, and shard 1/2 is missing"));
  EXPECT_THAT(missing, HasSubstr("chamber matrix merge"));
  EXPECT_EQ(cases_in({matrix_of(shard_of(whole, 2, 2)), matrix_of(shard_of(whole, 1, 2))}), whole.cases.size());
}

TEST(GateEvidence, ACaseThatOneMachineCouldNotRunCountsAsAnotherRanIt) {
  const MatrixResult whole = test_matrix();
  MatrixResult part = whole;
  set_status(part.cases[0], Status::kNotRun);
  const std::vector<GivenResult> one_way = {matrix_of(part), matrix_of(whole)};
  const std::vector<GivenResult> other_way = {matrix_of(whole), matrix_of(part)};
  for (const std::vector<GivenResult>& given : {one_way, other_way}) {
    const auto evidence = evidence_of(given);
    ASSERT_TRUE(evidence.ok()) << evidence.error().message();
    EXPECT_EQ(evidence->cases.size(), whole.cases.size());
    for (const CaseResult& test : evidence->cases) EXPECT_EQ(test.status, Status::kPassed) << test.id;
  }
}

TEST(GateEvidence, AnEarlierCopyKnowsFewerAttempts) {
  MatrixResult later = test_matrix(1);
  make_flaky(later.cases[0]);
  MatrixResult earlier = later;
  earlier.cases[0].attempts.pop_back();
  earlier.cases[0].status = Status::kFailed;
  const auto evidence = evidence_of({matrix_of(later), matrix_of(earlier)});
  ASSERT_TRUE(evidence.ok()) << evidence.error().message();
  EXPECT_TRUE(evidence->cases[0].flaky());
  EXPECT_EQ(cases_in({matrix_of(earlier), matrix_of(later)}), later.cases.size());
}

TEST(GateEvidence, ResultsThatContradictEachOtherAreRefused) {
  const MatrixResult whole = test_matrix();
  MatrixResult other = whole;
  other.cases[2].attempts[0].status = other.cases[2].status = Status::kFailed;
  EXPECT_THAT(refusal({matrix_of(whole, "a"), matrix_of(other, "b")}),
              HasSubstr("a and b disagree about attempt 1 of " + whole.cases[2].id));
  EXPECT_THAT(refusal({matrix_of(whole, "a"), run_of(other.cases[2].attempts[0], "r")}),
              HasSubstr("a and r disagree about the same run"));
}

TEST(GateEvidence, WhatOldResultsCanNotShowIsTold) {
  MatrixResult whole = test_matrix();
  auto evidence = evidence_of({matrix_of(whole)});
  ASSERT_TRUE(evidence.ok());
  EXPECT_THAT(evidence->notes, IsEmpty());
  for (CaseResult& test : whole.cases) test.says.clear();
  evidence = evidence_of({matrix_of(whole, "old/result.json")});
  ASSERT_TRUE(evidence.ok());
  EXPECT_THAT(evidence->notes, ElementsAre(HasSubstr("old/result.json does not record the contents of its scenarios")));
}

}  // namespace
}  // namespace chamber
