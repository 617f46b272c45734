#include <sqlite3.h>
#include <unistd.h>

#include <cerrno>
#include <filesystem>

#include "reports/results/database.h"

namespace chamber::results {
namespace {

constexpr const char* kFile = "results.db";
constexpr int kOthersMs = 60'000;  // until other writers have ended

struct Close {
  void operator()(sqlite3* database) const { sqlite3_close(database); }
  void operator()(sqlite3_stmt* statement) const { sqlite3_finalize(statement); }
};

class FolderCursor final : public Cursor {
 public:
  explicit FolderCursor(sqlite3_stmt* statement) : statement_(statement) {}

  int columns() const override { return sqlite3_column_count(statement_); }
  std::optional<std::string_view> text(int column) const override {
    if (sqlite3_column_type(statement_, column) == SQLITE_NULL) return std::nullopt;
    const auto* const bytes = static_cast<const char*>(sqlite3_column_blob(statement_, column));
    return std::string_view(bytes, static_cast<std::size_t>(sqlite3_column_bytes(statement_, column)));
  }
  std::optional<double> number(int column) const override {
    if (sqlite3_column_type(statement_, column) == SQLITE_NULL) return std::nullopt;
    return sqlite3_column_double(statement_, column);
  }

 private:
  sqlite3_stmt* statement_;
};

class Folder final : public Database {
 public:
  explicit Folder(sqlite3* database) : database_(database) {}

  Result<void> for_each(const std::string& statement, const std::vector<Value>& values, const Visit& visit) override {
    sqlite3_stmt* made = nullptr;
    if (sqlite3_prepare_v2(database_.get(), statement.c_str(), -1, &made, nullptr) != SQLITE_OK) return wrong();
    const std::unique_ptr<sqlite3_stmt, Close> prepared(made);
    for (std::size_t i = 0; i < values.size(); ++i) {
      const int place = sqlite3_bind_parameter_index(made, ("$" + std::to_string(i + 1)).c_str());
      if (place == 0) continue;
      const Value& value = values[i];
      const int bound = value ? sqlite3_bind_text(made, place, value->data(), static_cast<int>(value->size()), nullptr)
                              : sqlite3_bind_null(made, place);
      if (bound != SQLITE_OK) return wrong();
    }
    const FolderCursor cursor(made);
    int step = SQLITE_ROW;
    while ((step = sqlite3_step(made)) == SQLITE_ROW) visit(cursor);
    if (step != SQLITE_DONE) return wrong();
    return {};
  }

 private:
  // Locked from the beginning: two that read first and write then would both wait for each other.
  Result<void> begin() override {
    CHAMBER_TRY(run("BEGIN IMMEDIATE", {}));
    return {};
  }
  Result<void> reconnect() override { return {}; }

  std::unexpected<Error> wrong() const { return fail(ErrorKind::kInput, "{}", sqlite3_errmsg(database_.get())); }

  std::unique_ptr<sqlite3, Close> database_;
};

// Of a store that cannot be written, or has no file yet. An older schema can be migrated in the copy.
Result<std::unique_ptr<Database>> temporary_copy_of(const std::string& file) {
  sqlite3* copy = nullptr;
  int code = sqlite3_open("", &copy);
  auto database = std::make_unique<Folder>(copy);
  if (code == SQLITE_OK && access(file.c_str(), F_OK) == 0) {
    std::string uri = "file:";
    for (const unsigned char byte : file) uri += fmt::format("%{:02x}", byte);
    // Without a write-ahead log nobody has the file open, and SQLite would have to create one to take its locks.
    if (access((file + "-wal").c_str(), F_OK) != 0) uri += "?immutable=1";
    sqlite3* opened = nullptr;
    code = sqlite3_open_v2(uri.c_str(), &opened, SQLITE_OPEN_READONLY | SQLITE_OPEN_URI, nullptr);
    const std::unique_ptr<sqlite3, Close> source(opened);
    if (code != SQLITE_OK) return fail(ErrorKind::kInput, "{}", sqlite3_errstr(code));
    sqlite3_busy_timeout(opened, kOthersMs);
    sqlite3_backup* const backup = sqlite3_backup_init(copy, "main", opened, "main");
    code = backup == nullptr ? sqlite3_errcode(copy) : sqlite3_backup_step(backup, -1);
    sqlite3_backup_finish(backup);  // it has no error that the step did not return
  }
  if (code != SQLITE_OK && code != SQLITE_DONE) return fail(ErrorKind::kInput, "{}", sqlite3_errstr(code));
  return std::unique_ptr<Database>(std::move(database));
}

}  // namespace

Result<std::unique_ptr<Database>> open_folder(const std::string& folder, OpenFor use) {
  const std::string file = (std::filesystem::path(folder) / kFile).string();
  if (use == OpenFor::kReading) {
    if (euidaccess((folder + "/.").c_str(), F_OK) != 0)
      return fail(ErrorKind::kInput, "{}; name an existing store, or begin one with `chamber results add`",
                  errno_text(errno));
    if (euidaccess(folder.c_str(), W_OK) != 0 || euidaccess(file.c_str(), W_OK) != 0) return temporary_copy_of(file);
  }
  std::error_code problem;
  std::filesystem::create_directories(folder, problem);
  if (problem) return fail(ErrorKind::kInput, "{}", problem.message());
  sqlite3* opened = nullptr;
  const int code =
      sqlite3_open_v2(file.c_str(), &opened, SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE | SQLITE_OPEN_NOMUTEX, nullptr);
  auto database = std::make_unique<Folder>(opened);
  if (code != SQLITE_OK) return fail(ErrorKind::kInput, "{}", sqlite3_errstr(code));
  sqlite3_busy_timeout(opened, kOthersMs);
  // Readers and a writer side by side; what was acknowledged survives the machine's end.
  for (const char* const setting : {"PRAGMA journal_mode = WAL", "PRAGMA synchronous = FULL"}) {
    CHAMBER_TRY(database->run(setting, {}));
  }
  return std::unique_ptr<Database>(std::move(database));
}

}  // namespace chamber::results
