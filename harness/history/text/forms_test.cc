#include "harness/history/text/forms.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <time.h>

#include <algorithm>
#include <functional>

#include "harness/history/test_seeds.h"

namespace chamber::forms {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::StartsWith;

// The texts of all values, or the flaw.
std::vector<std::string> read(std::string_view text, Syntax syntax = Syntax::kEdn) {
  Reader reader(text, syntax);
  std::vector<std::string> texts;
  while (const auto value = reader.next()) texts.push_back(value->text());
  if (reader.flaw()) texts.push_back(std::to_string(reader.flaw()->offset) + ": " + reader.flaw()->what);
  return texts;
}

TEST(Forms, ReadsWhatClojurePrints) {
  EXPECT_THAT(read("{:a 1, :b nil} ; the rest of a line\n#jepsen.history.Op{:c [1 2]} #_{:left out} (3 \\a \\( 1.5M)"),
              ElementsAre("{:a 1 :b nil}", "{:c [1 2]}", "[3 \\a \\( 1.5M]"));
  EXPECT_THAT(read("[{:a 1}\n {:a 2}]"), ElementsAre("{:a 1}", "{:a 2}"));
  EXPECT_THAT(read("({:b 1 :a 2})"), ElementsAre("{:a 2 :b 1}"));
  EXPECT_THAT(read(R"(#{3 1} "a \"b\" \u00e9\n" -7 12N #inst "2026-01-01" [] #_ #_ 1 2 #_3)"),
              ElementsAre("#{1 3}", "a \"b\" \u00e9\n", "-7", "12N", "2026-01-01", "[]"));
  EXPECT_THAT(read(" ; nothing\n"), ElementsAre());
  EXPECT_THAT(read("[]"), ElementsAre());
}

TEST(Forms, ReadsJsonInAnyLayout) {
  EXPECT_THAT(read("{\"a\":1}\r\n{\"a\" : \"\\ud83d\\ude00\\ud83d\"}\n", Syntax::kJson),
              ElementsAre("{\"a\" 1}", "{\"a\" \"\\ud83d\\ude00\\ud83d\"}"));
  EXPECT_THAT(read("[\n  {\"a\": [1, true]},\n  {\"b\": null}\n]", Syntax::kJson),
              ElementsAre("{\"a\" [1 true]}", "{\"b\" null}"));
  EXPECT_THAT(read("\"\\ud83d\\ude00\\ud83d\"", Syntax::kJson), ElementsAre("\U0001F600\uFFFD"));
}

TEST(Forms, TellsNumbersThatFitFromThoseThatDoNot) {
  const auto kind = [](std::string_view text, Syntax syntax) { return Reader(text, syntax).next().value().kind(); };
  EXPECT_EQ(kind("9223372036854775807", Syntax::kEdn), Kind::kNumber);
  EXPECT_EQ(kind("9223372036854775808", Syntax::kEdn), Kind::kOther);
  EXPECT_EQ(kind("7.0", Syntax::kJson), Kind::kNumber);
  EXPECT_EQ(kind("7.0", Syntax::kEdn), Kind::kOther);
  EXPECT_EQ(kind("7.5", Syntax::kJson), Kind::kOther);
  EXPECT_EQ(kind("1/3", Syntax::kEdn), Kind::kOther);
  EXPECT_EQ(kind("-", Syntax::kEdn), Kind::kName);
  EXPECT_EQ(kind("NaN", Syntax::kJson), Kind::kNothing);
}

TEST(Forms, TellsWhatIsWrongAndWhere) {
  const auto flaw = [](std::string_view text, Syntax syntax = Syntax::kEdn) { return read(text, syntax).back(); };
  EXPECT_THAT(flaw("{:a 1} {:b"), StartsWith("7: the value that begins here does not end"));
  EXPECT_THAT(flaw("[{:a 1}"), StartsWith("0: the list that begins here is not closed"));
  EXPECT_THAT(flaw("{:a 1 :b}"), StartsWith("8: the last key of this map has no value"));
  EXPECT_THAT(flaw("{:a [1 2}"), StartsWith("8: found '}', expected ']'"));
  EXPECT_THAT(flaw("{:a 1}}"), StartsWith("6: unmatched '}'"));
  EXPECT_THAT(flaw("{:a \"b}"), StartsWith("4: the quote that begins here is not closed"));
  EXPECT_THAT(flaw("{:a #<Object x>}"), StartsWith("4: #<…> is an unreadable"));
  EXPECT_THAT(flaw("[{:a 1}] {:a 2}"), StartsWith("9: unexpected text after the end"));
  EXPECT_THAT(flaw("{\"a\" 1}", Syntax::kJson), StartsWith("5: invalid JSON: a ':' is missing"));
  EXPECT_THAT(flaw("{\"a\":1 \"b\":2}", Syntax::kJson), StartsWith("7: invalid JSON: a ',' is missing"));
  EXPECT_THAT(flaw("{\"a\":1,}", Syntax::kJson), StartsWith("7: invalid JSON: nothing follows the ','"));
  EXPECT_THAT(flaw("{\"a\":b}", Syntax::kJson), StartsWith("5: invalid JSON: put strings in quotes"));
  EXPECT_THAT(flaw("{" + std::string(1000, '[')), HasSubstr("lists and maps are nested more than 100 deep"));
}

// A random value, written as its canonical text and in another way that means the same.
struct Drawn {
  std::string canonical;
  std::string spelled;
};

std::string space(Random& random) {
  constexpr std::array<const char*, 7> kSpaces = {" ", ", ", "\n", "\r\n", " ; a word } \" \n", " #_[left {:o ut}] ",
                                                  "\t"};
  return kSpaces.at(random.below(kSpaces.size()));
}

Drawn draw(Random& random, int depth);

Drawn draw_scalar(Random& random) {
  constexpr std::array<const char*, 8> kPlain = {"nil", "true", ":key", ":a.b/c?", "-12", "0", "1.25", "\\newline"};
  if (random.chance(0.7)) {
    const std::string text = kPlain.at(random.below(kPlain.size()));
    return {text, (random.chance(0.1) ? "#a.Tag " : "") + text};
  }
  const std::string text = "\"t " + std::to_string(random.below(100)) + " \\\" ]\"";
  return {text, text};
}

Drawn draw_many(Random& random, int depth) {
  constexpr std::array<std::array<const char*, 4>, 3> kBrackets = {
      {{"[", "]", "[", "]"}, {"[", "]", "(", ")"}, {"#{", "}", "#{", "}"}}};
  const auto& brackets = kBrackets.at(random.below(kBrackets.size()));
  std::vector<std::string> canonical;
  std::string spelled = brackets[2];
  for (std::uint64_t i = random.below(4); i > 0; --i) {
    const Drawn item = draw(random, depth + 1);
    canonical.push_back(item.canonical);
    spelled += item.spelled + space(random);
  }
  if (brackets[0][0] == '#') std::sort(canonical.begin(), canonical.end());
  std::string text = brackets[0];
  for (const std::string& item : canonical)
    text += (text.size() > std::string_view(brackets[0]).size() ? " " : "") + item;
  return {text + brackets[1], spelled + brackets[3]};
}

Drawn draw(Random& random, int depth) {
  constexpr int kDeepest = 6;
  return depth < kDeepest && random.chance(0.5) ? draw_many(random, depth) : draw_scalar(random);
}

TEST(Forms, MeanTheSameHoweverTheyAreSpelled) {
  for (const std::uint64_t seed : test_seeds()) {
    SCOPED_TRACE("CHAMBER_TEST_SEED=" + std::to_string(seed));
    Random random(seed);
    for (int round = 0; round < 5000; ++round) {
      // Inside of a map: a text by itself has no quotes.
      const Drawn value = draw(random, 0);
      const std::string text = "{" + space(random) + ":value " + value.spelled + space(random) + "}";
      ASSERT_THAT(read(text), ElementsAre("{:value " + value.canonical + "}")) << text;
    }
  }
}

// CPU time of this thread, so that what else runs on the machine counts for little.
double seconds_for(const std::function<void()>& work) {
  const auto now = [] {
    timespec time{};
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
    return static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_nsec) * 1e-9;
  };
  const double begin = now();
  work();
  return now() - begin;
}

TEST(Forms, TakeTimeAsTheTextIsLong) {
  for (const std::string piece : {"[", "{:a ", "#_", "\"\\", "#_[] ", "{:a 1}", "; \n", "#a ", ",", "\\(", "[#_ 1]"}) {
    const auto text = [&](std::size_t bytes) {
      std::string all = "{:a [";
      while (all.size() < bytes) all += piece;
      return all;
    };
    constexpr std::size_t kShort = 1 << 18;
    constexpr std::size_t kTimes = 16;
    const double least = std::max(0.002, seconds_for([&, all = text(kShort)] { (void)read(all); }));
    EXPECT_LT(seconds_for([&, all = text(kTimes * kShort)] { (void)read(all); }), least * kTimes * 5) << piece;
  }
}

}  // namespace
}  // namespace chamber::forms
