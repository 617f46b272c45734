// A history put together from a text that has an operation's beginning and its end in different places. What the
// formats have in common: calls under way by process, names and texts by number, and mistakes with their place.
#pragma once

#include <fmt/format.h>

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "harness/base/result.h"
#include "harness/history/text/forms.h"
#include "harness/history/text/imported.h"

namespace chamber {

class ImportBuilder {
 public:
  // What may stand as a key or a value: numbers and texts, or anything, which then counts as its text.
  enum class Values : std::uint8_t { kPlain, kAny };

  // The text must outlive it.
  ImportBuilder(std::string_view text, std::string_view file, Values values)
      : text_(text), file_(file), values_(values) {}

  [[nodiscard]] History& history() { return history_; }

  // "file:line:column: …" of a byte of the text.
  template <typename... Args>
  std::unexpected<Error> wrong(std::size_t offset, fmt::format_string<Args...> format, Args&&... args) const {
    return fail(ErrorKind::kInput, "{}: {}", place(offset), fmt::format(format, std::forward<Args>(args)...));
  }
  [[nodiscard]] std::string place(std::size_t offset) const;
  [[nodiscard]] std::size_t line(std::size_t offset) const;

  struct Begun {
    std::uint32_t operation = 0;
    std::size_t offset = 0;
  };
  // A call that begins, under way until end(); the reference lives until the next one begins.
  [[nodiscard]] Result<Operation*> begin(std::uint32_t process, Function function, std::size_t offset);
  [[nodiscard]] bool is_under_way(std::uint32_t process) const { return under_way_.contains(process); }
  // What the process has under way. kInput when there is nothing; finding that error's line reads the whole text.
  [[nodiscard]] Result<Begun> under_way(std::uint32_t process, std::size_t offset) const;
  [[nodiscard]] Operation& operation(const Begun& begun) { return history_.operations[begun.operation]; }
  void end(std::uint32_t process) { under_way_.erase(process); }
  // To be called before the completion's value replaces that of the invocation.
  void completes(const Operation& operation);
  // Of a transaction that was ok, whose invocation said all: where it read nothing, nothing was there.
  void know_reads(const Operation& operation);

  // Of classes: errors, nodes, workloads.
  std::uint16_t name(const std::string& name);
  [[nodiscard]] Result<std::uint64_t> key(const forms::Value& value);
  [[nodiscard]] Result<std::optional<std::int64_t>> value(const forms::Value& value);
  // Replaces the payload by the values of a list.
  Result<void> put_list(Operation& operation, const forms::Value& list);
  // The same by [["r", key, value], ["append", key, value], …]; `ok`: that nothing was read is known.
  Result<void> put_transaction(Operation& operation, const forms::Value& list, bool ok);
  Result<void> put_payload(Operation& operation, std::span<const std::int64_t> words);

  // Whether the text could be read to its end.
  [[nodiscard]] Result<void> sound(const forms::Reader& reader) const {
    const auto& flaw = reader.flaw();
    return flaw ? Result<void>(wrong(flaw->offset, "{}", flaw->what)) : Result<void>();
  }
  // Of a text that ends here. kInput where an operation wrote what nobody can know.
  [[nodiscard]] Result<Imported> finish();

 private:
  std::uint64_t text_number(std::string text);
  Result<void> find_unknowable() const;

  std::string_view text_;
  std::string file_;
  Values values_;
  History history_;
  std::vector<std::size_t> offsets_;  // of the beginning of each operation
  std::unordered_map<std::uint32_t, Begun> under_way_;
  std::unordered_map<std::string, std::uint64_t> texts_;
  std::unordered_map<std::string, std::uint16_t> names_ = {{"", 0}};
  std::vector<std::int64_t> words_;  // of the payload that is being read
  bool late_values_ = false;         // what an operation wrote stood in its completion alone
};

}  // namespace chamber
