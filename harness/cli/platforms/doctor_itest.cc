// `chamber doctor --no-cluster` on one small platform for each kind of obstacle. The comments at the top of each
// cases/*/platform.yaml say what is expected:
//
//     # exit: 0           the exit code
//     # prints: TEXT      a part of the output
//     # omits: TEXT       no part of the output
//     # can run: NAME     a scenario that is offered
//     # not run: NAME     a scenario that is refused, by `chamber run` too
#include <algorithm>

#include "harness/cli/platforms/test_repository.h"

namespace chamber::test {
namespace {

using testing::HasSubstr;

class PlatformCase : public RepositoryTest, public testing::WithParamInterface<int> {
 protected:
  static fs::path file_of_case() {
    for (const auto& entry : fs::directory_iterator(cases())) {
      if (entry.path().filename().string().starts_with(fmt::format("{:02}-", GetParam()))) {
        return entry.path() / "platform.yaml";
      }
    }
    return {};
  }
  static std::vector<std::string> expected(const std::string& what) {
    std::vector<std::string> values;
    std::istringstream lines(text_of(file_of_case()));
    const std::string start = "# " + what + ": ";
    for (std::string line; std::getline(lines, line);) {
      if (line.starts_with(start)) values.push_back(line.substr(start.size()));
    }
    return values;
  }
};

TEST_P(PlatformCase, HasItsExpectedResult) {
  environment_["DOCKER_HOST"] = "unix://" + (root_ / "no-docker").string();
  const Ended ended = doctor(file_of_case());
  EXPECT_THAT(expected("exit"), testing::ElementsAre(std::to_string(ended.code))) << ended.out << ended.err;
  ASSERT_THAT(expected("prints"), testing::Not(testing::IsEmpty()));
  for (const std::string& text : expected("prints")) EXPECT_THAT(ended.out + ended.err, HasSubstr(text));
  for (const std::string& text : expected("omits")) EXPECT_THAT(ended.out + ended.err, testing::Not(HasSubstr(text)));

  const auto answer = nlohmann::json::parse(chamber({"--json", "doctor", "--on", file_of_case(), "--no-cluster"}).out);
  EXPECT_EQ(answer.at("errors").empty(), ended.code == 0);
  const auto offered = answer.at("scenarios").value("", std::vector<std::string>());
  for (const std::string& name : expected("can run")) EXPECT_THAT(offered, testing::Contains(name));
  for (const std::string& name : expected("not run")) {
    EXPECT_THAT(offered, testing::Not(testing::Contains(name)));
    EXPECT_THAT(chamber({"run", name, "--on", file_of_case()}).err, HasSubstr("not run: " + name));
  }
}

INSTANTIATE_TEST_SUITE_P(All, PlatformCase, testing::Range(1, 46), testing::PrintToStringParamName());

using BeforeACluster = RepositoryTest;

TEST_F(BeforeACluster, RunAndUpReportRenderErrorsAndUnknownPlatforms) {
  environment_["DOCKER_HOST"] = "unix://" + (root_ / "no-docker").string();
  put("chart/Chart.yaml", "{apiVersion: v2, name: shop, version: 1.0.0}");
  const std::map<std::string, std::string> messages{
      {R"({{ required "set the domain" .Values.domain }})", "set the domain"},
      {"{apiVersion: v1, kind: ConfigMap, metadata: {name: shop}}", "deploys no known component"}};
  put_platform("source: [{helm: ../chart}]");
  for (const auto& [text, message] : messages) {
    put("chart/templates/all.yaml", text);
    for (const Ended& ended : {doctor(platform()), chamber({"run", "vault-leader-killed", "--on", platform()}),
                               chamber({"up", "--on", platform()})}) {
      EXPECT_EQ(ended.code, 2);
      EXPECT_THAT(ended.err, HasSubstr(message));
    }
  }
  EXPECT_THAT(folders(), testing::IsEmpty());
}

TEST_F(BeforeACluster, ScenariosTakeAFewLines) {
  for (const char* const name : {"14-one-vault-node", "18-cnpg-without-superuser", "40-secret-hides-a-script"}) {
    const fs::path file = cases() / name / "platform.yaml";
    const std::string out = chamber({"doctor", "--on", file, "--no-cluster"}).out;
    const std::size_t start = out.find("not run: ");
    EXPECT_LE(std::ranges::count(out.substr(start, out.find("can be run: ") - start), '\n'), 11) << out;
    EXPECT_THAT(out, testing::Not(testing::ContainsRegex("can be run: [^,\n]*,[^,\n]*,")));
    EXPECT_THAT(doctor(file).out, HasSubstr("that chamber sets up"));
  }
}

TEST_F(BeforeACluster, AMissingToolIsNamed) {
  environment_["PATH"] = root_ / "empty";
  put_platform("source: [{helm: makers/vault}]");
  const Ended ended = doctor(platform());
  EXPECT_EQ(ended.code, 2);
  EXPECT_THAT(ended.err, HasSubstr("the program helm is not on PATH; install it"));
}

}  // namespace
}  // namespace chamber::test
