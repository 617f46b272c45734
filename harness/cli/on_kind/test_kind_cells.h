// For tests: the real program with Docker and the node image, and a check that it leaves nothing in Docker.
#pragma once

#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <iterator>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include "fixtures/substrates/kind/cluster/cluster.h"
#include "fixtures/substrates/kind/cluster/cluster_keeper.h"
#include "harness/cli/test_program.h"

namespace chamber::test {

class KindCells : public ProgramTest {
 protected:
  void SetUp() override {
    ProgramTest::SetUp();
    const auto images = kind::ImageCatalogue::load(environment_["CHAMBER_CACHE"]);
    ASSERT_TRUE(images) << images.error().message();
    images_ = *images;
    const auto docker = kind::Docker::find();
    ASSERT_TRUE(docker) << docker.error().message();
    docker_host_ = (*docker)->host();
    before_ = in_docker();
  }
  void TearDown() override {
    ProgramTest::TearDown();
    EXPECT_EQ(in_docker(), before_);
  }

  // Of another program than ours.
  std::string output_of(const std::vector<std::string>& arguments) {
    SpawnOptions options;
    options.arguments = arguments;
    options.arguments.insert(options.arguments.begin(), "/usr/bin/env");
    options.environment = environment_;
    options.environment["DOCKER_HOST"] = docker_host_;
    options.environment["HOME"] = root_ / "others";  // what our program writes to its own shows
    const auto done = run_program(options, "", Deadline::in(std::chrono::minutes(4)));
    if (!done || !done->status.success()) {
      ADD_FAILURE() << arguments[0] << ": " << (done ? done->output : done.error().message());
      return "";
    }
    return done->output;
  }

  // Containers, networks and volumes, by name.
  std::set<std::string> in_docker() {
    std::set<std::string> things;
    const std::vector<std::vector<std::string>> lists{{"docker", "ps", "--all", "--format", "container {{.Names}}"},
                                                      {"docker", "network", "ls", "--format", "network {{.Name}}"},
                                                      {"docker", "volume", "ls", "--format", "volume {{.Name}}"}};
    for (const auto& list : lists) {
      std::istringstream lines(output_of(list));
      for (std::string line; std::getline(lines, line);) things.insert(line);
    }
    return things;
  }

  // A machine that others use too can starve the servers; then the run says that checks can't be told from that.
  [[nodiscard]] bool starved(const Ended& run) const {
    if (run.code != 4) return false;
    const nlohmann::json verdict = json_of(only_folder() / "verdict.json");
    const nlohmann::json& results = verdict.at("results");
    return std::any_of(results.begin(), results.end(), [](const nlohmann::json& result) {
      return result.at("check") == "harness in time" && result.at("judgement") == "inconclusive";
    });
  }

  Result<void> nothing_more_than(const std::set<std::string>& wanted) {
    const auto things = in_docker();
    std::vector<std::string> more;
    std::set_difference(things.begin(), things.end(), wanted.begin(), wanted.end(), std::back_inserter(more));
    if (!more.empty()) return fail(ErrorKind::kUnavailable, "left: {}", fmt::join(more, ", "));
    const auto processes = Traces::of(root_).processes;
    if (!processes.empty()) return fail(ErrorKind::kUnavailable, "{} processes left", processes.size());
    for (const fs::path& folder : folders()) {
      if (fs::exists(folder / kind::kKubeconfig)) return fail(ErrorKind::kUnavailable, "a kubeconfig is left");
    }
    return {};
  }

  kind::ImageCatalogue images_;
  std::string docker_host_;
  std::set<std::string> before_;
};

}  // namespace chamber::test
