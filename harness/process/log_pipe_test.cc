#include "harness/process/log_pipe.h"

#include <gmock/gmock.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>
#include <vector>

#include "harness/base/eventually.h"
#include "harness/base/secret_search.h"
#include "harness/base/secrets.h"
#include "harness/base/whole_file.h"

namespace chamber {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

class MaskedLogs : public testing::Test {
 protected:
  void SetUp() override { std::filesystem::create_directory(folder_); }
  void TearDown() override { std::filesystem::remove_all(folder_); }

  [[nodiscard]] std::string logged() const {
    std::ostringstream text;
    text << std::ifstream(path_).rdbuf();
    return text.str();
  }
  [[nodiscard]] Result<void> await_log(const std::string& text) const {
    return eventually({"the log", Deadline::in(std::chrono::seconds(30))}, [&]() -> Result<void> {
      return logged() == text ? Result<void>() : fail(ErrorKind::kUnavailable, "it has {}", logged());
    });
  }
  [[nodiscard]] std::vector<std::string> leaks() const {
    return search_secrets(folder_, secrets().all()).value().found;
  }

  const std::filesystem::path folder_ =
      std::filesystem::path(testing::TempDir()) / ("chamber-masked-logs-" + std::to_string(getpid()));
  // What was masked in a file is remembered for as long as the process lives.
  const std::string name_ = testing::UnitTest::GetInstance()->current_test_info()->name();
  const std::string path_ = folder_ / name_;
};

TEST_F(MaskedLogs, HaveNoPartOfASecretThatArrivesInTwoWrites) {
  const std::string line = "using token-of-the-split-test\n";
  secrets().add("split.token", "token-of-the-split-test");
  for (std::size_t cut = 0; cut < line.size(); ++cut) {
    std::filesystem::remove(path_);
    MaskedLog log({.path = path_});
    ASSERT_TRUE(log.add("first\n" + line.substr(0, cut)));
    EXPECT_EQ(logged(), "first\n") << cut;
    ASSERT_TRUE(log.add(line.substr(cut)));
    EXPECT_EQ(logged(), "first\nusing ***********************\n") << cut;
  }
}

TEST_F(MaskedLogs, StillShowTheSearchWhichSecretWasLogged) {
  secrets().add("leaked.token", "token-of-the-leak-test");
  MaskedLog log({.path = path_});
  ASSERT_TRUE(log.add("first\nan unfinished line with token-of-the-leak-test"));
  EXPECT_THAT(leaks(), ElementsAre("leaked.token in " + name_));
  EXPECT_THAT(search_secrets(folder_, {{"other", "another-secret"}}).value().found, IsEmpty());
}

TEST_F(MaskedLogs, OfADriverAreNoLeak) {
  secrets().add("driver.key", "key-of-the-driver");
  MaskedLog log({.path = path_, .reports_leaks = false});
  ASSERT_TRUE(log.add("key-of-the-driver\n"));
  EXPECT_EQ(logged(), "*****************\n");
  EXPECT_THAT(leaks(), IsEmpty());
}

TEST_F(MaskedLogs, LoseASecretThatWasLoggedBeforeItWasKnown) {
  Fd input;
  const auto pipe = LogPipe::open({.path = path_}, input).value();
  ASSERT_TRUE(write_bytes(input.get(), "issued known-only-later\nunfinished", "the pipe"));
  ASSERT_TRUE(await_log("issued known-only-later\nunfinished"));
  secrets().add("late.key", "known-only-later");
  ASSERT_TRUE(await_log("issued ****************\nunfinished"));
  EXPECT_THAT(leaks(), ElementsAre("late.key in " + name_));
  ASSERT_TRUE(pipe->flush());
  EXPECT_EQ(logged(), "issued ****************\nunfinished");
}

TEST_F(MaskedLogs, ThatCannotBeWrittenBlockNoWriter) {
  Fd input;
  const auto pipe = LogPipe::open({.path = path_}, input).value();
  std::filesystem::remove_all(folder_);
  ASSERT_TRUE(write_bytes(input.get(), std::string(std::size_t{1} << 20U, '\n'), "the pipe"));
  EXPECT_FALSE(pipe->flush());
}

}  // namespace
}  // namespace chamber
