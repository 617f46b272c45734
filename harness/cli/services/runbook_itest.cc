// `steps`, `systemctl`, `ssh` and kept cells, with the real program in local cells.
#include <fmt/format.h>

#include <csignal>

#include "harness/cli/services/test_switch_service.h"

namespace chamber::test {
namespace {

using testing::HasSubstr;
using testing::Not;

class RunbookTest : public SwitchServiceTest {
 protected:
  void add_runbook(const std::string& steps, const std::string& more = "") {
    add_web("");
    add_scenario("web", fmt::format("stack: {{web: 2}}\nload: [{{workload: web.up, rate: 10/s}}]\nsettle: 0s\n"
                                    "checks: [{{outage: web.up, at_most: 30s}}]\n{}steps:\n{}",
                                    more, steps));
  }
  static std::string kept_cell_of(const Ended& ended) {
    const std::size_t start = ended.err.find("The cell ") + 9;
    return ended.err.substr(start, ended.err.find(' ', start) - start);
  }
};

TEST_F(RunbookTest, AScriptForMachinesRunsUnchanged) {
  add_file("restart.sh", R"sh(#!/bin/bash
set -eux
for host in app1 web-1; do
  ssh -o BatchMode=yes deploy@$host sudo -n -u root systemctl stop shop.service
  ssh $host systemctl is-active --quiet shop || [ $? = 3 ]
  if curl -fsm 1 http://$(ssh $host hostname):8000/up; then exit 1; fi
  ssh $host <<<'sudo systemctl start web'
  until ssh $host curl -fs localhost:8000/up; do sleep 0.1; done
done
[ "$(echo data | ssh app1 'cat; echo $0')" = $'data\nbash' ]
[ "$(printf 'a\nb\n' | while read -r line; do ssh app1 sleep 0.3; echo $line; done)" = a ]
echo data > /tmp/dump
ssh app1 'test ! -e /tmp/dump && touch in-its-home'
if [ -x /usr/bin/scp ]; then scp /tmp/dump app1:/tmp/; ssh app1 grep data /tmp/dump; fi
ssh app1 "sudo /bin/systemctl is-active web && sudo su - shop -c 'test -e in-its-home'"
code() { "$@" && echo 0 || echo $?; }
[ $(code ssh app1 exit 7) = 7 ]
[ $(code ssh app1 systemctl restart nothing) = 5 ]
ssh app1 'systemctl daemon-reload && systemctl is-enabled web && ! systemctl is-failed web && service web status'
pid=$(ssh app1 systemctl show -P MainPID web)
ssh app1 "grep -zx CHAMBER_UNIT=server /proc/$pid/environ"
[ "$(ssh app1 systemctl show -p ActiveState,SubState shop)" = $'ActiveState=active\nSubState=running' ]
[ $(ssh app1 systemctl show -p LoadState --value nothing) = not-found ]
date -d "$(ssh app1 systemctl show -P ActiveEnterTimestamp web)"
ssh app1 systemctl stop web
[ $(ssh app1 systemctl show -p MainPID web) = MainPID=0 ]
ssh app1 systemctl restart --no-block web
until ssh app1 curl -fs localhost:8000/up; do sleep 0.1; done
ssh app1 journalctl -u shop --since -5min | grep 'GET /up' >/dev/null
echo 'exit 6' >/tmp/script
[ $(code sudo su - postgres /tmp/script) = 6 ]
)sh");
  add_runbook("- {name: restart, run: ./restart.sh}\n- {name: slow, run: sleep 3; echo slept}\n- {run: echo last}\n",
              "hosts: {app1: web-0}\nunits: {shop: web, nothing: none}\n"
              "faults: [{when: {start_of: slow}, do: pause, target: web-0, for: 1s}]\n");
  const Ended ended = run("web");
  EXPECT_EQ(ended.code, 0) << ended.out << ended.err;
  EXPECT_THAT(ended.err, testing::ContainsRegex("slow: started.*pause web-0.*\\| slept.*\\| last"));
}

TEST_F(RunbookTest, ARefusalIsNotRunWhateverTheScriptDoesWithIt) {
  add_runbook("- {run: 'true'}\n");
  ASSERT_EQ(chamber({"up", "web"}).code, 0);
  const std::string cell = only_folder().filename();
  for (const auto& [command, refusal] :
       {std::pair("ssh localhost true", "is no node of this cell"), std::pair("ssh web-0 systemctl mask web", "'mask'"),
        std::pair("ssh web-0 systemctl is-active nginx", "has no unit nginx"), std::pair("sudo -l", "sudo: "),
        std::pair("env -i /bin/sh -c \"$(command -v journalctl) -k\"", "journalctl: ")}) {
    add_runbook(fmt::format("- run: |\n    if {} 2>/dev/null; then echo yes; fi\n", command));
    const Ended ended = run("web", {"--in", cell});
    EXPECT_EQ(ended.code, 3) << command;
    EXPECT_THAT(ended.err, testing::AllOf(HasSubstr("not run: "), HasSubstr(refusal))) << command;
  }
  add_runbook("- {run: 'true'}\n", "setup: [{run: ssh web-0 systemctl show -p CPUWeight web}]\n");
  const Ended in_setup = run("web", {"--in", cell});
  EXPECT_EQ(in_setup.code, 3);
  EXPECT_THAT(in_setup.err, HasSubstr("does not know the property CPUWeight"));
  add_runbook("- {run: 'true'}\n");
  EXPECT_EQ(run("web", {"--in", cell}).code, 0);
}

TEST_F(RunbookTest, OutputThroughTeeIsWholeAndAllFilesShareOneLimit) {
  add_web("");
  add_web_scenario("12s", "", R"({command: "exec > >(sleep 0.2; cat); echo ok", prints: ok},
 {command: "stat -c %d $STEP_DIR /tmp /dev/shm /node | sort -u | wc -l", prints: 1})");
  const Ended ended = run("web");
  EXPECT_EQ(ended.code, 0) << ended.out << ended.err;
}

TEST_F(RunbookTest, UnitsNotifyRestartAndCheckTheirFiles) {
  add_scenario("real", R"(stack: {vault: 3, postgres: 1, dcs: 3, loadbalancer: 1}
load: [{workload: vault.register, rate: 5/s}]
steps:
  - on: vault.standby.one
    run: |
      vault status | grep 'HA Mode.*standby'
      systemctl kill -s KILL vault
      if systemctl is-active vault; then exit 1; fi
      [ $(systemctl show -P Result vault) = signal ]
      until systemctl is-active vault; do sleep 0.5; done
      [ $(systemctl show -P NRestarts vault) = 1 ]
  - on: loadbalancer-0
    run: |
      cd /node
      systemctl reload haproxy
      echo nonsense >>config/haproxy.cfg
      if systemctl reload haproxy; then exit 1; fi
      sed -i '$d' config/haproxy.cfg
  - run: |
      for host in dcs-0 dcs-1 dcs-2; do ssh $host systemctl stop etcd; done
      if timeout 3 ssh dcs-0 systemctl start etcd; then exit 1; fi
      ssh dcs-1 systemctl start etcd
      ssh dcs-2 systemctl start etcd
checks: [{linearizable: vault.register}]
)");
  const Ended ended = run("real");
  EXPECT_EQ(ended.code, 0) << ended.out << ended.err;
}

TEST_F(RunbookTest, NoFileOfARunHasWhatAStepPrintedAndARotatedAuditLogCounts) {
  add_scenario("real", R"(stack: {vault: 1}
load: [{workload: vault.audited, rate: 10/s}]
steps:
  - on: vault-0
    run: cd /node/audit; mv audit.log old; systemctl reload vault; until [ -s audit.log ]; do sleep 0.1; done; gzip old
  - run: echo nbef-vq | tr b-z a-y | vault kv put secret/shop phrase=- >/dev/null; vault kv get secret/shop
checks: [{audit_complete: vault.audited}]
)");
  const Ended ended = run("real");
  EXPECT_EQ(ended.code, 0) << ended.out << ended.err;
  EXPECT_THAT(ended.err, testing::AllOf(HasSubstr("phrase"), Not(HasSubstr("made-up"))));
  for (const auto& file : fs::recursive_directory_iterator(last_run())) {
    const std::string text = file.is_regular_file() ? text_of(file) : "";
    EXPECT_THAT(text, Not(HasSubstr("made-up"))) << file;
  }
}

TEST_F(RunbookTest, AKeptCellOutlivesARunInIt) {
  add_runbook("- {run: 'false'}\n");
  const std::string cell = kept_cell_of(run("web", {"--keep", "--keep-for", "5s"}));
  add_runbook("- {run: 'true'}\n");
  const Ended ended = run("web", {"--in", cell});
  EXPECT_EQ(ended.code, 0) << ended.out << ended.err;
}

TEST_F(RunbookTest, AServerThatNoScriptStartsAgainFailsTheRun) {
  add_runbook("- {run: systemctl kill -s KILL web, on: web-1, target: web-1}\n");  // it has no Restart=
  const Ended ended = run("web");
  EXPECT_EQ(ended.code, 1) << ended.out << ended.err;
  EXPECT_EQ(judgement_of("nodes recovered"), "fail");
  EXPECT_EQ(judgement_of("no server crashed"), "pass");
  EXPECT_THAT(ended.out, HasSubstr("none started it again"));
}

TEST_F(RunbookTest, AnExitAfterASignalThatAsksForNoStopIsACrash) {
  add_runbook("- {run: systemctl kill -s QUIT web, on: web-1}\n- {wait: 2s}\n");
  const Ended ended = run("web");
  EXPECT_EQ(judgement_of("no server crashed"), "fail") << ended.out << ended.err;
}

TEST_F(RunbookTest, AFailedStepEndsTheRunSoonAndUndoesItsFaults) {
  add_runbook(
      "- {run: systemctl stop web, on: web.all}\n- {name: dies, run: 'false'}\n- {name: later, run: echo ran later}\n",
      "faults: [{at: 1s, do: run, command: 'true', undo: echo undone, for: 10m}]\n");
  const Process process = start({"run", "web"});
  wait_for_words(process, "skipped: later");
  const Instant failed = now();
  const Ended ended = end_of(process);
  EXPECT_LT(now() - failed, std::chrono::seconds(30));
  EXPECT_EQ(ended.code, 1) << ended.out << ended.err;
  EXPECT_THAT(ended.err, HasSubstr("| undone"));
  EXPECT_THAT(ended.err, Not(testing::AnyOf(HasSubstr("| ran later"), HasSubstr("outcome unknown"))));
  EXPECT_THAT(text_of(only_folder() / "verdict.json"), Not(HasSubstr("nodes recovered")));
}

TEST_F(RunbookTest, ATimeoutAlsoEndsWhatSshHasStarted) {
  add_runbook("- {run: ssh web-0 'sleep 2; touch /node/data/off' >/dev/null 2>&1, timeout: 500ms}\n");
  const Ended ended = run("web", {"--keep"});
  ASSERT_EQ(ended.code, 1) << ended.out << ended.err;
  EXPECT_EQ(chamber({"exec", "web-0", "sh", "-c", "sleep 2; test ! -e /node/data/off"}).code, 0);
}

TEST_F(RunbookTest, AKeptCellGoesOnFromAStepAndNothingCountsThat) {
  add_runbook(
      "- {name: stop, run: 'systemctl stop web; touch $STEP_DIR/stopped', on: web.all}\n"
      "- {name: fix, run: 'test -e $STEP_DIR/fixed'}\n"
      "- {name: start, run: 'test -e $STEP_DIR/stopped; systemctl start web', on: web.hit_by.stop}\n",
      "setup: [{run: mkdir $STEP_DIR/once}]\n");
  const Ended first = run("web", {"--keep"});
  ASSERT_EQ(first.code, 1) << first.out << first.err;
  const std::string cell = kept_cell_of(first);
  EXPECT_THAT(chamber({"reap"}).err, HasSubstr(cell + ": is kept until"));
  EXPECT_EQ(chamber({"logs", "operator", "--tail", "1"}).out.find('\n'),
            chamber({"logs", "operator", "--tail", "1"}).out.size() - 1);
  ASSERT_EQ(chamber({"exec", "operator", "sh", "-c", "touch $STEP_DIR/fixed"}).code, 0);
  const Ended rest = run("web", {"--in", cell, "--from", "fix"});
  EXPECT_EQ(rest.code, 4) << rest.out << rest.err;
  EXPECT_EQ(judgement_of("steps succeeded"), "pass");
  EXPECT_EQ(judgement_of("nodes recovered"), "pass");
  EXPECT_THAT(chamber({"--results", root_ / "store", "results", "add", last_run()}).out, HasSubstr("0 "));
}

TEST_F(RunbookTest, AKeptCellEndsByItself) {
  add_runbook("- {run: 'sleep 600 & false'}\n");
  const Ended ended = run("web", {"--keep", "--keep-for", "3s"});
  ASSERT_EQ(ended.code, 1) << ended.out << ended.err;
  const fs::path cell = root_ / "runs" / kept_cell_of(ended);
  EXPECT_THAT(chamber({"logs", "-f", "--in", cell}).out, HasSubstr("sleep 600"));  // it returns with the cell's end
  expect_nothing_left({});
  expect_tidy(cell);
}

TEST_F(RunbookTest, SigkillDuringAStepLeavesNoCellEvenWithKeep) {
  add_runbook("- {run: ssh web-0 'echo running; setsid sleep 600'}\n");
  const Process process = start({"run", "web", "--keep"});
  wait_for_words(process, "| running");
  const Traces before = Traces::of(root_);
  ASSERT_TRUE(process.signal(SIGKILL));
  expect_nothing_left(before);
  EXPECT_EQ(chamber({"reap"}).code, 0);
}

TEST_F(RunbookTest, ASecondSignalEndsALongUndo) {
  add_runbook(
      "- {name: slow, run: 'true', undo: 'echo undoing; sleep 1; echo still; sleep 600', for: 1s, timeout: 10m}\n");
  const Process process = start({"run", "web"});
  wait_for_words(process, "| undoing");
  ASSERT_TRUE(process.signal(SIGINT));
  wait_for_words(process, "for the undo of slow");
  wait_for_words(process, "| still");
  ASSERT_TRUE(process.signal(SIGINT));
  const Ended ended = end_of(process);
  EXPECT_EQ(ended.code, 130);
  EXPECT_THAT(ended.out, testing::StartsWith("INCONCLUSIVE"));
}

TEST_F(RunbookTest, AScriptWithCrlfIsRefusedByName) {
  add_file("bin/dos.sh", "#!/bin/sh\r\ntrue\r\n");
  add_runbook("- {run: bin/dos.sh, on: web-0}\n");
  const Ended ended = run("web");
  EXPECT_EQ(ended.code, 2);
  EXPECT_THAT(ended.err, HasSubstr("bin/dos.sh:1:10: the script has CRLF line ends"));
}

TEST_F(RunbookTest, PatronisUnitLeavesPostgresToPatroniButKillEndsBoth) {
  add_scenario("real", R"(stack: {postgres: 1}
load: [{workload: postgres.append, rate: 10/s, timeout: 2s}]
steps:
  - run: patronictl pause --wait
  - {run: 'systemctl stop patroni; pg_ctl status; systemctl start patroni', on: postgres-0}
  - {run: patronictl resume --wait, retry_for: 20s}
  - {run: 'systemctl kill -s KILL patroni; systemctl stop patroni; if grep -sx postgres /proc/*/comm; then exit 1; fi', on: postgres-0}
  - {run: systemctl start patroni, on: postgres-0}
checks: [{no_lost_acks: postgres.append}]
)");
  const Ended ended = run("real");
  EXPECT_EQ(ended.code, 0) << ended.out << ended.err;
}

TEST_F(RunbookTest, ACommandStartsWhileVaultIsSealedAndAChangedFileIsRefused) {
  add_file(".chamber/rules.yml", "groups: [{name: a, rules: [{alert: A, expr: up == 0}]}]\n");
  add_scenario("real", R"(stack: {vault: 1, objectstore: 1, metrics: {nodes: 1, rules: ../../rules.yml}}
load: [{workload: objectstore.put_get, rate: 10/s}]
faults: [{when: {start_of: first}, as: seal, do: vault.seal, target: vault.all, for: 5s}]
steps:
  - {name: first, run: 'until ! vault status; do sleep 0.2; done'}
  - run: test -n "$AWS_SECRET_ACCESS_KEY"
checks: [{no_lost_acks: objectstore.put_get}]
)");
  ASSERT_EQ(chamber({"up", "real"}).code, 0);
  const std::string cell = only_folder().filename();
  const Ended ended = run("real", {"--in", cell});
  EXPECT_EQ(judgement_of("steps succeeded"), "pass") << ended.out << ended.err;
  add_file(".chamber/rules.yml", "groups: [{name: a, rules: [{alert: B, expr: up == 0}]}]\n");
  EXPECT_THAT(run("real", {"--in", cell}).err, HasSubstr("a file of stack.metrics has changed"));
}

}  // namespace
}  // namespace chamber::test
