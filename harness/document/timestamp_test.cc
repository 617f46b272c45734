#include "harness/document/timestamp.h"

#include <gtest/gtest.h>

namespace chamber::document {
namespace {

TEST(Timestamps, EverySpellingOfATimeIsTheSameInUtc) {
  for (const char* text : {"2027-01-01", "2027-1-1", "2027-01-01 00:00", "2027-01-01T00:00:00Z",
                           "2026-12-31T19:00:00-05:00", "2027-01-01T05:30:00.000000001+0530"})
    EXPECT_EQ(in_utc(text), "2027-01-01T00:00:00.000Z") << text;
  EXPECT_EQ(in_utc("2027-01-01T00:00:00.5Z"), "2027-01-01T00:00:00.500Z");
}

TEST(Timestamps, AnythingElseIsRefused) {
  for (const char* text :
       {"", "yesterday", "01/02/2027", "1.2.2027", "2027-02-30", "2027-13-01", "2027-01-01T25:00", "2027-01-01Tx"})
    EXPECT_FALSE(parse_timestamp(text)) << text;
}

}  // namespace
}  // namespace chamber::document
