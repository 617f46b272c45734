// For tests: results of matrices as they come out of a runner.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "matrix/result.h"

namespace chamber {

inline matrix::Attempt test_attempt(matrix::Status status, int number, const std::string& id) {
  matrix::Attempt attempt;
  attempt.number = number;
  attempt.status = status;
  attempt.started = "2026-11-21T12:00:00.000Z";
  attempt.seconds = 41.5;
  attempt.memory_mib = 900;
  attempt.cpu_s = 20;
  attempt.folder = "cells/" + id + "/" + std::to_string(number);
  attempt.facts = {.bring_up_s = 8.1 + number,
                   .load_s = 3600,
                   .operations = 20'000,
                   .faults = 2,
                   .faults_proved = 2,
                   .fault_s = 30,
                   .services = {{"vault.register", 10'000, 10'000, 8.5}, {"postgres.append", 5'000, 5'000, 22.0}},
                   .budgets = {{"outage vault.register", 15, 2.1, "s", true}},
                   .engines = {"vault: vault 1.21.0"},
                   .stand_ins = {},
                   .violations = {},
                   .seed = std::hash<std::string>{}(id),
                   .command = "chamber run vault-leader-killed --seed 7"};
  attempt.facts.machine = "the only one";
  if (status == matrix::Status::kFailed) {
    attempt.why = "linearizable vault.register: Key k4: a write that was acknowledged is gone.";
    attempt.cause = "linearizable vault.register: Key k#: a write that was acknowledged is gone.";
    attempt.facts.violations = {"linearizable vault.register"};
    attempt.evidence = {"process 7 write(k4, 31) ok [14.201s … 14.207s]", "process 9 read(k4) = 30 ok"};
  } else if (status != matrix::Status::kPassed) {
    attempt.why = "faults proved: kill vault-0 could not be proven";
    attempt.cause = attempt.why;
  }
  return attempt;
}

// Turns the cases of each scenario into repetitions of one.
inline void use_one_setup(matrix::MatrixResult& result) {
  for (matrix::CaseResult& test : result.cases) {
    test.values[0] = "staging";
    test.values[1] = "minimal";
  }
}

// Environments × configurations × scenarios, all passed.
inline matrix::MatrixResult test_matrix(int scenarios = 4) {
  using matrix::Status;
  matrix::MatrixResult result{.matrix = "release", .about = "What a release is held to.", .digest = "00ff00ff00ff00ff"};
  result.axes = {"environment", "configuration", "substrate", "phase", "scenario"};
  result.started = "2026-11-21T12:00:00.000Z";
  result.wall_s = 900;
  result.jobs = 2;
  result.host = {2, 24'000};
  result.pairs = {90, 80, 80};
  result.left_out = {{"excluded: one node has nobody to fail over to", 4, {"development.minimal.local.complete.x"}}};
  for (const char* environment : {"development", "staging", "production"}) {
    for (const char* configuration : {"minimal", "complete"}) {
      for (int i = 0; i < scenarios; ++i) {
        const std::string name = "scenario-" + std::to_string(i);
        matrix::CaseResult test{.id = fmt::format("{}.{}.local.complete.{}", environment, configuration, name)};
        test.values = {environment, configuration, "local", "complete", "failover/" + name};
        test.required = true;
        test.says = "0123456789abcdef";
        test.status = Status::kPassed;
        test.attempts = {test_attempt(Status::kPassed, 1, test.id)};
        result.cases.push_back(std::move(test));
      }
    }
  }
  return result;
}

inline void set_status(matrix::CaseResult& test, matrix::Status status) {
  test.status = status;
  if (status == matrix::Status::kNotRun) {
    test.attempts.clear();
    test.why = "this chamber has no setting vault.seal";
  } else {
    test.attempts = {test_attempt(status, 1, test.id)};
  }
}

inline void make_flaky(matrix::CaseResult& test) {
  test.status = matrix::Status::kPassed;
  test.attempts = {test_attempt(matrix::Status::kFailed, 1, test.id),
                   test_attempt(matrix::Status::kPassed, 2, test.id)};
  test.attempts[0].why = "outage vault.register: One outage of 16.2 s.";
  test.attempts[0].facts.violations.clear();
}

inline void make_known_defect(matrix::CaseResult& test) {
  set_status(test, matrix::Status::kKnownDefect);
  matrix::Attempt& attempt = test.attempts[0];
  attempt.why = attempt.cause = "Vault has no active node (vault <2; hashicorp/vault#10619)";
  attempt.evidence = {"outage vault.register: One outage of 19 s."};
  attempt.facts.budgets = {{"outage vault.register", 15, 19, "s", false}};
}

// A repeat of one scenario in this environment for each downtime. The limit is 6 s.
inline void add_repeats(matrix::MatrixResult& result, const std::string& environment,
                        const std::vector<double>& downtimes) {
  for (const double downtime : downtimes) {
    matrix::CaseResult test = test_matrix(1).cases.front();
    test.id = fmt::format("{}.{}.{}", environment, result.cases.size(), downtime);
    test.values[0] = environment;
    set_status(test, matrix::Status::kPassed);
    matrix::Facts& facts = test.attempts[0].facts;
    facts.budgets = {{"outage vault.register", 6, downtime, "s", true}};
    facts.downtimes = {{"vault.register", downtime, true, 6, true, {{"detection", downtime}}, 0}};
    result.cases.push_back(std::move(test));
  }
}

inline matrix::MatrixResult test_tuning() {
  matrix::MatrixResult result = test_matrix(0);
  add_repeats(result, "one", {1.44, 1.58, 1.76, 1.93, 2.11, 2.13, 2.3});
  add_repeats(result, "two", {3.43, 4.09, 4.14, 4.25, 4.74, 5.37, 5.75});
  return result;
}

// One of each.
inline matrix::MatrixResult test_mixed_matrix(int scenarios = 4) {
  matrix::MatrixResult result = test_matrix(scenarios);
  const std::size_t size = result.cases.size();
  for (std::size_t i = 0; i < size; i += 7) set_status(result.cases[i], matrix::Status::kNotRun);
  for (std::size_t i = 1; i < size; i += 9) set_status(result.cases[i], matrix::Status::kFailed);
  for (std::size_t i = 3; i < size; i += 11) set_status(result.cases[i], matrix::Status::kInconclusive);
  for (std::size_t i = 5; i < size; i += 13) set_status(result.cases[i], matrix::Status::kError);
  make_flaky(result.cases[2]);
  return result;
}

}  // namespace chamber
