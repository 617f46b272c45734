#include <iterator>

#include "scenarios/words/words.h"

namespace chamber::language {

using document::Bounds;
using std::chrono::milliseconds;

ParameterSpec link_direction() {
  return {.name = "direction",
          .type = ParameterType::kChoice,
          .doc = "Which packets.",
          .fallback = std::string("both"),
          .choices = {{"both", "To and from the target."},
                      {"out", "What the target sends."},
                      {"in", "What is sent to the target."}}};
}

ParameterSpec lost_share() {
  return {.name = "share",
          .type = ParameterType::kPercentage,
          .doc = "Of the packets that vanish: drawn from the run's seed on local, by the kernel's own chance on kind.",
          .required = true};
}

namespace {

std::vector<FaultSpec> process_faults() {
  const ParameterSpec program = {
      .name = "program",
      .doc = "A process name or a Python script, such as postgres or patroni. The default is all of the node."};
  const ParameterSpec one_program = {
      .name = "program", .doc = "A process name or a Python script, such as postgres or patroni.", .required = true};
  const ParameterSpec keeps = {.name = "keeps",
                               .type = ParameterType::kPercentage,
                               .doc = "Of the unsynced pages: those that had reached the disk by chance.",
                               .fallback = document::Percentage{0}};
  return {{.name = "kill",
           .doc = "SIGKILL; the node stays down until the fault's end, then it is started.",
           .stops_service = true},
          {"crash", "SIGKILL to one program, which its supervisor starts again.", Lasting::kNo, {one_program}},
          {.name = "pause",
           .doc = "SIGSTOP until the fault's end, then SIGCONT.",
           .parameters = {program},
           .stops_service = true},
          {.name = "lose_power",
           .doc = "The node dies, and what it had not synced is gone; it is started at the end.",
           .parameters = {keeps},
           .requirements = {{Capability::kPowerLoss}},
           .stops_service = true},
          {"restart", "Stops the node in its own way and starts it again at once.", Lasting::kNo, {}}};
}

std::vector<FaultSpec> disk_faults() {
  const ParameterSpec leaves = {.name = "leaves",
                                .type = ParameterType::kByteSize,
                                .doc = "So much has room yet.",
                                .fallback = document::ByteSize{0},
                                .bounds = Bounds<std::int64_t>{0, 1 << 28}};
  const ParameterSpec calls = {
      .name = "calls",
      .type = ParameterType::kChoice,
      .doc = "Which calls. What was read before is in memory.",
      .fallback = std::string("all"),
      .choices = {{"all", "All three."}, {"reads", "Reads."}, {"writes", "Writes."}, {"syncs", "fsync and its like."}}};
  const ParameterSpec longer = {.name = "add",
                                .type = ParameterType::kDuration,
                                .doc = "They take so much longer; left out: they don't return before the fault's end.",
                                .bounds = between(milliseconds(1), std::chrono::seconds(60))};
  const ParameterSpec failing = {.name = "share",
                                 .type = ParameterType::kPercentage,
                                 .doc =
                                     "Of the calls that fail, or of the pages that are damaged, drawn from the "
                                     "run's seed.",
                                 .fallback = document::Percentage{100}};
  const ParameterSpec how = {
      .name = "how",
      .type = ParameterType::kChoice,
      .doc = "What becomes of them.",
      .fallback = std::string("error"),
      .choices = {{"error", "They fail with EIO."},
                  {"damaged", "Reads give back a page with one wrong byte, until somebody writes it anew."}}};
  return {{.name = "fill_disk",
           .doc = "A write to the node's data finds no room (ENOSPC).",
           .parameters = {leaves},
           .requirements = {{Capability::kDiskFaults}}},
          {.name = "stall_disk",
           .doc = "Calls to the disk with the node's data hang.",
           .parameters = {calls, longer},
           .requirements = {{Capability::kDiskFaults}}},
          {.name = "fail_disk",
           .doc = "Calls to the disk with the node's data fail, or give back damaged pages.",
           .parameters = {calls, failing, how},
           .requirements = {{Capability::kDiskFaults}}}};
}

// What a server takes for granted: names, memory, the time.
std::vector<FaultSpec> faults_of_surroundings() {
  const ParameterSpec names = {.name = "how",
                               .type = ParameterType::kChoice,
                               .doc = "What becomes of them.",
                               .fallback = std::string("no_answer"),
                               .choices = {{"no_answer", "Who is asked says nothing."},
                                           {"not_found", "Nobody has them."},
                                           {"old_address", "They lead where nobody is any more."}}};
  const ParameterSpec room = {.name = "leaves",
                              .type = ParameterType::kByteSize,
                              .doc = "So much can be taken yet.",
                              .fallback = document::ByteSize{1 << 20},
                              .bounds = Bounds<std::int64_t>{0, 1 << 30}};
  const ParameterSpec first = {
      .name = "program",
      .doc = "The program that the kernel kills first, such as postgres or patroni. The default is the largest."};
  const ParameterSpec by = {.name = "by",
                            .type = ParameterType::kDuration,
                            .doc = "How much later than it is.",
                            .required = true,
                            .bounds = between(std::chrono::seconds(5), std::chrono::hours(24 * 3650))};
  const ParameterSpec behind = {
      .name = "behind", .type = ParameterType::kFlag, .doc = "So much earlier, not later.", .fallback = false};
  const ParameterSpec over = {.name = "over",
                              .type = ParameterType::kDuration,
                              .doc = "It gets there evenly within this time; at once when left out.",
                              .fallback = Duration(0),
                              .bounds = between(Duration(0), std::chrono::hours(24))};
  return {{.name = "break_names",
           .doc = "The node no longer finds other nodes by their names.",
           .parameters = {names},
           .requirements = {{Capability::kDnsFaults}}},
          {.name = "limit_memory",
           .doc = "The node's memory runs out, and the kernel ends its processes until the fault's end; then they are "
                  "started.",
           .parameters = {room, first},
           .requirements = {{Capability::kMemoryLimits}}},
          {.name = "skew_clock",
           .doc = "The node's processes are told another time, Go programs too; the times of files stay right.",
           .parameters = {by, behind, over},
           .only_for = components_that([](const ComponentSpec& one) { return one.tells_time; }),
           .requirements = {{Capability::kClockSkew}}}};
}

FaultSpec upgrade() {
  const ParameterSpec version = {.name = "to",
                                 .doc = "The version: such as 1.21.1; `chamber servers get vault@1.21.1` gets it.",
                                 .required = true};
  const ParameterSpec all_at_once = {.name = "all_at_once",
                                     .type = ParameterType::kFlag,
                                     .doc = "All nodes stop before the first one starts; else one follows the other.",
                                     .fallback = false};
  const ParameterSpec graceful = {.name = "graceful",
                                  .type = ParameterType::kFlag,
                                  .doc = "False: the nodes are killed, and whoever leads can't hand over.",
                                  .fallback = true};
  return {.name = "upgrade",
          .doc = "The nodes go on with another version of Vault, Patroni, MinIO or ZITADEL; who leads is the last.",
          .lasting = Lasting::kAsAsked,
          .parameters = {version, all_at_once, graceful},
          .only_for = components_that([](const ComponentSpec& one) { return !one.upgraded_server.empty(); }),
          .requirements = {{Capability::kUpgrades}}};
}

std::vector<FaultSpec> link_faults() {
  const ParameterSpec to = {.name = "to",
                            .type = ParameterType::kTarget,
                            .doc = "The other end of the links; every other node of the cell when left out."};
  const ParameterSpec direction = link_direction();
  const ParameterSpec add = {.name = "add",
                             .type = ParameterType::kDuration,
                             .doc = "How much later each packet arrives.",
                             .required = true,
                             .bounds = between(milliseconds(1), std::chrono::seconds(60))};
  const ParameterSpec jitter = {.name = "jitter",
                                .type = ParameterType::kDuration,
                                .doc = "Up to how much earlier or later than that, drawn from the run's seed.",
                                .fallback = Duration(0),
                                .bounds = between(Duration(0), std::chrono::seconds(60))};
  const ParameterSpec per_second = {.name = "per_second",
                                    .type = ParameterType::kByteSize,
                                    .doc = "What passes each way, such as 2MiB.",
                                    .required = true,
                                    .bounds = Bounds<std::int64_t>{1024, 1 << 30}};
  return {{.name = "partition",
           .doc = "No packet passes between the target and the others.",
           .parameters = {to, direction},
           .stops_service = true},
          {.name = "delay",
           .doc = "Packets arrive later.",
           .parameters = {add, jitter, to, direction},
           .requirements = {{Capability::kPacketDelay}}},
          {.name = "loss", .doc = "A share of the packets vanishes.", .parameters = {lost_share(), to, direction}},
          {.name = "thin",
           .doc = "So many bytes a second pass and no more.",
           .parameters = {per_second, to, direction},
           .requirements = {{Capability::kPacketDelay}}}};
}

}  // namespace

std::vector<FaultSpec> node_faults() {
  std::vector<FaultSpec> all = process_faults();
  for (std::vector<FaultSpec> some : {disk_faults(), faults_of_surroundings(), {upgrade()}, link_faults()}) {
    std::move(some.begin(), some.end(), std::back_inserter(all));
  }
  return all;
}

}  // namespace chamber::language
