#include "harness/cell/program_names.h"

#include <gtest/gtest.h>
#include <unistd.h>

#include <algorithm>

#include "harness/base/proc.h"

namespace chamber {
namespace {

std::string python_program_of(std::string command) {
  std::ranges::replace(command, ' ', '\0');
  return python_program(command + '\0');
}

TEST(ProgramNames, PatroniIsFoundHoweverItWasStarted) {
  for (const char* command : {
           "/usr/bin/python3 /usr/bin/patroni /etc/patroni.yml",
           "/cache/interpreter -S /cache/site/bin/patroni /node/config/patroni.yml",
           "python3 -m patroni patroni.yml",
           "python3 -uImpatroni patroni.yml",
           "python3 -W ignore -X dev -Wignore::DeprecationWarning -m patroni.__main__ patroni.yml",
           "python3 --check-hash-based-pycs never /patroni.py postgres0.yml",
           "python3 /src/patroni/__main__.py postgres0.yml",
       }) {
    EXPECT_EQ(python_program_of(command), "patroni") << command;
  }
}

TEST(ProgramNames, AnArgumentIsNotTakenForTheProgram) {
  EXPECT_EQ(python_program_of("python3 /usr/bin/patronictl -m patroni"), "patronictl");
  for (const char* command : {"python3 -S -c pass patroni", "python3 - patroni", "python3", "python3 -m", ""}) {
    EXPECT_EQ(python_program_of(command), "") << command;
  }
}

TEST(ProgramNames, TheInterpreterAndTheScriptBothMatch) {
  EXPECT_TRUE(is_among_names("patroni", "python3 patroni"));
  EXPECT_TRUE(is_among_names("python3", "python3 patroni"));
  EXPECT_TRUE(is_among_names("postgres", "postgres"));
  EXPECT_FALSE(is_among_names("patroni", "python3 patronictl"));
  EXPECT_FALSE(is_among_names("post", "postgres"));
}

TEST(ProgramNames, OtherProgramsKeepTheKernelsName) {
  EXPECT_EQ(program_names(getpid()), program_name(getpid()));
}

}  // namespace
}  // namespace chamber
