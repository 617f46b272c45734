#include "harness/net/http/http_date.h"

#include <gtest/gtest.h>

namespace chamber::http {
namespace {

TEST(HttpDate, IsReadAsTheStandardWritesIt) {
  EXPECT_EQ(read_date("Sun, 06 Nov 1994 08:49:37 GMT"), 784111777);
  for (const char* const wrong : {"", "Sunday, 06-Nov-94 08:49:37 GMT", "Sun, 06 Nov 1994 08:49:37 CET",
                                  "Sun, 06 Nov 1994 08:49:37 GMT+1", "784111777"}) {
    EXPECT_EQ(read_date(wrong), std::nullopt) << wrong;
  }
}

}  // namespace
}  // namespace chamber::http
