// By libpqxx: nobody measures what is kept.
#include <fmt/format.h>

#include <cctype>

#include "harness/base/libpqxx.h"
#include "harness/base/text.h"
#include "reports/results/address.h"
#include "reports/results/database.h"

namespace chamber::results {
namespace {

using PostgresRow = decltype(pqxx::result().front());  // libpqxx 8 changed its name

class PostgresCursor final : public Cursor {
 public:
  explicit PostgresCursor(const PostgresRow& row) : row_(row) {}

  int columns() const override { return static_cast<int>(row_.size()); }
  std::optional<std::string_view> text(int column) const override {
    return row_[column].is_null() ? std::nullopt : std::optional<std::string_view>(row_[column].c_str());
  }
  std::optional<double> number(int column) const override {
    return row_[column].is_null() ? std::nullopt : std::optional(std::stod(row_[column].c_str()));
  }

 private:
  const PostgresRow& row_;
};

class Postgres final : public Database {
 public:
  explicit Postgres(Address address) : address_(std::move(address)) {}

  Result<void> reconnect() override {
    const Result<void> connected = guarded([&]() -> Result<void> {
      connection_.reset();
      connection_ = std::make_unique<pqxx::connection>(address_.connection_string());
      pqxx::nontransaction session(*connection_);
      session.exec("SET statement_timeout = '60s'");
      return {};
    });
    if (connected) return {};
    return fail(connected.error().kind(), "{}", address_.safe_message(connected.error().message()));
  }

  Result<void> for_each(const std::string& statement, const std::vector<Value>& values, const Visit& visit) override {
    return guarded([&]() -> Result<void> {
      pqxx::nontransaction session(*connection_);
      for (const auto& found : session.exec(filled(session, statement, values))) visit(PostgresCursor(found));
      return {};
    });
  }

 private:
  Result<void> begin() override {
    CHAMBER_TRY(run("BEGIN", {}));
    return {};
  }

  // Users' text goes in as text only: each value is quoted by the server's own rules.
  static std::string filled(pqxx::nontransaction& session, const std::string& statement,
                            const std::vector<Value>& values) {
    std::string text;
    for (std::size_t i = 0; i < statement.size(); ++i) {
      if (statement[i] != '$') {
        text += statement[i];
        continue;
      }
      std::size_t number = 0;
      while (i + 1 < statement.size() && std::isdigit(static_cast<unsigned char>(statement[i + 1])) != 0) {
        number = number * 10 + static_cast<std::size_t>(statement[++i] - '0');
      }
      const Value& value = values.at(number - 1);
      text += value ? session.quote(*value) : "NULL";
    }
    return text;
  }

  template <typename Body>
  static Result<void> guarded(const Body& body) {
    try {
      return body();
    } catch (const pqxx::broken_connection& problem) {
      return fail(ErrorKind::kUnavailable, "{}", text::first_line(problem.what()));
    } catch (const pqxx::sql_error& problem) {
      // 57P01 to 57P03: it is being ended or started. 40: what two did at once can be done again.
      const bool again = problem.sqlstate().starts_with("57P") || problem.sqlstate().starts_with("40");
      return fail(again ? ErrorKind::kUnavailable : ErrorKind::kInput, "{}", text::first_line(problem.what()));
    } catch (const std::exception& problem) {
      return fail(ErrorKind::kUnavailable, "{}", text::first_line(problem.what()));
    }
  }

  Address address_;
  std::unique_ptr<pqxx::connection> connection_;
};

}  // namespace

Result<std::unique_ptr<Database>> open_postgres(const std::string& place) {
  auto database = std::make_unique<Postgres>(CHAMBER_TRY(Address::parse(place)));
  const Result<void> there = database->reconnect();
  if (!there) return fail(ErrorKind::kInput, "{}", there.error());
  return std::unique_ptr<Database>(std::move(database));
}

}  // namespace chamber::results
