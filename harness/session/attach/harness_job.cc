#include "harness/session/attach/harness_job.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>

#include "fixtures/kubernetes/api/fields.h"
#include "fixtures/registry/registry.h"
#include "fixtures/substrates/attach/manifests.h"
#include "harness/base/eventually.h"
#include "harness/base/version.h"
#include "harness/base/whole_file.h"
#include "harness/net/auth/base64.h"
#include "harness/session/attach/attach_host.h"
#include "harness/session/attach/connected_run.h"
#include "harness/session/attach/line_channel.h"
#include "harness/session/wire_format.h"

namespace chamber {
namespace {

namespace fs = std::filesystem;
using nlohmann::json;

constexpr Duration kHarnessPodStarts = std::chrono::minutes(5);
constexpr Duration kPodSilence = std::chrono::seconds(30);
constexpr std::string_view kEntrySeparator = " of ";

std::string jobs_of(const AttachedCluster& cluster) {
  return fmt::format("/apis/batch/v1/namespaces/{}/jobs", cluster.file.home.name_space);
}

std::string job_name(const std::string& id) {
  return "chamber-" + id;
}

Result<std::pair<Fd, Fd>> new_pipe() {
  std::array<int, 2> ends{};
  if (pipe2(ends.data(), O_CLOEXEC) != 0) return fail_errno(errno, "pipe2");
  return std::pair(Fd(ends[0]), Fd(ends[1]));
}

// The pod can add files to the run's folder, and cannot replace the folder's own.
Result<void> store_part(const json& part, const fs::path& folder, std::map<std::string, Fd>& files) {
  const std::string name = part.at("file");
  if (folder.empty() || name.find('/') != std::string::npos)
    return fail(ErrorKind::kHarness, "the harness pod sent the unexpected file {}", name);
  Fd& file = files[name];
  if (!file.valid()) file = Fd(open((folder / name).c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600));
  if (!file.valid()) return fail_errno(errno, "creating {}", (folder / name).string());
  return write_bytes(file.get(), CHAMBER_TRY(base64_decode(part.at("bytes").get<std::string>())), name);
}

Result<json> converse(LineChannel& pod, const json& request, const fs::path& folder, const CellEvent& on_event) {
  CHAMBER_CHECK(pod.send(request, Deadline::in(kPodSilence)));
  std::map<std::string, Fd> files;
  Instant heard = now();
  Instant beaten = now();
  while (now() - heard < kPodSilence) {
    if (now() - beaten >= kAttachBeat) {
      CHAMBER_CHECK(pod.send(interrupted() && request.at("do") == "run" ? json{{"do", "cancel"}} : json{{"beat", true}},
                             Deadline::in(kPodSilence)));
      beaten = now();
    }
    Result<json> message = pod.receive(Deadline::in(kAttachBeat / 4));
    if (!message && message.error().kind() == ErrorKind::kTimeout) continue;
    if (!message || message->contains("done")) return message;
    heard = now();
    if (message->contains("file")) CHAMBER_CHECK(store_part(*message, folder, files));
    if (message->contains("event") && on_event) on_event(*message);
  }
  return fail(ErrorKind::kUnavailable, "it has not answered for {}", human(kPodSilence));
}

std::string text_in(const Fd& file) {
  std::string text(2000, '\0');
  text.resize(static_cast<std::size_t>(std::max<ssize_t>(pread(file.get(), text.data(), text.size(), 0), 0)));
  return text.erase(text.find_last_not_of('\n') + 1);
}

Result<void> remove_job(const AttachedCluster& cluster, const std::string& name) {
  CHAMBER_TRY(cluster.api("DELETE", jobs_of(cluster) + "/" + name + "?propagationPolicy=Background", {}));
  const std::string pods = attach::core_path(cluster.file.home.name_space, "pods?labelSelector=job-name%3D" + name);
  const Wait wait{.what = "the pod of the Job " + name + " to end",
                  .deadline = Deadline::in(attach::kCleanUpTime + kPodSilence),
                  .pause_first = std::chrono::milliseconds(300),
                  .pause_longest = std::chrono::seconds(1)};
  return eventually(wait, [&]() -> Result<void> {
    const json listed = CHAMBER_TRY(cluster.api("GET", pods, {}));
    if (kubernetes::fields::list(listed, "/items").empty()) return {};
    return fail(ErrorKind::kUnavailable, "it still exists");
  });
}

Result<void> reap_in_job(const AttachedCluster& cluster, const std::string& id, const CellEvent& on_event) {
  const Result<json> answer = ask_harness_job(cluster, id, {{"do", "reap"}}, {}, on_event);
  CHAMBER_CHECK(remove_job(cluster, job_name(id)));
  return answer ? Result<void>() : tl::unexpected(answer.error());
}

}  // namespace

Result<json> ask_harness_job(const AttachedCluster& cluster, const std::string& id, json request,
                             const fs::path& folder, const CellEvent& on_event) {
  const attach::AttachFile& file = cluster.file;
  if (!cluster.kubectl) return fail(ErrorKind::kInput, "run this outside the cluster; it needs kubectl");
  CHAMBER_TRY(cluster.api("POST", jobs_of(cluster), attach::harness_job(file, definitions(), job_name(id))));
  const bool is_run = request.at("do") == "run";  // a clean-up must also start after Ctrl-C
  const std::string pod = CHAMBER_TRY(kubernetes::await_running_pod(*cluster.kubectl, file.home.name_space,
                                                                    job_name(id), Deadline::in(kHarnessPodStarts),
                                                                    [is_run] { return is_run && interrupted(); }));
  auto [from_us, to_pod] = CHAMBER_TRY(new_pipe());
  auto [from_pod, to_us] = CHAMBER_TRY(new_pipe());
  const Fd errors(memfd_create("kubectl", MFD_CLOEXEC));
  const Process relay =
      CHAMBER_TRY(cluster.kubectl->start({"exec", "--stdin", "--namespace", file.home.name_space, pod, "--container",
                                          kAttachedName, "--", "chamber", attach::kHostCommand, kRelayWord},
                                         from_us.get(), to_us.get(), errors.get()));
  from_us.reset();
  to_us.reset();
  request.update({{"version", version()}, {"id", id}, {"file", file.name}, {"text", file.text}});
  Result<json> answer = [&, input = std::move(from_pod), output = std::move(to_pod)]() mutable {
    LineChannel channel(std::move(input), std::move(output));
    return converse(channel, request, folder, on_event);
  }();
  if (!relay.wait(Deadline::in(std::chrono::seconds(2)))) CHAMBER_CHECK(relay.signal(SIGKILL));
  if (!answer)
    return fail(ErrorKind::kHarness, "the harness pod {} is lost: {}. {}", pod, answer.error().message(),
                text_in(errors));
  if (answer->contains("error")) return tl::unexpected(error_from_json(answer->at("error")));
  return answer;
}

Result<void> remove_attached_run(const AttachedCluster& cluster, const std::string& id, const CellEvent& on_event) {
  const std::string reaper = id + "-reap";
  CHAMBER_CHECK(remove_job(cluster, job_name(id)));
  CHAMBER_CHECK(remove_job(cluster, job_name(reaper)));
  const std::vector<attach::TestData> recorded = CHAMBER_TRY(cluster.home().recorded());
  if (std::ranges::count(recorded, id, &attach::TestData::run_id) == 0) return {};
  return reap_in_job(cluster, reaper, on_event);
}

Result<std::vector<attach::TestData>> reap_attached(const AttachedCluster& cluster, const CellEvent& on_event) {
  std::vector<attach::TestData> recorded = CHAMBER_TRY(cluster.home().recorded());
  if (!recorded.empty()) CHAMBER_CHECK(reap_in_job(cluster, new_attached_run_id() + "-reap", on_event));
  return recorded;
}

OutsideThing attached_run_entry(const std::string& id, const fs::path& file) {
  return {kAttachedRun, fmt::format("{}{}{}", id, kEntrySeparator, file.string())};
}

Result<void> remove_attached_entry(const OutsideThing& entry) {
  const std::size_t end = entry.name.find(kEntrySeparator);
  if (end == std::string::npos) return fail(ErrorKind::kHarness, "the ledger entry names no attach file");
  attach::AttachFile file =
      CHAMBER_TRY(attach::read_attach_file(entry.name.substr(end + kEntrySeparator.size()), definitions()));
  return remove_attached_run(CHAMBER_TRY(AttachedCluster::open(std::move(file))), entry.name.substr(0, end), {});
}

}  // namespace chamber
