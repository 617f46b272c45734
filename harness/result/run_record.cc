#include "harness/result/run_record.h"

#include "harness/check/old_results.h"
#include "harness/document/json_value.h"

namespace chamber {
namespace {

using document::amount;
using document::any_text;
using document::count;
using document::flag;
using document::many;
using document::Object;
using document::Shape;
using document::texts;
using Bytes = std::uint64_t;

Shape<RunRecord::Scenario> scenario_shape() {
  using S = RunRecord::Scenario;
  return Object<S>("a scenario")
      .required("name", &S::name, any_text(), "")
      .required("about", &S::about, any_text(), "")
      .required("file", &S::file, any_text(), "")
      .required("family", &S::family, any_text(), "");
}

Shape<RunRecord::Stack> stack_shape() {
  using S = RunRecord::Stack;
  return Object<S>("a stack")
      .required("profile", &S::profile, any_text(), "")
      .required("components", &S::components, document::map_of(document::text(), count<int>(), "a map of counts"),
                "Nodes of each component.");
}

Shape<RunRecord::Host> host_shape() {
  using H = RunRecord::Host;
  return Object<H>("a host")
      .required("os", &H::os, any_text(), "")
      .required("kernel", &H::kernel, any_text(), "")
      .required("cpus", &H::cpus, count<int>(), "")
      .required("memory_bytes", &H::memory_bytes, count<Bytes>(), "")
      .required("privilege", &H::privilege, any_text(), "")
      .optional("boot_id", &H::boot_id, any_text(), "The kernel's boot ID, which tells machines apart.");
}

Shape<RunRecord::Engine> engine_shape() {
  using E = RunRecord::Engine;
  return Object<E>("an engine")
      .required("component", &E::component, any_text(), "")
      .required("engine", &E::engine, any_text(), "\"standin\" is not the real engine.")
      .required("version", &E::version, any_text(), "")
      .required("source", &E::source, any_text(), "")
      .required("nodes", &E::nodes, texts(), "");
}

Shape<RunRecord::ChangedDefault> changed_default_shape() {
  using C = RunRecord::ChangedDefault;
  return Object<C>("a changed default")
      .required("server", &C::server, any_text(), "")
      .required("setting", &C::setting, any_text(), "")
      .required("value", &C::value, any_text(), "")
      .required("upstream", &C::upstream, any_text(), "")
      .required("affects", &C::affects, any_text(), "");
}

Shape<RunRecord::BringUp> bring_up_shape() {
  using T = RunRecord::BringUpTask;
  const Shape<T> task = Object<T>("a task")
                            .required("name", &T::name, any_text(), "")
                            .required("phase", &T::phase, any_text(), "")
                            .required("start_s", &T::start_s, amount(), "")
                            .required("end_s", &T::end_s, amount(), "")
                            .required("after", &T::after, texts(), "")
                            .required("critical", &T::critical, flag(), "");
  using B = RunRecord::BringUp;
  return Object<B>("a bring-up")
      .required("total_s", &B::total_s, amount(), "")
      .required("tasks", &B::tasks, many(task), "");
}

Shape<RunRecord::Fault> fault_shape() {
  using F = RunRecord::Fault;
  return Object<F>("a fault")
      .required("name", &F::name, any_text(), "")
      .required("resolved", &F::resolved, any_text(), "")
      .required("proof", &F::proof, any_text(), "Empty: not proven.")
      .required("ttl_s", &F::ttl_s, amount(), "")
      .optional("by_exit_code", &F::by_exit_code, flag(), "It is a step whose only proof is its exit code.");
}

Shape<RunRecord::Service> service_shape() {
  using S = RunRecord::Service;
  return Object<S>("a service")
      .required("workload", &S::workload, any_text(), "")
      .required("operations", &S::operations, count<std::uint64_t>(), "")
      .required("served", &S::served, count<std::uint64_t>(), "")
      .optional("p99_ms", &S::p99_ms, amount(), "From the intended start, of what was ok; left out: nothing was.");
}

Shape<RunRecord::Harness> harness_shape() {
  using H = RunRecord::Harness;
  return Object<H>("the harness's resource use")
      .required("cpu_seconds", &H::cpu_seconds, amount(), "")
      .required("cpu_share", &H::cpu_share, amount(), "")
      .required("peak_rss_bytes", &H::peak_rss_bytes, count<Bytes>(), "")
      .optional("receivers_cpu_seconds", &H::receivers_cpu_seconds, amount(),
                "Of cpu_seconds: in the network stacks of the cell's nodes, which the wire runs when it hands them a "
                "frame; left out: it ran none.");
}

Shape<RunRecord::Footprint> footprint_shape() {
  using F = RunRecord::Footprint;
  const Shape<std::uint64_t> number = count<std::uint64_t>();
  // Older records have no disks.
  return Object<F>("a footprint")
      .required("rss_bytes_early", &F::rss_bytes_early, number, "")
      .required("rss_bytes_late", &F::rss_bytes_late, number, "")
      .required("rss_bytes_most", &F::rss_bytes_most, number, "")
      .optional("disk_bytes_early", &F::disk_bytes_early, number, "")
      .optional("disk_bytes_late", &F::disk_bytes_late, number, "")
      .optional("disk_bytes_most", &F::disk_bytes_most, number, "")
      .required("descriptors_early", &F::descriptors_early, number, "")
      .required("descriptors_late", &F::descriptors_late, number, "")
      .required("descriptors_most", &F::descriptors_most, number, "")
      .required("threads_early", &F::threads_early, number, "")
      .required("threads_late", &F::threads_late, number, "")
      .required("threads_most", &F::threads_most, number, "")
      .required("latest_wake_s", &F::latest_wake_s, amount(), "");
}

Shape<RunRecord::Platform> platform_shape() {
  using P = RunRecord::Platform;
  const Shape<P::Fact> fact =
      Object<P::Fact>("a fact")
          .required("text", &P::Fact::text, any_text(), "")
          .required("seen_in", &P::Fact::seen_in, any_text(), "The Kubernetes object that shows it.")
          .optional("affects", &P::Fact::affects, any_text(),
                    "The harm that a warning can explain: COMPONENT downtime, COMPONENT data loss, installation or "
                    "change. The last two make the run inconclusive.")
          .optional("topic", &P::Fact::topic, any_text(), "Of a warning: failover, stale_endpoint, change, or empty.")
          .optional("weakness", &P::Fact::weakness, weakness_shape(),
                    "The failure that a warning can explain, and its cure.");
  const Shape<P::Fact> warning = document::completed<P::Fact>(fact, [](P::Fact& one, const document::Node& node) {
    if (node.find("topic") == nullptr) one.topic = old_results::topic(one.text);
  });
  return Object<P>("a user-deployed platform")
      .required("file", &P::file, any_text(), "")
      .required("found", &P::found, many(fact), "")
      .required("remarks", &P::remarks, many(warning), "Warnings about its configuration, independent of the verdict.")
      .required("stretched", &P::stretched, amount(), "The factor by which the scenario's times were multiplied.")
      .required("why_stretched", &P::why_stretched, any_text(), "");
}

Shape<RunRecord::KnownDefect> known_defect_shape() {
  using K = RunRecord::KnownDefect;
  return Object<K>("a known defect")
      .required("server", &K::server, any_text(), "")
      .required("versions", &K::versions, any_text(), "The affected versions.")
      .required("checks", &K::checks, texts(), "The checks that it makes fail.")
      .required("about", &K::about, any_text(), "")
      .required("upstream", &K::upstream, any_text(), "")
      .required("ran", &K::ran, any_text(), "The server's version in this run; empty when it is not known.")
      .required("affected", &K::affected, flag(), "The version that ran is one of the affected ones.")
      .optional("classes", &K::classes, texts(), "The classes of violation that it explains; empty: any.")
      .optional("log", &K::log, any_text(), "A text that a server must have logged.")
      .optional("after_unknown_write", &K::after_unknown_write, flag(),
                "It explains only what follows a write with an unknown outcome.");
}

Shape<RunRecord> make_shape() {
  using R = RunRecord;
  using C = R::Cleanup;
  using S = R::SecretSearch;
  const Shape<C> cleanup =
      Object<C>("a clean-up").required("ok", &C::ok, flag(), "").required("left", &C::left, texts(), "");
  const Shape<S> search = Object<S>("a search for secrets")
                              .required("searched_files", &S::searched_files, count<std::uint64_t>(), "")
                              .required("searched_bytes", &S::searched_bytes, count<Bytes>(), "")
                              .required("found", &S::found, texts(), "");
  const Shape<R::Place> place = Object<R::Place>("a Kubernetes node")
                                    .required("host", &R::Place::host, any_text(), "")
                                    .required("zone", &R::Place::zone, any_text(), "Empty: it is a zone of its own.")
                                    .required("nodes", &R::Place::nodes, texts(), "The tested pods on it.");
  Object<R> record("the record of a run");
  add_format(record, std::string(R::kFormat));
  record.required("run", &R::run, any_text(), "")
      .required("scenario", &R::scenario, scenario_shape(), "")
      .required("stack", &R::stack, stack_shape(), "")
      .required("substrate", &R::substrate, any_text(), "")
      .required("seed", &R::seed, count<std::uint64_t>(), "")
      .required("started", &R::started, any_text(), "RFC 3339, UTC.")
      .required("duration_s", &R::duration_s, amount(), "")
      .required("command", &R::command, any_text(), "Repeats the run.")
      .required("host", &R::host, host_shape(), "")
      .required("engines", &R::engines, many(engine_shape()), "")
      .optional("changed_defaults", &R::changed_defaults, many(changed_default_shape()),
                "The built-in servers' settings that differ from upstream's defaults and can change the result.")
      .required("bring_up", &R::bring_up, bring_up_shape(), "")
      .required("faults", &R::faults, many(fault_shape()), "")
      .optional("services", &R::services, many(service_shape()),
                "What clients of each workload got outside of declared faults.")
      .required("harness", &R::harness, harness_shape(), "")
      .optional("footprint", &R::footprint, footprint_shape(), "")
      .optional("cleanup", &R::cleanup, cleanup, "")
      .optional("secrets", &R::secrets, search, "")
      .optional("incomplete", &R::incomplete, any_text(), "Why the run ended early.")
      .optional("partial_from", &R::partial_from, any_text(), "The step at which a partial run began.")
      .optional("platform", &R::platform, platform_shape(), "")
      .optional("placement", &R::placement, many(place),
                "Where the pods were before the load, with several Kubernetes nodes.")
      .optional("known_defects", &R::known_defects, many(known_defect_shape()),
                "The defects that the scenario declares.")
      .optional("origin", &R::origin, run_origin_shape(), "")
      .optional("broken_on_purpose", &R::broken_on_purpose, flag(), "The scenario ran with --broken.")
      .optional("setup", &R::setup, run_setup_shape(), "");
  return document::completed<R>(record, [](R& one, const document::Node& node) {
    if (node.find("setup") != nullptr) return;
    one.setup = setup_of_command(one.command);
    one.broken_on_purpose = one.broken_on_purpose || old_results::was_broken_on_purpose(one.command);
  });
}

}  // namespace

const Shape<RunRecord>& run_record_shape() {
  static const Shape<RunRecord> kShape = make_shape();
  return kShape;
}

nlohmann::json to_json(const RunRecord& record) {
  return write_json(run_record_shape(), record);
}

Result<RunRecord> run_record_from_json(const nlohmann::json& json) {
  return read_json(run_record_shape(), json);
}

}  // namespace chamber
