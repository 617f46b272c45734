#include "harness/session/attach/attach_host.h"

#include <unistd.h>

#include <atomic>
#include <cstdio>
#include <fstream>
#include <thread>

#include "fixtures/registry/registry.h"
#include "harness/base/eventually.h"
#include "harness/base/log.h"
#include "harness/base/secrets.h"
#include "harness/base/version.h"
#include "harness/document/json_value.h"
#include "harness/net/auth/base64.h"
#include "harness/process/channel.h"
#include "harness/session/attach/connected_run.h"
#include "harness/session/attach/line_channel.h"
#include "harness/session/client/cell_client.h"
#include "harness/session/wire_format.h"

namespace chamber {
namespace {

namespace fs = std::filesystem;
using nlohmann::json;

constexpr const char* kHostSocket = "/tmp/host.sock";
constexpr const char* kPodRunFolder = "/tmp/run";
constexpr Duration kCommandConnects = std::chrono::seconds(60);

Result<void> relay_streams() {
  std::optional<Channel> host;
  CHAMBER_CHECK(
      eventually({.what = "the harness to listen", .deadline = Deadline::in(kCommandConnects)}, [&]() -> Result<void> {
        auto connected = Channel::connect(kHostSocket);
        if (!connected) return fail(ErrorKind::kUnavailable, "{}", connected.error().message());
        host.emplace(std::move(*connected));
        return {};
      }));
  CHAMBER_CHECK(host->send(json::object(), {STDIN_FILENO, STDOUT_FILENO}));
  CHAMBER_TRY(host->receive(Deadline::in(std::chrono::hours(48))));  // the streams close when this process ends
  return {};
}

Result<Channel> await_relay() {
  ChannelListener listener = CHAMBER_TRY(ChannelListener::bind(kHostSocket));
  const std::jthread limit([&listener, until = Deadline::in(kCommandConnects)](const std::stop_token& ended) {
    while (!interrupted() && !until.expired() && sleep_until(now() + std::chrono::milliseconds(100), ended)) continue;
    listener.shut_down();
  });
  return listener.accept().context("no command has connected");
}

class AttachHost {
 public:
  explicit AttachHost(Message streams)
      : command_(std::move(streams.descriptors.at(0)), std::move(streams.descriptors.at(1))) {}

  // An error only when the command cannot be told.
  Result<void> serve() {
    const json request = CHAMBER_TRY(command_.receive(Deadline::in(kCommandConnects)));
    std::jthread listening([this](const std::stop_token& ended) { listen(ended); });
    json done{{"done", true}, {"notes", json::array()}};
    if (const Result<void> served = carry_out(request, done); !served)
      done["error"] = {{"kind", to_string(served.error().kind())},
                       {"text", secrets().redact(served.error().message())}};
    CHAMBER_CHECK(send(done));
    listening.join();  // the end of this container could cut off what the command has not read yet
    return {};
  }

 private:
  // A fault's thread must not wait for a command that is frozen.
  Result<void> send(const json& message) { return command_.send(message, Deadline::in(kCommandSilence)); }

  void listen(const std::stop_token& ended) {
    Instant heard = now();
    while (!ended.stop_requested() && now() - heard < kCommandSilence) {
      const Result<json> message = command_.receive(Deadline::in(2 * kAttachBeat));
      if (!message && message.error().kind() != ErrorKind::kTimeout) break;
      if (message && message->contains("do")) is_cancelled_ = true;
      if (!send({{"beat", true}})) break;
      if (message) heard = now();
    }
    is_cancelled_ = true;
  }

  Result<void> carry_out(const json& request, json& done) {
    if (request.value("version", "") != version()) {
      return fail(ErrorKind::kInput, "the image has chamber {}, and this is {}; use an image of the same version",
                  version(), request.value("version", ""));
    }
    const AttachedCluster cluster = CHAMBER_TRY(AttachedCluster::open(
        CHAMBER_TRY(attach::parse_attach_file(request.at("text"), request.at("file"), definitions()))));
    const auto tell = [this](const json& event) { is_cancelled_ = !send(event) || is_cancelled_; };
    const ConnectedWork work{cluster, request.at("id"), tell, [this] { return is_cancelled_ || interrupted(); }};
    if (request.at("do") == "reap") return reap_connected(work);
    const language::Plan plan =
        CHAMBER_TRY(language::plan_from_json(request.at("plan").get<std::string>(), "the plan"));
    fs::create_directory(kPodRunFolder);
    CHAMBER_CHECK(log::to_file(fs::path(kPodRunFolder) / "harness.log", log::Level::kInfo));
    const ConnectedEnd end =
        run_connected(work, {plan, kPodRunFolder, request.at("name"), request.at("started"), request.at("command")});
    // The command reads the record of test data itself, and tries again.
    if (!end.cleaned)
      tell({{"event", "progress"}, {"what", "warning"}, {"text", secrets().redact(end.cleaned.error().message())}});
    done["notes"] = document::write_json(document::many(clue_shape()), end.notes);
    log::flush();
    for (const fs::directory_entry& entry : fs::directory_iterator(kPodRunFolder))
      CHAMBER_CHECK(send_file(entry.path()));
    return end.ran;
  }

  Result<void> send_file(const fs::path& path) {
    std::ifstream file(path, std::ios::binary);
    std::string part(std::size_t{48} << 10, '\0');
    while (file.read(part.data(), static_cast<std::streamsize>(part.size())) || file.gcount() > 0) {
      const std::string_view bytes(part.data(), static_cast<std::size_t>(file.gcount()));
      CHAMBER_CHECK(send({{"file", path.filename().string()}, {"bytes", base64_encode(bytes)}}));
    }
    return file.eof() ? Result<void>() : fail(ErrorKind::kHarness, "cannot read {}", path.string());
  }

  LineChannel command_;
  std::atomic<bool> is_cancelled_ = false;
};

Result<void> host_one_command() {
  Channel relay = CHAMBER_TRY(await_relay());
  CHAMBER_CHECK(AttachHost(CHAMBER_TRY(relay.receive(Deadline::in(kCommandConnects)))).serve());
  return relay.send(json::object());
}

}  // namespace

int run_attach_host(const std::vector<std::string>& words) {
  install_interrupt_handlers();
  const Result<void> served = words.size() == 2 && words[1] == kRelayWord ? relay_streams() : host_one_command();
  if (served) return 0;
  std::fputs(fmt::format("chamber: {}\n", served.error().message()).c_str(), stderr);
  return exit_code_of(served.error().kind());
}

}  // namespace chamber
