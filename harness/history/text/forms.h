// The values of a text in EDN (Clojure's, which Jepsen writes: https://github.com/edn-format/edn) or JSON, one after
// the other: behind each other, one a line or not, or all inside of one list. Nothing of the text is copied, and what
// is held grows with the largest value and not with the text. Tags (#jepsen.history.Op{…} is its map) and comments are
// read over.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace chamber::forms {

enum class Syntax : std::uint8_t { kEdn, kJson };

enum class Kind : std::uint8_t {
  kNothing,  // nil, null
  kNumber,   // whole, of 64 bits with a sign
  kOther,    // true, false, 1.5, a larger number, 1/3, a character
  kText,     // "text"
  kName,     // :keyword, symbol
  kList,     // [vector], (list), [array]
  kSet,      // #{set}
  kMap,      // {map}: keys and values by turns
};

// One value with all that is in it is a row of these, what holds others before those.
struct Token {
  std::uint32_t begin = 0;  // from the beginning of the outermost value …
  std::uint32_t size = 0;   // … in bytes
  std::uint32_t whole = 1;  // so many tokens are this value
  Kind kind = Kind::kNothing;
};

// A value as seen in its reader: valid until that reads the next.
class Value {
 public:
  Value() = default;
  Value(std::string_view text, std::size_t offset, const Token* token) : text_(text), offset_(offset), token_(token) {}

  [[nodiscard]] Kind kind() const { return token_ == nullptr ? Kind::kNothing : token_->kind; }
  [[nodiscard]] bool nothing() const { return kind() == Kind::kNothing; }
  [[nodiscard]] bool scalar() const { return kind() < Kind::kList; }
  // Where it begins in the whole text.
  [[nodiscard]] std::size_t offset() const { return offset_ + (token_ == nullptr ? 0 : token_->begin); }
  [[nodiscard]] std::string_view written() const {
    return token_ == nullptr ? std::string_view() : text_.substr(token_->begin, token_->size);
  }
  // Of kNumber.
  [[nodiscard]] std::int64_t number() const;
  // A text without its quotes and escapes, a keyword without its colon, anything else as written, but with one space
  // between what a list holds, and what a set or a map holds in order: equal values have equal texts.
  [[nodiscard]] std::string text() const;
  // Whether it is that text or name.
  [[nodiscard]] bool is(std::string_view name) const;

  class Iterator;
  // What a list, a set or a map holds; nothing of others.
  [[nodiscard]] Iterator begin() const;
  [[nodiscard]] Iterator end() const;
  [[nodiscard]] std::size_t size() const;
  // The item of a list; nothing where there is none.
  [[nodiscard]] Value at(std::size_t index) const;

 private:
  [[nodiscard]] Value inside(std::size_t tokens) const {
    return token_ == nullptr ? Value() : Value(text_, offset_, token_ + tokens);
  }

  std::string_view text_;  // of the outermost value
  std::size_t offset_ = 0;
  const Token* token_ = nullptr;
};

class Value::Iterator {
 public:
  explicit Iterator(Value value) : value_(value) {}
  Value operator*() const { return value_; }
  Iterator& operator++() {
    value_.token_ += value_.token_->whole;
    return *this;
  }
  bool operator!=(const Iterator& other) const { return value_.token_ != other.value_.token_; }

 private:
  Value value_;
};

inline Value::Iterator Value::begin() const {
  return Iterator(inside(1));
}
inline Value::Iterator Value::end() const {
  return Iterator(inside(token_ == nullptr ? 0 : token_->whole));
}

// A whole number, or its digits as a text: "3". JavaScript has no other way to write what 53 bits don't hold.
[[nodiscard]] std::optional<std::int64_t> number_or_digits(const Value& value);
// The same of 32 bits without a sign.
[[nodiscard]] std::optional<std::uint32_t> small_number(const Value& value);

// What is wrong with a text, and where.
struct Flaw {
  std::size_t offset = 0;
  std::string what;
};

class Reader {
 public:
  static constexpr std::size_t kMostDepth = 100;  // lists and maps inside each other

  // The text must outlive the reader and be UTF-8.
  Reader(std::string_view text, Syntax syntax) : text_(text), syntax_(syntax) {}

  // The next value; none at the end, and where flaw() says what is wrong.
  [[nodiscard]] std::optional<Value> next();
  [[nodiscard]] const std::optional<Flaw>& flaw() const { return flaw_; }

 private:
  struct Open {
    std::size_t token;
    char close;
    std::size_t items = 0;
  };

  bool wrong(std::size_t offset, std::string what);
  void skip_space();
  // Whether there is another value; steps into and out of the list that holds all.
  bool find_next();
  // Each: false when something is wrong.
  bool read_part();
  bool read_dispatch();
  bool read_text();
  bool read_word();
  bool separators();
  bool open(Kind kind, std::size_t from, char close);
  bool close();
  bool add(Kind kind, std::size_t from);
  void ended(std::size_t token);

  std::string_view text_;
  Syntax syntax_;
  std::size_t at_ = 0;
  std::size_t begin_ = 0;  // of the outermost value that is being read
  bool began_ = false;
  std::optional<std::size_t> all_;  // where the list that holds all begins, while it is open
  std::vector<Token> tokens_;
  std::vector<Open> open_;
  std::vector<std::size_t> left_out_;  // at these depths a #_ stands before what comes next
  std::optional<Flaw> flaw_;
};

}  // namespace chamber::forms
