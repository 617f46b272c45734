#include "reports/results/schema.h"

#include "harness/result/run_setup.h"

namespace chamber::results {
namespace {

using Steps = std::vector<std::vector<std::string>>;

const Steps& steps() {
  static const Steps kSteps = {
      {"CREATE TABLE chamber_runs (id TEXT PRIMARY KEY, case_id TEXT NOT NULL, attempt INTEGER NOT NULL, "
       "scenario TEXT NOT NULL, environment TEXT NOT NULL, configuration TEXT NOT NULL, phase TEXT NOT NULL, "
       "substrate TEXT NOT NULL, started TEXT NOT NULL, status TEXT NOT NULL, why TEXT NOT NULL, "
       "release_name TEXT NOT NULL, versions TEXT NOT NULL, bring_up_s DOUBLE PRECISION NOT NULL, "
       "load_s DOUBLE PRECISION NOT NULL, command TEXT NOT NULL, folder TEXT NOT NULL)",
       "CREATE TABLE chamber_figures (run TEXT NOT NULL REFERENCES chamber_runs(id), name TEXT NOT NULL, "
       "value DOUBLE PRECISION NOT NULL, unit TEXT NOT NULL, budget DOUBLE PRECISION)",
       "CREATE INDEX chamber_figures_run ON chamber_figures (run)"},
      {"CREATE INDEX chamber_runs_scenario ON chamber_runs (scenario, started)",
       "CREATE INDEX chamber_runs_started ON chamber_runs (started)",
       "CREATE INDEX chamber_runs_release ON chamber_runs (release_name)"},
      // The latest verdict of each gate on each release. Releases stored before this step have none.
      {"CREATE TABLE chamber_gates (release_name TEXT NOT NULL, gate TEXT NOT NULL, passed INTEGER NOT NULL, "
       "judged TEXT NOT NULL, PRIMARY KEY (release_name, gate))"},
      {"ALTER TABLE chamber_runs ADD COLUMN variant TEXT NOT NULL DEFAULT ''"},
      {"ALTER TABLE chamber_runs ADD COLUMN machine TEXT NOT NULL DEFAULT ''"}};
  return kSteps;
}

constexpr int kVariantStep = 3;

// Only of single runs: the overrides of a matrix's case came from its environment.
Result<void> derive_stored_variants(Database& database) {
  const auto rows = CHAMBER_TRY(
      database.run("SELECT id, command FROM chamber_runs WHERE environment = '' AND command LIKE '%--set%'"));
  for (const Row& row : rows) {
    CHAMBER_TRY(database.run("UPDATE chamber_runs SET variant = $1 WHERE id = $2",
                             {setup_of_command(row.at(1).value_or("")).variant(), row.at(0)}));
  }
  return {};
}

}  // namespace

int schema_version() {
  return static_cast<int>(steps().size());
}

Result<void> migrate(Database& database, int until) {
  // Outside of the transaction, where two may do it at once: the second then finds it made.
  const auto made = database.run("CREATE TABLE IF NOT EXISTS chamber_schema (version INTEGER NOT NULL PRIMARY KEY)");
  const auto read = database.run("SELECT COALESCE(MAX(version), 0) FROM chamber_schema");
  if (!read) return std::unexpected(made ? read.error() : made.error());
  if (std::stoi(read->at(0).at(0).value()) == until) return {};
  return database.transaction([&]() -> Result<void> {
    // Whoever comes second waits for the first here: both write the same row.
    CHAMBER_TRY(database.run("INSERT INTO chamber_schema VALUES (0) ON CONFLICT (version) DO UPDATE SET version = 0"));
    const auto rows = CHAMBER_TRY(database.run("SELECT MAX(version) FROM chamber_schema"));
    const int version = std::stoi(rows.at(0).at(0).value());
    if (version > schema_version()) {
      return fail(ErrorKind::kInput,
                  "a newer chamber wrote this store (schema version {}, this one supports {}); upgrade chamber",
                  version, schema_version());
    }
    for (int step = version; step < until; ++step) {
      for (const std::string& statement : steps().at(static_cast<std::size_t>(step))) {
        CHAMBER_TRY(database.run(statement));
      }
      if (step == kVariantStep) CHAMBER_CHECK(derive_stored_variants(database));
      CHAMBER_TRY(database.run("INSERT INTO chamber_schema VALUES ($1)", {std::to_string(step + 1)}));
    }
    return {};
  });
}

}  // namespace chamber::results
