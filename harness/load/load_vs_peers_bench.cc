// The load generator beside its peers, in one run, against the same HTTP server on loopback: vegeta at three fixed
// rates, and wrk for the highest rate. Both must be on PATH. The server is a process of its own, so its CPU counts for
// nobody.
//
// Ours is measured from the intended start, and the peers from the real one, which favours them.
#include <benchmark/benchmark.h>
#include <netinet/in.h>
#include <signal.h>
#include <sys/epoll.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <cstdlib>
#include <nlohmann/json.hpp>
#include <string>

#include "harness/history/test_files.h"
#include "harness/load/http_workload.h"
#include "harness/load/open_loop.h"
#include "harness/net/listener.h"
#include "harness/process/process.h"

namespace chamber::load {
namespace {

constexpr std::chrono::seconds kLength(10);

double cpu_seconds(int who) {
  const auto of = [](const timeval& time) {
    return static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_usec) / 1e6;
  };
  rusage usage = {};
  getrusage(who, &usage);
  return of(usage.ru_utime) + of(usage.ru_stime);
}

// Answers whatever ends in an empty line; a request that comes in two pieces is not expected on loopback.
[[noreturn]] void serve(int listener) {
  constexpr std::string_view kAnswer = "HTTP/1.1 200 OK\r\nContent-Type: text/plain\r\nContent-Length: 2\r\n\r\nok";
  const int epoll = epoll_create1(EPOLL_CLOEXEC);
  const auto watch = [&](int fd) {
    epoll_event event = {};
    event.events = EPOLLIN;
    event.data.fd = fd;
    epoll_ctl(epoll, EPOLL_CTL_ADD, fd, &event);
  };
  watch(listener);
  std::array<epoll_event, 256> events;
  std::array<char, 4096> buffer;
  while (true) {
    const int ready = epoll_wait(epoll, events.data(), static_cast<int>(events.size()), -1);
    for (int i = 0; i < ready; ++i) {
      const int fd = events[static_cast<std::size_t>(i)].data.fd;
      if (fd == listener) {
        const int accepted = accept4(listener, nullptr, nullptr, SOCK_CLOEXEC | SOCK_NONBLOCK);
        if (accepted >= 0) watch(accepted);
      } else if (recv(fd, buffer.data(), buffer.size(), 0) <= 0) {
        close(fd);
      } else {
        send(fd, kAnswer.data(), kAnswer.size(), MSG_NOSIGNAL);
      }
    }
  }
}

// One server for the whole program; the kernel ends it with us.
std::uint16_t server_port() {
  static const std::uint16_t port = [] {
    static HeldListener listener = HeldListener::open().value();
    if (fork() == 0) {
      prctl(PR_SET_PDEATHSIG, SIGKILL);
      serve(listener.fd());
    }
    return listener.port();
  }();
  return port;
}

struct Figures {
  double cpu_seconds = 0;
  double requests = 0;
  double p50_ms = 0;
  double p99_ms = 0;
  double max_ms = 0;
  double dropped = 0;
  double failed = 0;
};

void show(benchmark::State& state, const Figures& figures) {
  state.counters["cpu_us_per_request"] = figures.cpu_seconds * 1e6 / figures.requests;
  state.counters["requests"] = benchmark::Counter(figures.requests, benchmark::Counter::kIsRate);
  state.counters["p50_ms"] = figures.p50_ms;
  state.counters["p99_ms"] = figures.p99_ms;
  state.counters["max_ms"] = figures.max_ms;
  state.counters["dropped"] = figures.dropped;
  state.counters["failed"] = figures.failed;
}

double milliseconds_of(Duration duration) {
  return seconds(duration) * 1e3;
}

void chamber(benchmark::State& state) {
  const auto workload = http_get_workload({.endpoint = {.port = server_port()}});
  for ([[maybe_unused]] auto _ : state) {
    ProcessNumbers numbers;
    OpenLoop loop(*workload, {.steps = {{static_cast<double>(state.range(0)), kLength}}}, nullptr, numbers);
    const double before = cpu_seconds(RUSAGE_SELF);
    const auto summary = loop.run({});
    if (!summary) return state.SkipWithError(summary.error().message().c_str());
    show(state, {.cpu_seconds = cpu_seconds(RUSAGE_SELF) - before,
                 .requests = static_cast<double>(summary->counts.performed()),
                 .p50_ms = milliseconds_of(summary->latency().quantile(0.50)),
                 .p99_ms = milliseconds_of(summary->latency().quantile(0.99)),
                 .max_ms = milliseconds_of(summary->latency().greatest()),
                 .dropped = static_cast<double>(summary->counts.dropped),
                 .failed = static_cast<double>(summary->counts.fail + summary->counts.unknown)});
  }
}

// Its standard output, and the CPU time that it took.
std::pair<std::string, double> run_peer(const std::string& script) {
  const double before = cpu_seconds(RUSAGE_CHILDREN);
  SpawnOptions options;
  options.arguments = {"/bin/sh", "-c", script};
  options.environment["PATH"] = std::getenv("PATH");
  const auto done = run_program(options, "", Deadline::in(3 * kLength));
  return {done && done->status.success() ? done->output : "", cpu_seconds(RUSAGE_CHILDREN) - before};
}

void vegeta(benchmark::State& state) {
  for ([[maybe_unused]] auto _ : state) {
    const TestFolder folder;
    const std::string results = (folder / "results").string();
    const double cpu =
        run_peer(fmt::format("echo GET http://127.0.0.1:{}/ | vegeta attack -rate {} -duration {}s >'{}'",
                             server_port(), state.range(0), kLength.count(), results))
            .second;
    const auto report =
        nlohmann::json::parse(run_peer("vegeta report -type json '" + results + "'").first, nullptr, false);
    if (report.is_discarded()) return state.SkipWithError("vegeta did not run; put it on PATH");
    const auto latency_ms = [&](const char* key) { return report.at("latencies").at(key).get<double>() / 1e6; };
    const double requests = report.at("requests");
    show(state, {.cpu_seconds = cpu,
                 .requests = requests,
                 .p50_ms = latency_ms("50th"),
                 .p99_ms = latency_ms("99th"),
                 .max_ms = latency_ms("max"),
                 .failed = requests * (1 - report.at("success").get<double>())});
  }
}

void wrk(benchmark::State& state) {
  for ([[maybe_unused]] auto _ : state) {
    const auto [output, cpu] =
        run_peer(fmt::format("wrk -t1 -c32 -d{}s http://127.0.0.1:{}/ | awk '/requests in/ {{ print $1 }}'",
                             kLength.count(), server_port()));
    const double requests = std::strtod(output.c_str(), nullptr);
    if (requests == 0) return state.SkipWithError("wrk did not run; put it on PATH");
    state.counters["cpu_us_per_request"] = cpu * 1e6 / requests;
    state.counters["requests"] = benchmark::Counter(requests, benchmark::Counter::kIsRate);
  }
}

// The last rate is more than two cores can send.
BENCHMARK(chamber)->Arg(2000)->Arg(5000)->Arg(10000)->Arg(200'000)->Iterations(1)->UseRealTime()->Unit(
    benchmark::kSecond);
BENCHMARK(vegeta)->Arg(2000)->Arg(5000)->Arg(10000)->Iterations(1)->UseRealTime()->Unit(benchmark::kSecond);
BENCHMARK(wrk)->Iterations(1)->UseRealTime()->Unit(benchmark::kSecond);

}  // namespace
}  // namespace chamber::load
