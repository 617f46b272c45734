// A scenario's own commands, run by the real program in local cells.
#include <fmt/format.h>

#include <csignal>

#include "harness/cli/services/test_switch_service.h"

namespace chamber::test {
namespace {

using testing::HasSubstr;
using testing::Not;

constexpr const char* kWebIsServed = "{errors: web.up, never: timeout}";

class StepsTest : public SwitchServiceTest {
 protected:
  void add_steps(const std::string& setup, const std::string& faults, const std::string& checks = kWebIsServed) {
    add_web("");
    add_scenario("web", fmt::format("stack: {{web: 1}}\nload: [{{workload: web.up, rate: 10/s}}]\nsettle: 0s\n"
                                    "duration: 2s\nsetup: [{}]\nfaults: [{}]\nchecks: [{}]\n",
                                    setup, faults, checks));
  }
  Ended run_steps(const std::string& setup, const std::string& faults, const std::string& checks = kWebIsServed) {
    add_steps(setup, faults, checks);
    return run("web");
  }
  Ended run_on(const std::string& stack, const std::string& workload, const std::string& rest) {
    add_scenario(
        "real", fmt::format("stack: {}\nload: [{{workload: {}, rate: 10/s, timeout: 2s}}]\n{}", stack, workload, rest));
    return run("real");
  }
  [[nodiscard]] std::string steps_log() const { return text_of(last_run() / "logs/platform-client-0.steps.log"); }
};

TEST_F(StepsTest, SetupStepsAndChecksShareADirectoryAndAreInTheReport) {
  add_file("runbooks/note.sh",
           "#!/bin/sh\necho \"$1 $TARGET_NODES\" >> \"$STEP_DIR/notes\"\necho '<b>noted' > /dev/stderr\n");
  const Ended ended = run_steps(
      "{run: runbooks/note.sh first}, {run: [runbooks/note.sh, '$HOME;']}",
      "{at: 200ms, do: run, as: Note a, command: runbooks/note.sh a, target: web.all}, "
      "{at: 200ms, when: {end_of: Note a}, within: 1s, do: run, on: web-0, command: runbooks/note.sh $(hostname)}",
      R"({command: 'xargs < $STEP_DIR/notes', prints: 'first $HOME; a web-0 web-0', when: end, name: order}, )"
      R"({command: 'wc -l < $STEP_DIR/notes', at_most: 4, name: lines}, {command: 'curl -sf $WEB_URL/up'})");
  EXPECT_EQ(ended.code, 0) << ended.out << ended.err;
  EXPECT_EQ(judgement_of("steps succeeded"), "pass");
  EXPECT_EQ(judgement_of("command order"), "pass");
  EXPECT_THAT(ended.out, HasSubstr("ran the step \"Note a\""));
  const std::string page = text_of(last_run() / "report.html");
  EXPECT_THAT(page, HasSubstr("<pre>&lt;b&gt;noted</pre>"));
  EXPECT_THAT(page, HasSubstr("<h3>command lines</h3><div><div data-numbers"));
}

TEST_F(StepsTest, ASetupCommandThatFailsIsAnErrorWithItsOutput) {
  const Ended ended = run_steps("{run: 'echo no such role; false; echo went on'}", "");
  EXPECT_EQ(ended.code, 2);
  EXPECT_THAT(ended.err, HasSubstr("web.yaml:7:15: the setup command exited with code 1"));
  EXPECT_THAT(ended.err, HasSubstr("printed:\nno such role\n"));
  EXPECT_FALSE(fs::exists(last_run() / "verdict.json"));
}

TEST_F(StepsTest, AFailedStepFailsTheRunAndIsUndoneAndNeverRunAgain) {
  const Ended ended =
      run_steps("", "{at: 200ms, do: run, as: a, command: 'echo locked; exit 3', undo: echo undone >&2, for: 1s}");
  EXPECT_EQ(ended.code, 1) << ended.out << ended.err;
  EXPECT_THAT(ended.out, HasSubstr("FAIL: The step \"a\""));
  EXPECT_THAT(ended.out, HasSubstr("exit code 3.\n  Its output    locked\n"));
  const std::string log = steps_log();
  EXPECT_THAT(log, HasSubstr("\nundone\n"));
  EXPECT_EQ(chamber({"check", last_run()}).code, 1);
  EXPECT_EQ(chamber({"report", last_run()}).code, 0);
  EXPECT_EQ(steps_log(), log);
}

TEST_F(StepsTest, StandardOutputIsStoredOnlyOnRequestOrAfterAFailure) {
  // No command has these words, because the plan stores commands.
  add_file("say", "#!/bin/sh\necho \"output-of-$1\"\necho \"error-of-$1\" >&2\n");
  const Ended ended = run_steps(
      "{run: ./say setup}, {run: './say retried; echo >> $STEP_DIR/n; test $(wc -l < $STEP_DIR/n) = 2', retry_for: "
      "20s}",
      "{at: 0s, do: run, command: './say step; touch $STEP_DIR/on', proof: './say proof; test -e $STEP_DIR/on', "
      "undo: './say undo; rm $STEP_DIR/on', for: 200ms}, {at: 0s, do: run, command: ./say recorded, record: true}, "
      "{at: 1s, do: run, command: './say failed; exit 1'}",
      "{command: './say check; exit 2', when: end}");
  EXPECT_EQ(ended.code, 1) << ended.out << ended.err;
  EXPECT_THAT(ended.err, HasSubstr("| output-of-step"));
  EXPECT_THAT(ended.out, HasSubstr("exit code 2 (error-of-check); it printed \"output-of-check\""));
  std::string stored;
  for (const auto& file : fs::recursive_directory_iterator(last_run()))
    stored += file.is_regular_file() ? text_of(file) : "";
  for (const std::string name : {"setup", "retried", "step", "proof", "undo"}) {
    EXPECT_FALSE(stored.contains("output-of-" + name)) << name;
    EXPECT_THAT(steps_log(), HasSubstr("error-of-" + name));
  }
  for (const char* const kept : {"output-of-recorded", "output-of-failed"}) {
    EXPECT_THAT(steps_log(), HasSubstr(kept));
    EXPECT_TRUE(text_of(last_run() / "report.html").contains(kept)) << kept;
  }
}

TEST_F(StepsTest, AServersLogIsMaskedAtOnceAndItsSecretIsStillALeak) {
  add_web("");
  add_service("web",
              "run: [sh, -c, 'echo started with $API_TOKEN; exec ./server.py']\nport: 8000\n"
              "environment: {API_TOKEN: made-up-token-of-web}\nworkloads: {up: {operations: {up: {get: /up}}}}\n");
  add_web_scenario("1s", "", kWebIsServed);
  const Process running = start({"run", "web", "--set", "duration=10m", "--out", root_ / "runs/killed"});
  wait_for_words(running, "The load of web runs for ");
  const Traces traces = Traces::of(root_);
  ASSERT_TRUE(running.signal(SIGKILL));
  expect_nothing_left(traces);
  EXPECT_THAT(text_of(root_ / "runs/killed/logs/web-0.server.log"), HasSubstr("started with ********************\n"));
  EXPECT_EQ(run("web").code, 1);
  EXPECT_EQ(judgement_of("no_secret_leaked"), "fail");
  EXPECT_THAT(text_of(last_run() / "verdict.json"), HasSubstr("theirs.web in logs/web-0.server.log"));
}

TEST_F(StepsTest, AMissingFirstProgramIsAnErrorBeforeTheRun) {
  for (const char* const command : {"no-such-program", "'! no-such-program'"}) {
    const Ended ended = run_steps("", fmt::format("{{at: 200ms, do: run, command: {}}}", command));
    EXPECT_EQ(ended.code, 2) << ended.out << ended.err;
    EXPECT_THAT(ended.err, HasSubstr("web.yaml:8:40: "));
    EXPECT_FALSE(fs::exists(last_run() / "verdict.json"));
  }
}

TEST_F(StepsTest, AProgramThatIsMissingLaterFailsItsCommandAndKeepsTheVerdict) {
  add_file("plain.sh", "true\n");
  const Ended ended = run_steps("{run: shopt -s nullglob}", "{at: 200ms, do: run, command: 'true; ./plain.sh'}",
                                "{command: 'true | no-such-program | wc -l', at_most: 0, when: end, name: late}");
  EXPECT_EQ(ended.code, 1) << ended.out << ended.err;
  EXPECT_EQ(judgement_of("steps succeeded"), "fail");
  EXPECT_EQ(judgement_of("command late"), "fail");
  EXPECT_THAT(text_of(last_run() / "verdict.json"), HasSubstr("no-such-program: command not found"));
}

TEST_F(StepsTest, FailedSqlFailsEveryKindOfCommand) {
  const Ended ended = run_on("{postgres: 1}", "postgres.append", R"(duration: 2s
checks:
  - {name: text, command: psql -X <<< 'select 1/0;', when: end}
  - {name: script, command: "#!/bin/bash\npsql <<< 'select 1/0;'", when: end, on: postgres.primary}
  - {name: good, command: "#!/bin/bash\npsql <<< 'select 1;'", when: end, on: postgres.primary}
  - {name: allowed, command: psql -v ON_ERROR_STOP=0 <<< 'select 1/0;', when: end}
  - {name: cut, command: "psql -Atc 'select generate_series(1, 200000)' | sed -n 1p", prints: 1, when: end}
)");
  for (const std::string name : {"text", "script"}) EXPECT_EQ(judgement_of("command " + name), "fail") << ended.out;
  for (const std::string name : {"good", "allowed", "cut"})
    EXPECT_EQ(judgement_of("command " + name), "pass") << ended.out;
}

TEST_F(StepsTest, ATimeoutEndsEveryProcessOfItsStepAndNoOther) {
  const Ended ended =
      run_steps("{run: '(sleep 1; echo late; sleep 601) & echo $! > $STEP_DIR/kept'}",
                "{at: 200ms, do: run, command: 'setsid sleep 600 & echo $! > $STEP_DIR/gone; sleep 600', timeout: 1s}",
                "{command: 'cd $STEP_DIR; kill -0 $(cat kept); ! kill -0 $(cat gone)', when: end, name: processes}");
  EXPECT_EQ(ended.code, 1) << ended.out << ended.err;
  EXPECT_THAT(ended.out, HasSubstr("timed out"));
  EXPECT_EQ(judgement_of("command processes"), "pass");
}

TEST_F(StepsTest, NothingOfAStepIsLeftAfterSigkill) {
  add_steps("{run: 'setsid sleep 600 &'}, {run: sleep 600}", "");
  const Process running = start({"run", "web"});
  wait_for_words(running, "setsid sleep 600 &: exit code 0");
  const Traces traces = Traces::of(root_);
  ASSERT_TRUE(running.signal(SIGKILL));
  expect_nothing_left(traces);
}

TEST_F(StepsTest, RetriesProofsAndTheBrokenVariantWork) {
  add_steps("{run: 'echo >> $STEP_DIR/n; test $(wc -l < $STEP_DIR/n) = 3', retry_for: 20s}",
            "{at: 200ms, do: run, on: web-0, command: touch /node/data/x, proof: test -e /node/data/x, "
            "undo: rm /node/data/x, for: 500ms}",
            "{command: 'test ! -e /node/data/x', on: web.all, when: end, name: tidy}");
  EXPECT_EQ(run("web").code, 0);
  EXPECT_THAT(text_of(last_run() / "run.json"), Not(HasSubstr("by_exit_code")));
  const Ended unproven = run("web", {"--set", "faults[0].proof=true"});
  EXPECT_EQ(unproven.code, 4) << unproven.out;
  add_scenario("forgetful",
               "extends: ours/web\nfails_when: {about: It stays., checks: [command tidy], set: ['faults[0].undo=true', "
               "'faults[0].timeout=1s']}\n");
  const Ended noticed = run("forgetful", {"--broken"});
  EXPECT_EQ(judgement_of("command tidy"), "fail") << noticed.out << noticed.err;
}

TEST_F(StepsTest, CommandsAreUnprivilegedAndGetNothingOfTheUsersEnvironment) {
  environment_["KUBECONFIG"] = environment_["MY_TOKEN"] = "of-the-user";
  const Ended ended = run_steps(
      "{run: env, record: true}, {run: 'if touch written; then exit 1; fi; test -d .chamber'}, "
      "{run: 'if touch written; then exit 1; fi', on: web-0}, "
      "{run: 'grep -q \"CapEff:.0*$\" /proc/self/status; test $(id -u) != 0'}, "
      "{run: 'head -c 50000000 <(yes)', record: true}",
      "");
  EXPECT_EQ(ended.code, 0) << ended.out << ended.err;
  EXPECT_THAT(steps_log(), HasSubstr("STEP_DIR="));
  EXPECT_THAT(steps_log(), Not(HasSubstr("of-the-user")));
  EXPECT_LT(steps_log().size(), 2U << 20U);
  EXPECT_LT(fs::file_size(last_run() / "history.bin"), 1U << 20U);
  const std::string listing = "This scenario runs these commands:\n  setup[0]: env\n";
  EXPECT_THAT(chamber({"describe", "web"}).out, testing::StartsWith(listing));
  EXPECT_THAT(chamber({"replay", last_run()}).err, testing::StartsWith(listing));
}

TEST_F(StepsTest, CommandsCannotReadTheUsersKubeconfig) {
  for (const char* const file : {"home/.kube/config", "staging.yaml", "notes.txt"}) add_file(file, "a token\n");
  environment_["HOME"] = repository_ / "home";
  environment_["KUBECONFIG"] = "/no/such/file:" + (repository_ / "staging.yaml").string();
  const Ended ended = run_steps("", "", "{command: grep -rlx 'a token' ., prints: ./notes.txt, when: end}");
  EXPECT_EQ(ended.code, 0) << ended.out << ended.err;
}

TEST_F(StepsTest, ANetworkFaultReachesTheOperatorOnlyWhereItNamesIt) {
  for (const char* const to : {"", ", to: clients", ", to: operator"}) {
    add_steps("", fmt::format("{{at: 0s, do: partition, target: web-0, for: 3s{}}}, "
                              "{{at: 1s, do: run, command: 'curl -sf -m 1 $WEB_URL/up'}}",
                              to));
    const Ended ended = run("web", {"--set", "stack.web=2", "--set", "duration=4s", "--set",
                                    "faults[1].command=curl -sf -m 1 http://web-0:8000/up"});
    EXPECT_EQ(judgement_of("steps succeeded"), std::string_view(to).ends_with("operator") ? "fail" : "pass")
        << ended.err;
  }
}

TEST_F(StepsTest, ExecReachesTheOperatorsNodeOfARunningCell) {
  add_steps("{run: 'test ! -e $STEP_DIR/a; touch $STEP_DIR/a'}", "");
  const Ended up = chamber({"up", "web"});
  ASSERT_EQ(up.code, 0) << up.err;
  const std::string cell = up.out.substr(0, up.out.find('\n'));
  EXPECT_EQ(chamber({"exec", "operator", "sh", "-c", "echo $WEB_URL"}).out, "http://web:8000\n");
  EXPECT_EQ(chamber({"exec", "web-0", "sh", "-c", "systemctl is-active web; test -d $STEP_DIR"}).code, 0);
  for (int i = 0; i < 2; ++i) EXPECT_EQ(run("web", {"--in", cell}).code, 0);
}

TEST_F(StepsTest, VaultsSecretsAreMaskedAndItsNewSharesAreGiven) {
  const Ended ended = run_on("{vault: 3}", "vault.register", R"(duration: 12s
setup:
  - run: vault secrets enable -path=ours kv; cp "$VAULT_SHARES_FILE" "$STEP_DIR/old"
faults:
  - {at: 0s, do: run, record: true, command: 'echo $VAULT_TOKEN; cat $VAULT_SHARES_FILE >&2; sh -c "sleep 3; :" $VAULT_TOKEN'}
  - {at: 4s, do: vault.rekey}
checks:
  - {command: '! cmp -s $VAULT_SHARES_FILE $STEP_DIR/old', when: end, name: shares}
)");
  EXPECT_EQ(judgement_of("no_secret_leaked"), "pass") << ended.out << ended.err;
  EXPECT_EQ(judgement_of("command shares"), "pass");
  EXPECT_THAT(steps_log(), HasSubstr("‹vault.root_token›\n‹vault.share›"));
}

TEST_F(StepsTest, ASecretInAnotherEnvironmentIsStillALeak) {
  const Ended ended = run_on("{vault: 1}", "vault.register", R"(duration: 4s
faults: [{at: 0s, do: run, command: 'env -i T=$VAULT_TOKEN sleep 3'}]
checks: [{command: vault status}]
)");
  EXPECT_EQ(judgement_of("no_secret_leaked"), "fail") << ended.out << ended.err;
}

TEST_F(StepsTest, ARemovedNodeIsNotExpectedBack) {
  const Ended ended = run_on("{vault: 4}", "vault.register", R"(duration: 12s
faults:
  - {at: 1s, do: kill, target: vault.standby.one, for: 5s, as: dead}
  - {at: 2s, do: run, command: vault operator raft remove-peer $TARGET_NODES, target: vault.hit_by.dead, removes: true}
checks: [{command: 'vault operator raft list-peers | grep -c vault-', prints: 3, when: end, name: peers}]
)");
  EXPECT_EQ(judgement_of("command peers"), "pass") << ended.out << ended.err;
  EXPECT_EQ(judgement_of("nodes recovered"), "pass");
}

TEST_F(StepsTest, AStepThatTakesAwayOurLoginIsNamed) {
  const Ended ended = run_on("{postgres: 1}", "postgres.append", R"(duration: 4s
faults: [{at: 1s, do: run, as: rotate, command: psql -c "alter role postgres password 'other'"}]
checks: [{command: psql -c 'select 1', when: end, name: query}]
)");
  EXPECT_EQ(ended.code, 4) << ended.out << ended.err;
  EXPECT_EQ(judgement_of("command query"), "inconclusive");
  EXPECT_THAT(ended.out, HasSubstr("the step \"rotate\" took away chamber's own login to postgres"));
}

TEST_F(StepsTest, EveryServerHasItsLoginAndPrograms) {
  const Ended ended = run_on("{vault: 1, postgres: {nodes: 1, backups: true}, identity: 1, objectstore: 1}",
                             "postgres.append", R"(duration: 2s
setup:
  - run: vault policy list
  - run: test $(psql -Atc 'select rolsuper from pg_roles where rolname = current_user') = t
  - run: patronictl list | grep Leader
  - {run: pgbackrest info | grep cell, on: postgres.primary}
  - run: 'curl -sSf -H "Authorization: Bearer $IDENTITY_PAT" $IDENTITY_URL/oidc/v1/userinfo'
  - run: >-
      curl -sSf --aws-sigv4 aws:amz:$AWS_REGION:s3 -u $AWS_ACCESS_KEY_ID:$AWS_SECRET_ACCESS_KEY
      -H "x-amz-content-sha256: UNSIGNED-PAYLOAD" -X PUT $AWS_ENDPOINT_URL/ours
checks: [{command: env, name: variables}]
)");
  EXPECT_EQ(judgement_of("command variables"), "pass") << ended.out << ended.err;
  EXPECT_EQ(judgement_of("no_secret_leaked"), "pass");
}

}  // namespace
}  // namespace chamber::test
