// `chamber assess --try-fixes` from an installed copy, which has only the data that the installation brings.
#include <gmock/gmock.h>

#include <nlohmann/json.hpp>
#include <string>

#include "harness/cli/services/test_project.h"

namespace chamber::test {
namespace {

class TryFixesAtNight : public ProjectTest {
 protected:
  int exit_code_in_repository(const std::string& script) {
    SpawnOptions options;
    options.arguments = {"/bin/sh", "-c", "cd \"$0\" && " + script, repository_};
    options.environment = environment_;
    return Process::spawn(options).value().wait(Deadline::in(std::chrono::minutes(8))).value().shell_code();
  }
};

TEST_F(TryFixesAtNight, ProveSynchronousModeWithThePrintedCommandAndWriteAPatch) {
  environment_.erase("CHAMBER_HOME");
  environment_["BUILD"] = fs::path(built_program()).parent_path();
  environment_["ROOT"] = root_;
  ASSERT_EQ(exit_code_in_repository(
                R"(until test -e "$BUILD/CMakeCache.txt" -o "$BUILD" = /; do BUILD=$(dirname "$BUILD"); done &&
                                       cmake --install "$BUILD" --prefix "$ROOT/prefix" >/dev/null)"),
            0);
  const std::string file = "ttl: 20  # the least\nloop_wait: 2\nretry_timeout: 5\npostgresql: {use_pg_rewind: true}\n";
  add_file("patroni.yml", file);
  add_file(".chamber/matrix/environments.yaml",
           "default: live\nenvironments:\n  live: {about: Ours., files: {patroni: patroni.yml}}\n");
  EXPECT_EQ(
      exit_code_in_repository(R"("$ROOT/prefix/bin/chamber" --runs "$ROOT/runs" --json assess --try-fixes --jobs 4 \
                                       --only postgres-lags-and-dies --out "$ROOT/assessed" >"$ROOT/out")"),
      1);
  const nlohmann::json fix = json_of(root_ / "out").at("fixes").at(0);
  SCOPED_TRACE(fix.dump(2));
  EXPECT_EQ(fix.at("title"), "synchronous_mode: true");
  EXPECT_THAT(fix.at("with").get<std::vector<double>>(),
              testing::AllOf(testing::SizeIs(testing::Ge(4)), testing::Each(0)));
  EXPECT_EQ(fix.at("figures").at(0).at("effect"), "better");
  EXPECT_THAT(fix.at("not_tried").get<std::vector<std::string>>(), testing::Contains("postgres-stalls"));
  EXPECT_EQ(fix.at("recommended"), false);
  EXPECT_EQ(fix.at("instructions").at(0).at("commands").at(0),
            "patronictl edit-config --force -s synchronous_mode=true");
  EXPECT_EQ(text_of(repository_ / "patroni.yml"), file);
  ASSERT_EQ(exit_code_in_repository(fix.at("instructions").at(1).at("commands").at(0)), 0);
  EXPECT_EQ(text_of(repository_ / "patroni.yml"), "synchronous_mode: true\n" + file);
}

}  // namespace
}  // namespace chamber::test
