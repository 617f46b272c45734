#include "matrix/job/frames.h"

#include <gmock/gmock.h>

#include "harness/history/test_seeds.h"
#include "harness/process/test_tree.h"

namespace chamber::matrix {
namespace {

std::string text_from(Random& random, const std::vector<std::string>& parts, std::uint64_t most) {
  std::string text;
  for (std::uint64_t left = random.below(most + 1); left > 0; --left) text += parts[random.below(parts.size())];
  return text;
}

// The frames that are found, encoded again, and whether the rest was refused.
std::pair<std::string, bool> parse_in_pieces(std::string_view bytes, Random& random) {
  FrameParser parser;
  std::string found;
  while (!bytes.empty()) {
    const std::string_view piece = bytes.substr(0, 1 + random.below(40));
    bytes.remove_prefix(piece.size());
    parser.feed(piece);
    while (true) {
      const auto frame = parser.next();
      if (!frame) return {found, true};
      if (!*frame) break;
      found += encode(**frame);
    }
  }
  return {found, false};
}

TEST(Frames, ReadBackInAnyPiecesAndDamageGivesOneAnswer) {
  const std::vector<std::string> parts = {"\n", "{\"size\":1}", std::string(1, '\0'), "\"", "a", "é"};
  for (const std::uint64_t seed : test_seeds()) {
    SCOPED_TRACE(seed);
    Random random(seed);
    for (int round = 0; round < 300; ++round) {
      std::string bytes;
      for (int i = 0; i < 4; ++i)
        bytes += encode({{{"is", text_from(random, parts, 5)}}, text_from(random, parts, 30)});
      ASSERT_EQ(parse_in_pieces(bytes, random), std::pair(bytes, false));
      bytes[random.below(bytes.size())] = static_cast<char>(random.below(256));
      ASSERT_EQ(parse_in_pieces(bytes, random), parse_in_pieces(bytes, random));
    }
  }
}

TEST(Frames, RefuseWhatIsNoFrame) {
  for (const std::string& bytes : std::vector<std::string>{"Welcome\n", "[]\n", "{}\n", "{\"size\":-1}\n",
                                                           "{\"size\":99999999999}\n", std::string(9000, 'x')}) {
    FrameParser parser;
    parser.feed(bytes);
    EXPECT_FALSE(parser.next().ok()) << bytes;
  }
}

TEST(Frames, NoPathLeavesTheFolder) {
  for (const std::uint64_t seed : test_seeds()) {
    SCOPED_TRACE(seed);
    Random random(seed);
    int accepted = 0;
    for (int round = 0; round < 5000; ++round) {
      const std::string path = text_from(random, {"/", "..", ".", "a", "b/", std::string(1, '\0')}, 7);
      if (!stays_below(path)) continue;
      ++accepted;
      ASSERT_EQ((std::filesystem::path("/in") / path.c_str()).lexically_normal().string(), "/in/" + path);
    }
    EXPECT_GT(accepted, 100);
  }
}

TEST(Frames, AFileArrivesWholeOrNotAtAll) {
  const TestTree tree({{"large", std::string(600'000, 'x')}});
  std::vector<Frame> pieces;
  const FrameSink keep = [&](const Frame& piece) {
    pieces.push_back(piece);
    return Result<void>();
  };
  ASSERT_TRUE(send_file(tree.root() / "large", "a/copy", keep).ok());
  ASSERT_EQ(pieces.size(), 3U);
  for (const Frame& piece : pieces) ASSERT_TRUE(store_piece(tree.root(), piece).ok());
  EXPECT_EQ(tree.first_word("a/copy"), tree.first_word("large"));
  EXPECT_THAT(store_piece(tree.root(), pieces[1]).error().message(), testing::HasSubstr("out of order"));
}

}  // namespace
}  // namespace chamber::matrix
