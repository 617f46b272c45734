#include "reports/results/address.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <libpq-fe.h>

#include <array>
#include <filesystem>
#include <map>

#include "harness/history/test_seeds.h"
#include "reports/results/store.h"

namespace chamber::results {
namespace {

using testing::HasSubstr;
using testing::Not;

// Connecting to a socket in this folder fails at once, without any traffic.
constexpr const char* kNoServer = "/nonexistent";

// What the real libpq makes of a text; its complaint is under "error".
std::map<std::string, std::string> read_by_libpq(const std::string& text) {
  std::map<std::string, std::string> settings;
  char* error = nullptr;
  PQconninfoOption* const options = PQconninfoParse(text.c_str(), &error);
  if (error != nullptr) settings["error"] = error;
  for (const PQconninfoOption* option = options; option != nullptr && option->keyword != nullptr; ++option) {
    if (option->val != nullptr) settings[option->keyword] = option->val;
  }
  PQconninfoFree(options);
  PQfreemem(error);
  return settings;
}

// All that libpq could quote: its complaint, or any setting that it does not take for a password.
std::string quotable_by_libpq(const std::string& text) {
  std::string all;
  for (const auto& [key, value] : read_by_libpq(text)) {
    if (!key.ends_with("password")) all += value + "\n";
  }
  return all;
}

// Each word of a drawn password contains Z or 7; no message and no other part of an address does.
bool has_password_part(const std::string& text) {
  return text.find_first_of("Z7") != std::string::npos;
}

std::string drawn_password(Random& random) {
  constexpr std::array kWords{"Zq", "77", "7Z", "Z"};
  constexpr std::array kSigns{"%", "@", "/", "?", "#", " ", ":", "&", "=", ",", "[", "]", "'", "\\", "%41", "/?user="};
  std::string password;
  for (std::uint64_t left = 1 + random.below(6); left > 0; --left) {
    password += random.chance(0.5) ? kWords.at(random.below(kWords.size())) : kSigns.at(random.below(kSigns.size()));
  }
  return password;
}

std::vector<std::string> addresses_with(const std::string& password) {
  return {"postgresql://ada:" + password + "@%2Fnonexistent/results",
          "postgres://ada:" + password + "@%2Fnonexistent:5432",
          "postgresql://ada:" + password + "@/results?host=/nonexistent",
          "postgresql://%2Fnonexistent/results?password=" + password,
          "postgresql://%2Fnonexistent?password=" + password + "&user=ada",
          "postgresql://ada@%2Fnonexistent:5432?sslpassword=" + password,
          "postgresql://%2Fnonexistent/results&password=" + password,
          "postgresql+psycopg://ada:" + password + "@db/results",
          " postgresql://ada:" + password + "@db/results",
          "ada:" + password + "@db/results",
          "host=/nonexistent password=" + password,
          "password = '" + password + "' host=/nonexistent",
          "host=db;Password=" + password,
          "dbname=postgresql://ada:" + password + "@db/results"};
}

// Everything that chamber may print about an address. It connects only if that cannot reach any server.
std::string messages_about(const std::string& text) {
  const Result<Address> address = Address::parse(text);
  std::string all = shown(text);
  if (address) all += address->safe_message(quotable_by_libpq(address->connection_string()));
  if (!address || read_by_libpq(address->connection_string())["host"] == kNoServer) {
    all += Store::open(text).error().message();
  }
  return all;
}

TEST(ResultAddress, NoPartOfAnyPasswordIsShown) {
  for (const std::uint64_t seed : test_seeds()) {
    Random random(seed);
    int libpq_would_show = 0;
    for (int round = 0; round < 500; ++round) {
      for (const std::string& text : addresses_with(drawn_password(random))) {
        ASSERT_TRUE(is_database_address(text)) << text << ", seed " << seed;
        const std::string messages = messages_about(text);
        ASSERT_FALSE(has_password_part(messages)) << text << ", seed " << seed << ": " << messages;
        libpq_would_show += has_password_part(quotable_by_libpq(text)) ? 1 : 0;
      }
    }
    EXPECT_GT(libpq_would_show, 1000) << "the passwords are too easy, seed " << seed;
  }
}

TEST(ResultAddress, AnyPasswordWorksOnceItIsPercentEncoded) {
  for (const std::uint64_t seed : test_seeds()) {
    Random random(seed);
    for (int round = 0; round < 500; ++round) {
      const std::string password = drawn_password(random);
      std::string encoded;
      for (const char c : password) encoded += fmt::format("%{:02X}", static_cast<int>(c));
      const Address address = Address::parse("postgresql://ada:" + encoded + "@db:5432/results").value();
      ASSERT_EQ(read_by_libpq(address.connection_string())["password"], password) << "seed " << seed;
      ASSERT_EQ(address.shown(), "postgresql://ada@db:5432/results");
    }
  }
}

TEST(ResultAddress, LibpqGetsTheGivenSettingsAndOurDefaults) {
  for (const char* const text :
       {"postgresql:///app", "postgresql://ada:a?b#c@db/x", "postgresql://a:1,[::1]:2/x?connect_timeout=3",
        "postgresql://db/x?user=ada@example.org&password=a@b", "host=db user=ada password='a \\' b'"}) {
    auto expected = read_by_libpq(text);
    expected.insert({{"connect_timeout", "10"}, {"tcp_user_timeout", "60000"}, {"application_name", "chamber"}});
    EXPECT_EQ(read_by_libpq(Address::parse(text).value().connection_string()), expected) << text;
  }
}

TEST(ResultAddress, AnUnambiguousAddressGetsTheReasonOfLibpq) {
  const Error error = Store::open("host=/nonexistent user=ada password=secret dbname=x").error();
  EXPECT_EQ(error.kind(), ErrorKind::kInput);
  EXPECT_THAT(error.message(), HasSubstr("/nonexistent/.s.PGSQL"));
  EXPECT_THAT(error.message(), Not(HasSubstr("secret")));
}

TEST(ResultAddress, AMistypedAddressIsExplainedAndBecomesNoFolder) {
  const Error error = Store::open("pgsql://ada:secret@db/x").error();
  EXPECT_EQ(error.kind(), ErrorKind::kInput);
  EXPECT_THAT(error.message(), HasSubstr("percent-encode"));
  EXPECT_FALSE(std::filesystem::exists("pgsql:"));
  for (const char* const folder : {"results", ".chamber/results", "/a:b@c", "./host=db", "release=2", "ada@home"}) {
    EXPECT_FALSE(is_database_address(folder)) << folder;
  }
}

}  // namespace
}  // namespace chamber::results
