#include "fixtures/registry/registry.h"
#include "harness/explore/plan/conflicts.h"
#include "harness/explore/plan/scenario_text.h"
#include "harness/explore/test_search.h"
#include "harness/history/test_files.h"
#include "scenarios/language/plan.h"

namespace chamber::explore {
namespace {

using std::chrono_literals::operator""s;
using testing::ElementsAre;
using testing::Key;

std::multiset<std::string> with_faults_in(const Records& records) {
  std::multiset<std::string> texts;
  for (const Record& record : records) {
    if (!record.trial.faults.empty()) texts.insert(record.trial.text());
  }
  return texts;
}

TEST(ExploreSpace, HasOnlyTheComponentAndWhatItNeeds) {
  EXPECT_THAT(space_of({"vault-leader-killed"}).members, ElementsAre(Key("vault")));
  EXPECT_THAT(space_of({"parts/chaos", "postgres"}).members,
              ElementsAre(Key("dcs"), Key("loadbalancer"), Key("postgres")));
}

TEST(ExploreSpace, EveryListedVariantAndFaultFitsSomeStack) {
  const std::map<std::string, SpaceRequest> requests{
      {"vault", {"vault-step-down-without-database", "", {"stack.vault.engine=openbao"}}},
      {"postgres", {"postgres-switchover", "", {"stack.postgres.patroni=4"}}},
      {"dcs", {"postgres-switchover", "dcs"}},
      {"objectstore", {"objectstore-node-lost"}}};
  for (const Definition& definition : built_in_definitions()) {
    const ComponentData data = read_component_data(definition.spec.name).value();
    if (data.faults.empty() && data.variants.empty()) continue;
    const Space space = space_of(requests.at(definition.spec.name));
    EXPECT_EQ(space.variants.size(), data.variants.size() + 1) << testing::PrintToString(space.left_out);
    for (const ListedFault& fault : data.faults) {
      EXPECT_TRUE(std::ranges::any_of(space.moves, [&](const auto& one) {
        return one.second.component == space.focus && one.second.kind == fault.kind &&
               one.second.parameters == fault.parameters;
      })) << fault.kind;
    }
  }
}

TEST(ExploreSpace, HasDiskFaultsOnlyForComponentsWithData) {
  std::set<std::string> with_disk;
  const Space space = space_of({"postgres-switchover"});
  for (const auto& [label, move] : space.moves) {
    if (move.kind == "fill_disk" || move.kind == "lose_power") with_disk.insert(move.component);
  }
  EXPECT_THAT(with_disk, ElementsAre("dcs", "postgres"));
}

TEST(ExploreSpace, KeepsCurrentVersions) {
  const Space space = space_of({"postgres-switchover", "", {"stack.versions=current"}});
  EXPECT_EQ(std::ranges::count(space.variants, "quorum", &Variant::name), 1);
}

TEST(ExploreSpace, LeavesOutVariantsThatThePinnedVersionLacks) {
  const Space space = space_of({"postgres-switchover"});
  EXPECT_EQ(std::ranges::count(space.variants, "quorum", &Variant::name), 0);
  EXPECT_EQ(std::ranges::count(space.variants, "priorities", &Variant::name), 0);
  EXPECT_EQ(std::ranges::count(space.variants, "strict", &Variant::name), 1);
  EXPECT_THAT(space.left_out, testing::Contains(testing::HasSubstr("needs Patroni 4.0 or later")));
}

TEST(ExploreSpace, VariesAUsersSettingsOnlyOnRequest) {
  SpaceRequest request{"postgres-switchover", "", {"stack.postgres.failsafe=false", "stack.postgres.ttl=12s"}};
  const Space kept = space_of(request);
  EXPECT_EQ(kept.variants.size(), 1U);
  EXPECT_TRUE(kept.resettable.empty());
  EXPECT_TRUE(kept.members.at("postgres").upstream.empty());
  request.vary = true;
  const Space varied = space_of(request);
  EXPECT_EQ(std::ranges::count(varied.variants, "strict", &Variant::name), 1);
  EXPECT_EQ(std::ranges::count(varied.variants, "failsafe", &Variant::name), 0);
  EXPECT_EQ(space_of({"shop"}).variants.size(), 1U);
}

TEST(ExplorePlanner, NeverSealsAStandbyThatUnsealsItself) {
  Space space = space_of({"vault-leader-killed"});
  std::erase_if(space.moves, [](const auto& one) { return one.second.kind != "vault.seal"; });
  std::set<std::string> sealed;
  for (const Record& record : searched(space, 3, always_passes)) {
    if (record.trial.variant != "transit-seal") continue;
    for (const Step& step : record.trial.faults) sealed.insert(space.move_of(step).target);
  }
  EXPECT_THAT(sealed, ElementsAre("vault.leader"));
}

TEST(ExploreScenario, KeepsItsTimesAndTheUsersText) {
  const Space space =
      space_of({"postgres-switchover",
                "",
                {"stack.postgres.patroni=4", R"(stack.postgres.parameters.application_name="a: {b}, #c")"}});
  EXPECT_THAT(space.members.at("postgres").lengths(), ElementsAre(10s, 24s, 60s));
  const Trial trial{.faults = {{"kill postgres.primary", 2s, 24s}}};
  const std::string text = scenario_text(space, trial, "x", "\"about\"\nstack: x").value();
  const language::Plan plan = language::make_plan({.file = "x.yaml", .text = text}, *space.reader).value();
  EXPECT_EQ(plan.faults.at(0).end(), 26s);
  EXPECT_THAT(plan.stack.find("postgres")->settings.get<std::string>("parameters").value(),
              testing::HasSubstr("a: {b}, #c"));
}

TEST(ExploreScenario, OutlastsATeamsStalenessLimit) {
  const TestFolder folder;
  write_bytes(folder / "ours.yaml", R"(stack: {application: 1}
load: [{workload: application.secret, rate: 10/s}]
checks: [{staleness: application.secret, at_most: 30s}]
)");
  const auto baseline = read_trial(space_of({(folder / "ours.yaml").string()}), {});
  ASSERT_TRUE(baseline) << baseline.error().message();
  EXPECT_GT(*baseline->scenario.duration, 30s);
}

TEST(ExploreScenario, CountsDowntimeOnlyWithAHealthyMajority) {
  const Space space = space_of({"vault-step-down-without-database"});
  const auto limit = [&](const char* move, std::size_t load) {
    return outage_limit(space, {.faults = {{move, 2s, 100s}}}, space.loads.at(load));
  };
  EXPECT_EQ(limit("kill vault.leader", 0), 12s);
  EXPECT_EQ(limit("kill vault.all", 0), 112s);
  EXPECT_EQ(limit("partition vault.leader to=loadbalancer.all", 0), 12s);
  EXPECT_GT(limit("partition vault.leader to=loadbalancer.all", 1), 100s);
}

TEST(ExploreConflicts, RefusesFaultsThatExcludeEachOther) {
  const Space space = space_of({"vault-step-down"});
  const auto fits = [&](const char* first, const char* second, Duration at) {
    return can_follow(space, std::array{Step{first, 2s, 10s}}, space.moves.at(second), at);
  };
  EXPECT_FALSE(fits("fill_disk vault.leader", "stall_disk vault.leader", 8s));
  EXPECT_TRUE(fits("fill_disk vault.leader", "stall_disk vault.leader", 13s));
  EXPECT_FALSE(fits("kill vault.all", "pause vault.leader", 8s));
  EXPECT_FALSE(fits("kill vault.leader", "pause vault.leader", 3s));
  EXPECT_TRUE(fits("kill vault.leader", "pause vault.leader", 8s));
  EXPECT_FALSE(fits("partition vault.leader to=clients", "kill vault.leader", 8s));
  EXPECT_FALSE(fits("kill vault.leader", "replace vault.standby.one", 60s));
  EXPECT_FALSE(space.moves.contains("replace vault.all") || space.moves.contains("wipe vault.leader"));
}

TEST(ExplorePlanner, IsSeededAndNeverRepeatsATrial) {
  const Space space = space_of({"vault-step-down"});
  const Records first = searched(space, 3, always_passes, {7});
  EXPECT_LE(first.back().ended, 180s);
  EXPECT_EQ(with_faults_in(first), with_faults_in(searched(space, 3, always_passes, {7})));
  EXPECT_NE(with_faults_in(first), with_faults_in(searched(space, 3, always_passes, {8})));
  const Records resumed = searched(space, 3, always_passes, {7}, first);
  std::set<std::string> ids;
  for (const Record& record : resumed) EXPECT_TRUE(ids.insert(record.trial.id()).second) << record.trial.text();
  EXPECT_GT(resumed.size(), first.size());
}

TEST(ExplorePlanner, ShardsShareNoTrialWhateverTheirSeeds) {
  const Space space = space_of({"vault-step-down"});
  const auto first = with_faults_in(searched(space, 4, always_passes, {1, 1, 2}));
  const auto second = with_faults_in(searched(space, 4, always_passes, {2, 2, 2}));
  EXPECT_GT(std::min(first.size(), second.size()), 10U);
  for (const std::string& trial : first) EXPECT_FALSE(second.contains(trial)) << trial;
}

TEST(ExplorePlanner, OneShardGetsAllEventsOfATrial) {
  const Space space = space_of({.like = "vault-step-down", .vary = false});
  Records ended(3);  // the baseline, and the two turns before that of the events
  ended[1].stage = ended[2].stage = Stage::kSingle;
  ended[1].trial.faults = {{"kill vault.leader", 2s, 10s}};
  ended[1].result.events = {{"vault.elected", 4s}};
  ended[2].trial.faults = {{"pause vault.leader", 2s, 10s}};
  int aiming = 0;
  for (int shard = 1; shard <= 3; ++shard)
    aiming += next_trial(space, {1, shard, 3}, ended, {}).value().stage == Stage::kEvent ? 1 : 0;
  EXPECT_EQ(aiming, 1);
}

TEST(ExplorePlanner, DropsAVariantThatFailsWithoutAFault) {
  const Space space = space_of({"vault-step-down"});
  const Records records =
      searched(space, 4, [](const Record& record) { return failure_if(record.trial.variant == "short-log"); });
  EXPECT_EQ(std::ranges::count(records, "short-log", [](const Record& one) { return one.trial.variant; }), 2);
  EXPECT_TRUE(findings_of(space, records).empty());
}

TEST(ExplorePlanner, AimsAtTheActivitiesThatItSaw) {
  const Records records = searched(space_of({"postgres-switchover"}), 8, [](const Record& record) {
    if (record.stage != Stage::kSingle) return TrialResult();
    return TrialResult{.events = {{"postgres.rewind_started", record.trial.faults_end() + 4s, 1s}}};
  });
  const auto aimed = std::ranges::find(records, Stage::kEvent, &Record::stage);
  ASSERT_NE(aimed, records.end());
  const Step& step = aimed->trial.faults.at(1);
  const Duration event = aimed->trial.faults[0].latest_end() + 4s;
  EXPECT_EQ(step.when, "postgres.rewind_started");
  EXPECT_TRUE(step.at < event && event < step.at + step.within && step.after < 1s) << aimed->trial.text();
}

TEST(ExplorePlanner, StopsDrawingAKnownDefectAfterTwoHits) {
  const Space space = space_of({"vault-step-down"});
  const Record hit{
      .stage = Stage::kSingle, .trial = {.faults = {{"kill vault.leader", 2s, 1s}}}, .result = {Ending::kExplained}};
  const Records records = searched(space, 6, always_passes, {}, {hit, hit});
  EXPECT_EQ(
      std::ranges::count_if(
          records, [&](const Record& one) { return is_part_of(hit.trial.combination(), one.trial.combination()); }),
      2);
}

// Two thirds of a search of 20 minutes.
TEST(ExplorePlanner, PairsTheMainFaultsOfAServiceAndItsDatabaseEarly) {
  const Space space = space_of({"shop"});
  const auto kind_of = [&](const Step& step) -> std::string {
    const Move& move = space.move_of(step);
    const bool stops = move.spec->effects.ends_processes;
    if (move.component == "shop" && (stops || move.kind == "pause")) return stops ? "stop" : "pause";
    if (move.component == "shop") return move.cuts_flow() && move.others.size() == 2 ? "cut" : "";
    return move.target == "postgres.primary" && (stops || move.spec->effects.silences) ? "database" : "";
  };
  for (const std::uint64_t seed : {1U, 2U, 3U}) {
    std::set<std::string> pairs;
    for (const Record& record : searched(space, 13, always_passes, {seed})) {
      const std::vector<Step>& steps = record.trial.faults;
      for (std::size_t i = 1; i < steps.size(); ++i) {
        const bool overlaps = steps[i].at < steps[i - 1].at + steps[i - 1].length;
        pairs.insert(kind_of(steps[i - 1]) + (overlaps ? " with " : " then ") + kind_of(steps[i]));
      }
    }
    EXPECT_THAT(pairs, testing::IsSupersetOf({"stop then stop", "stop then cut", "cut with stop", "cut then stop",
                                              "cut then cut", "stop then database", "stop with database",
                                              "database with stop", "database then stop", "database then database",
                                              "pause with database", "cut with database"}))
        << seed;
  }
}

}  // namespace
}  // namespace chamber::explore
