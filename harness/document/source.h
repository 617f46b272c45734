// Where a value was written, so that any later stage can point at it: "x.yaml:6:12", "--set load[0].rate" or "default".
#pragma once

#include <compare>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

namespace chamber::document {

class Source {
 public:
  enum class Kind : std::uint8_t {
    kFile,
    kSetting,          // "--set duration"
    kOption,           // "--max-outage"
    kSeed,             // "drawn from seed 7"
    kTuning,           // "tuning: upstream"
    kCurrentVersions,  // "versions: current"
    kOther,
    kDefault,
  };

  // Nobody wrote it: the value is a default.
  Source() = default;
  // `line` and `column` count from 1; a column is one Unicode code point.
  static Source at(std::shared_ptr<const std::string> file, int line, int column);
  // An override from the command line; `path` is what stands left of its "=".
  static Source setting(std::string_view path) { return of(Kind::kSetting, std::string(path)); }
  // `rest` follows the words that all sources of that kind begin with. Not for kFile and kDefault.
  static Source of(Kind kind, std::string rest = {});
  // Anything else in its own words: "drawn for this run".
  static Source said(std::string text) { return of(Kind::kOther, std::move(text)); }
  // A stored plan has only text(). A place in a file becomes kOther.
  static Source stored(const std::string& text);

  // For a value that was computed from this one. A file or a default is then no longer its source.
  [[nodiscard]] Source followed_by(std::string_view remark) const;

  [[nodiscard]] bool is(Kind kind) const { return kind_ == kind; }
  [[nodiscard]] bool is_default() const { return is(Kind::kDefault); }
  [[nodiscard]] bool is_setting() const { return is(Kind::kSetting); }
  // What of() was given.
  [[nodiscard]] std::string rest() const;
  [[nodiscard]] std::string text() const;
  // The file that it stands in; "" where it stands in none.
  [[nodiscard]] std::string file() const { return kind_ == Kind::kFile ? *name_ : std::string(); }
  // 0 where it stands in no file.
  [[nodiscard]] int line() const { return line_; }
  [[nodiscard]] int column() const { return column_; }

  // Files in the order of their names, then positions; overrides and the rest behind all files.
  [[nodiscard]] std::strong_ordering operator<=>(const Source& other) const;
  [[nodiscard]] bool operator==(const Source& other) const { return (*this <=> other) == 0; }

 private:
  Kind kind_ = Kind::kDefault;
  std::shared_ptr<const std::string> name_;  // the file, or the words; null for a default
  int line_ = 0;
  int column_ = 0;
};

// A value with the place it came from. `*located` is the value.
template <typename T>
struct Located {
  T value{};
  Source source{};

  [[nodiscard]] const T& operator*() const { return value; }
  [[nodiscard]] const T* operator->() const { return &value; }
};

}  // namespace chamber::document
