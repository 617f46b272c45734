// A plan as people and CI systems read it.
#pragma once

#include <string>

#include "matrix/plan/plan.h"

namespace chamber::matrix {

// How many jobs of about `target_s` each the estimates ask for, at most `most`.
[[nodiscard]] int shards_for(const Plan& plan, double target_s, int most);

// Cases, what they cover, what is left out and why.
[[nodiscard]] std::string plan_table(const Plan& plan);

// The end of that table: the combinations that are left out and the settings that are not applied.
[[nodiscard]] std::string omissions_text(const Plan& plan);

// What `strategy.matrix: ${{ fromJSON(…) }}` of a GitHub workflow takes: one job a shard, {"include": [{"shard": "1/3",
// "cells": 12, "minutes": 9}, …]}. (docs.github.com, "Running variations of jobs in a workflow")
[[nodiscard]] std::string plan_for_github(const Plan& plan, int shards);

// What a project says to ci/workflows/gitlab.yml when it includes that: GitLab wants to know the number of jobs before
// any has run.
[[nodiscard]] std::string plan_for_gitlab(const Plan& plan, int shards);

}  // namespace chamber::matrix
