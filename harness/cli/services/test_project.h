// For tests: a team's repository with its .chamber directory, and the real program run on it.
#pragma once

#include <gmock/gmock.h>

#include <string>
#include <vector>

#include "harness/cli/test_program.h"

namespace chamber::test {

class ProjectTest : public ProgramTest {
 protected:
  void SetUp() override {
    ProgramTest::SetUp();
    repository_ = root_ / "repository";
    fs::create_directories(repository_ / ".chamber");
    environment_["CHAMBER_PROJECT"] = repository_ / ".chamber";
  }

  // `path` is relative to the repository. A file that starts with #! is made executable.
  void add_file(const fs::path& path, const std::string& text) {
    fs::create_directories((repository_ / path).parent_path());
    std::ofstream(repository_ / path) << text;
    if (text.starts_with("#!")) fs::permissions(repository_ / path, fs::perms(0755));
  }
  // Copies a file, or the contents of a directory, from chamber's own checkout.
  void copy_in(const fs::path& from) {
    fs::copy(from, repository_, fs::copy_options::recursive | fs::copy_options::overwrite_existing);
  }
  void add_service(const std::string& name, const std::string& text) {
    add_file(".chamber/services/" + name + ".yaml", text);
  }
  // `text` has everything except the name and `about`.
  void add_scenario(const std::string& name, const std::string& text) {
    add_file(".chamber/scenarios/ours/" + name + ".yaml", "name: " + name + "\nabout: A test.\n" + text);
  }

  // Runs a scenario into a new directory, which last_run() then names.
  Ended run(const std::string& scenario, std::vector<std::string> arguments = {}) {
    last_run_ = root_ / "runs" / ("run-" + std::to_string(++runs_));
    arguments.insert(arguments.begin(), {"run", scenario, "--out", last_run_});
    return chamber(arguments);
  }
  [[nodiscard]] const fs::path& last_run() const { return last_run_; }

  // The judgement of a check of the last run: "pass", "fail" or "inconclusive". Empty when it has no such check.
  [[nodiscard]] std::string judgement_of(const std::string& check) const {
    const nlohmann::json verdict = json_of(last_run_ / "verdict.json");
    if (!verdict.is_object()) return "";
    for (const nlohmann::json& result : verdict.at("results")) {
      if (result.at("check") == check) return result.at("judgement");
    }
    return "";
  }

  fs::path repository_;

 private:
  fs::path last_run_;
  int runs_ = 0;
};

}  // namespace chamber::test
