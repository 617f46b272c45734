#include "harness/history/load_any.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/resource.h>
#include <unistd.h>
#include <zlib.h>

#include <cstdlib>
#include <iostream>
#include <sstream>

#include "harness/base/fd.h"
#include "harness/history/reader.h"
#include "harness/history/test_files.h"
#include "harness/history/test_histories.h"
#include "harness/history/text/jsonl.h"

namespace chamber {
namespace {

using testing::HasSubstr;

std::string gzipped(const std::string& text) {
  z_stream stream{};
  EXPECT_EQ(deflateInit2(&stream, Z_BEST_COMPRESSION, Z_DEFLATED, MAX_WBITS + 16, 9, Z_DEFAULT_STRATEGY), Z_OK);
  std::string packed(deflateBound(&stream, text.size()), '\0');
  std::string copy = text;
  stream.next_in = reinterpret_cast<Bytef*>(copy.data());
  stream.avail_in = static_cast<uInt>(copy.size());
  stream.next_out = reinterpret_cast<Bytef*>(packed.data());
  stream.avail_out = static_cast<uInt>(packed.size());
  EXPECT_EQ(deflate(&stream, Z_FINISH), Z_STREAM_END);
  packed.resize(stream.total_out);
  deflateEnd(&stream);
  return packed;
}

class LoadAny : public testing::Test {
 protected:
  Result<Imported> load(const std::string& name, std::string_view bytes) {
    write_bytes(folder_ / name, bytes);
    return load_any(folder_ / name);
  }
  std::string complaint(const std::string& name, std::string_view bytes) {
    const auto loaded = load(name, bytes);
    return loaded ? "none" : loaded.error().message();
  }
  const TestFolder folder_;
};

constexpr const char* kEdn =
    "{:process 0, :type :invoke, :f :write, :value 1}\n{:process 0, :type :ok, :f :write, :value 1}\n";

TEST_F(LoadAny, KnowsTheFormatsApart) {
  Random random(2);
  const History history = random_history(random);
  ASSERT_TRUE(save_history(history, folder_ / "binary"));
  EXPECT_EQ(load_any(folder_ / "binary")->history.operations.size(), history.operations.size());
  const std::vector<char> binary = read_bytes(folder_ / "binary");
  EXPECT_EQ(load("binary.gz", gzipped({binary.begin(), binary.end()}))->history.operations.size(),
            history.operations.size());
  std::ostringstream lines;
  ASSERT_TRUE(export_jsonl(history, lines));
  EXPECT_EQ(load("lines", lines.str())->history.operations.size(), history.operations.size());
  EXPECT_EQ(load("lines.gz", gzipped(lines.str()))->history.operations.size(), history.operations.size());
  EXPECT_EQ(load("marked", "\xEF\xBB\xBF" + lines.str())->history.operations.size(), history.operations.size());
  EXPECT_EQ(load("history.edn", kEdn)->history.operations.size(), 1);
  EXPECT_EQ(
      load("jepsen.json", R"([{"process":0,"type":"invoke","f":"read","value":null}])")->history.operations.size(), 1);
}

TEST_F(LoadAny, TellsWhatIsNoHistory) {
  EXPECT_THAT(complaint("yaml", "name: x\n"), HasSubstr("yaml:1:1: not a history"));
  EXPECT_THAT(complaint("empty", ""), HasSubstr("not a history"));
  EXPECT_THAT(complaint("latin", "{:process 0, :type :invoke, :f :write, :value \"\xE9\"}"),
              HasSubstr("latin:1:48: byte 0xe9 is not UTF-8"));
  EXPECT_THAT(complaint("test.jepsen", "JEPSEN\1\2"), HasSubstr("use the history.edn next to it"));
  EXPECT_THAT(load_any(folder_ / "none").error().message(), HasSubstr("No such file"));
  EXPECT_THAT(load_any(folder_ / "").error().message(), HasSubstr("Is a directory"));
}

TEST_F(LoadAny, WhatGzipPackedIsCheckedAndHasALimit) {
  std::string text;
  for (int i = 0; i < 3000; ++i) text += kEdn;
  const std::string packed = gzipped(text);
  EXPECT_EQ(load("twice.gz", packed + gzipped(text))->history.operations.size(), 6000);
  EXPECT_THAT(complaint("cut.gz", packed.substr(0, packed.size() / 2)), HasSubstr("damaged or truncated"));
  std::string damaged = packed;
  damaged[damaged.size() / 2] ^= 0x55;
  EXPECT_THAT(complaint("damaged.gz", damaged), HasSubstr("damaged.gz: the gzip data is damaged or truncated"));
  EXPECT_THAT(complaint("bomb.gz", gzipped(std::string(64 << 20, ' '))),
              HasSubstr("bomb.gz: it unpacks to more than 250 times its size"));
}

TEST_F(LoadAny, ReadsAPipeFromItsFirstByte) {
  std::array<int, 2> ends{};
  ASSERT_EQ(pipe(ends.data()), 0);
  const Fd reading(ends[0]);
  const std::string packed = gzipped(kEdn);
  ASSERT_EQ(write(Fd(ends[1]).get(), packed.data(), packed.size()), static_cast<ssize_t>(packed.size()));
  EXPECT_EQ(load_any(fmt::format("/proc/self/fd/{}", reading.get())).value().history.operations.size(), 1);
}

// Each loads a file in a child process whose address space is limited, as by `ulimit -v`.
class LoadAnyDeathTest : public LoadAny {
 protected:
  void SetUp() override {
    std::size_t pages = 0;
    std::ifstream("/proc/self/statm") >> pages;
    if (pages * static_cast<std::size_t>(getpagesize()) > kCap / 2) {
      GTEST_SKIP() << "a sanitizer, or the threads of earlier tests, have reserved too much address space";
    }
  }

  // Exits with 2 for an error of the input, as the program does.
  [[noreturn]] static void load_under_cap(const std::filesystem::path& path) {
    const rlimit cap{kCap, kCap};
    if (setrlimit(RLIMIT_AS, &cap) != 0) std::_Exit(3);
    const auto loaded = load_any(path);
    if (loaded) std::_Exit(0);
    std::cerr << loaded.error().message();
    std::_Exit(loaded.error().kind() == ErrorKind::kInput ? 2 : 3);
  }

  // Packed pieces of at least 1 MiB each.
  std::filesystem::path packed_history(int pieces) {
    std::string text;
    for (int i = 0; text.size() < (1U << 20U); ++i) {
      text +=
          fmt::format("{{:type :invoke, :f :write, :value {0}}}\n{{:type :ok, :f :write, :value {0}}}{1:200}\n", i, "");
    }
    const std::string piece = gzipped(text);
    std::ofstream file(folder_ / "history.edn.gz", std::ios::binary);
    for (int i = 0; i < pieces; ++i) file << piece;
    return folder_ / "history.edn.gz";
  }

  static constexpr std::size_t kCap = std::size_t{128} << 20;
};

TEST_F(LoadAnyDeathTest, AGzipFileIsReadUpToAQuarterOfTheMemory) {
  EXPECT_EXIT(load_under_cap(packed_history(24)), testing::ExitedWithCode(0), "");
  EXPECT_EXIT(load_under_cap(packed_history(200)), testing::ExitedWithCode(2),
              "history.edn.gz: it unpacks to more than the limit of 32 MiB. This process may use 128 MiB.*split");
}

TEST_F(LoadAnyDeathTest, AHugeOrEndlessFileIsRefused) {
  write_bytes(folder_ / "huge", kEdn);
  std::filesystem::resize_file(folder_ / "huge", std::uintmax_t{3} << 30);
  EXPECT_EXIT(load_under_cap(folder_ / "huge"), testing::ExitedWithCode(2), "larger than the limit of 32 MiB");
  EXPECT_EXIT(load_under_cap("/dev/zero"), testing::ExitedWithCode(2), "This process may use 128 MiB");
}

TEST_F(LoadAnyDeathTest, ASmallFileThatTakesTooMuchMemoryIsRefused) {
  {
    std::ofstream dense(folder_ / "dense.edn");
    dense << "{:type :invoke, :f :read}\n{:type :ok, :f :read, :value [";
    for (int i = 0; i < 1'900'000; ++i) dense << "1 1 1 1 1 1 1 1 ";
    dense << "]}\n";
  }
  EXPECT_EXIT(load_under_cap(folder_ / "dense.edn"), testing::ExitedWithCode(2), "dense.edn: out of memory");
}

TEST_F(LoadAnyDeathTest, ABinaryFileWithTooManyOperationsIsRefused) {
  {
    History history;
    history.operations.resize(kCap / sizeof(Operation));
    ASSERT_TRUE(save_history(history, folder_ / "history.bin"));
  }
  EXPECT_EXIT(load_under_cap(folder_ / "history.bin"), testing::ExitedWithCode(2), "This process may use 128 MiB");
}

TEST_F(LoadAnyDeathTest, ABinaryFileWithEverLongerListsIsRefusedWithItsLimit) {
  History history;
  history.payload.resize(5000, 1);
  for (std::uint32_t length = 1; length <= 5000; ++length) history.operations.emplace_back().payload_size = length;
  ASSERT_TRUE(save_history(history, folder_ / "history.bin"));
  EXPECT_EXIT(load_under_cap(folder_ / "history.bin"), testing::ExitedWithCode(2), "more than the limit of 64 MiB");
}

}  // namespace
}  // namespace chamber
