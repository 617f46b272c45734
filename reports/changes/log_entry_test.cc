#include "reports/logs/log_entry.h"

#include <gmock/gmock.h>

#include <random>
#include <sstream>

#include "harness/base/random.h"
#include "harness/history/test_seeds.h"

namespace chamber {
namespace {

using testing::ElementsAre;

std::vector<LogEntry> entries_in(const std::string& text) {
  std::vector<LogEntry> entries;
  EntryReader reader([&](const LogEntry& entry) { entries.push_back(entry); });
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) reader.add(line);
  reader.finish();
  return entries;
}

std::vector<std::string> entry_texts(const std::string& text) {
  std::vector<std::string> texts;
  for (const LogEntry& entry : entries_in(text))
    texts.push_back(std::string(to_string(entry.likely_level())) + "|" + entry.message());
  return texts;
}

constexpr auto kEntryFormats = std::to_array<std::pair<const char*, const char*>>({
    {"2027-01-03 02:24:07.573 UTC [146] FATAL:  too many clients", "error|too many clients"},
    {"2027-01-03 02:24:07,573 INFO: failed to acquire the lock", "info|failed to acquire the lock"},
    {"2027-01-03T02:24:07+00:00 Server a/b is DOWN", "info|Server a/b is DOWN"},
    {"[WARNING]  (51) : Server a/b is DOWN", "warning|Server a/b is DOWN"},
    {"2027-01-03T02:24:07.100Z W a retry", "warning|a retry"},
    {R"({"@level":"error","@message":"no audit","error":"a\nb"})", "error|no audit: a b"},
    {R"({"level":"info","msg":"record","record":{"error_severity":"PANIC","message":"no space"}})", "error|no space"},
    {R"(time="2027-01-03T02:24:07Z" level=info msg="it \"waits\"" caller="a.go:1" step=x)", "info|it \"waits\" step=x"},
    {"ERROR:root:queue is full", "error|ERROR:root:queue is full"},
    {"the write failed", "error|the write failed"},
    {"\xEF\xBB\xBF\x1b[31mred\x1b[0m\r", "info|red"},
});

TEST(LogEntry, HasALevelAndAMessageInEachFormat) {
  for (const auto& [line, expected] : kEntryFormats) EXPECT_THAT(entry_texts(line), ElementsAre(expected));
}

TEST(LogEntry, DamagedLinesGiveOneLineOfText) {
  for (const std::uint64_t seed : test_seeds()) {
    Random random(seed);
    for (const auto& [line, expected] : kEntryFormats) {
      std::string damaged = line;
      for (int round = 0; round < 20; ++round) {
        damaged[random.below(damaged.size())] = static_cast<char>(random.below(256));
        for (const std::string& text : entry_texts(damaged.substr(0, 1 + random.below(damaged.size()))))
          EXPECT_EQ(text.find_first_of("\n\r\x1b"), std::string::npos) << seed;
      }
    }
  }
}

TEST(LogEntry, ItsPatternIgnoresNumbersAddressesAndIds) {
  EXPECT_EQ(pattern_of("dial 198.18.0.4:8201 for 3f2a-beef-17 took 1.5s"), pattern_of("dial [::1]:80 for 77 took 9ms"));
  EXPECT_NE(pattern_of("vault-0 is sealed"), pattern_of("vault-0 is unsealed"));
  EXPECT_NE(pattern_of("\"GET /1\" 200 5"), pattern_of("\"GET /1\" 500 5"));
  EXPECT_EQ(entries_in(R"({"msg":"a","peer":"x"})").at(0).pattern,
            entries_in(R"({"peer":"y","msg":"a"})").at(0).pattern);
}

TEST(LogEntry, ATracebackOrADetailBelongsToTheLineBeforeIt) {
  const std::string traceback = "Traceback (most recent call last):\n  File \"a.py\"\n    f()\n";
  EXPECT_THAT(entry_texts("2027-01-03 02:24:07,573 ERROR: no lock\n" + traceback + "KeyError: 1\n\nDuring that:\n\n" +
                          traceback + "OSError: no space\n" + traceback + "OSError: again\nnext"),
              ElementsAre("error|no lock: OSError: no space", testing::EndsWith("OSError: again"), "info|next"));
  EXPECT_THAT(entry_texts("2027-01-03 02:24:07 UTC [1] FATAL:  no login\n2027-01-03 02:24:07 UTC [1] DETAIL:  no role\n"
                          "2027-01-03 02:24:07 UTC [1] STATEMENT:  select 1"),
              ElementsAre("error|no login: no role"));
}

TEST(LogEntry, HasNoCredential) {
  for (const char* text : {"ERROR: login with password=hunter2", R"({"msg":"login","password":"x hunter2"})",
                           R"({"msg":"login","error":"{\"password\":\"hunter2\"}"})", "level=info msg=a token=hunter2",
                           "-----BEGIN PRIVATE KEY-----\nhunter2\n-----END PRIVATE KEY-----"})
    EXPECT_THAT(entry_texts(text), testing::Each(testing::Not(testing::HasSubstr("hunter2")))) << text;
}

TEST(LogEntry, ARandomWordIsNotQuoted) {
  EXPECT_EQ(quotable("issued sk-f46b113e125ec4485806aedb, xQzWvbNmKtRpLsDfGhJcYaUe", 99),
            "issued sk-‹random›, ‹random›");
  for (const char* key :
       {"841771dc-11c9-bbc7-bcac-6a3945a69cd9", "QKWZVHRTNM7PLDXBGYCF", "Xk3vQ9zLm2Rt7Yb-W4nHc8JpD1sFg6_Ue5AoK0iTqZx"})
    EXPECT_EQ(quotable(std::string("issued ") + key + ".", 99), "issued ‹random›.");
  for (const char* name : {"ListObjectsV2Paginator", "00000002000000000000001A", "344712907125047298",
                           "zitadel-7d9f8c6b5d-x2k4p", "/tmp/chamber-G1RJb8/postgres-1/data/PG_VERSION",
                           "RELEASE.2025-09-07T16-13-09Z", "PATRONI_POSTGRESQL_DATA_DIR", "X-Amz-Content-Sha256"})
    EXPECT_EQ(quotable(name, 99), name);
}

TEST(LogEntry, NearlyEveryKeyInBase64IsHidden) {
  constexpr std::string_view kAlphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
  std::seed_seq seed{1};
  std::mt19937 random(seed);
  for (const auto& [length, most_quoted] : {std::pair(22, 30), std::pair(43, 3)}) {
    int quoted = 0;
    for (int i = 0; i < 1000; ++i) {
      std::string key;
      while (std::ssize(key) < length) key += kAlphabet[random() % kAlphabet.size()];
      if (quotable(key, 99) == key) ++quoted;
    }
    EXPECT_LE(quoted, most_quoted) << length;
  }
}

TEST(LogEntry, ACutKeepsTheEnd) {
  const std::string cut = quotable("the start " + std::string(500, 'x') + ": unknown certificate authority", 80);
  EXPECT_THAT(cut,
              testing::AllOf(testing::StartsWith("the start"), testing::EndsWith("unknown certificate authority")));
  EXPECT_LE(cut.size(), 85U);
}

}  // namespace
}  // namespace chamber
