// A team's own service on Kubernetes: as an image that chamber runs, and as pods that the team's manifests install.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>
#include <string>

#include "harness/base/test_built_program.h"
#include "harness/base/test_capability.h"
#include "harness/cli/on_kind/test_kind_cells.h"

namespace chamber::test {
namespace {

using nlohmann::json;
using testing::HasSubstr;
using testing::IsSupersetOf;
using testing::Pair;

constexpr const char* kOwnImage = "chamber-test/numbers:dev";

constexpr const char* kNumbersService = R"(image: chamber-test/numbers:dev
port: 80
ready: /health
migrate: [numbers, migrate]
workloads:
  all: {model: set, read: {get: /list, value: /numbers}, add: {post: "/add/${value}"}}
)";

constexpr const char* kOwnCommands = R"(tests:
  smoke: {run: [numbers, has, /node/secrets/environment]}
actions:
  mark: {apply: [numbers, make, /dev/shm/mark], proof: [numbers, has, /dev/shm/mark], undo: [numbers, remove, /dev/shm/mark]}
)";

constexpr const char* kShopService = R"(pods: app=shop
port: 8000
ready: /health
workloads:
  pages: {operations: {home: {get: /}}}
)";

// The server is the second container, and the first runs the same program.
constexpr const char* kShopManifests = R"(apiVersion: apps/v1
kind: Deployment
metadata: {name: storefront}
spec:
  replicas: 2
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec:
      containers:
        - name: metrics
          image: chamber-test/numbers:dev
          env: [{name: PORT, value: "9000"}, {name: DATA, value: /dev/null}]
        - name: web
          image: chamber-test/numbers:dev
          env: [{name: PORT, value: "8000"}, {name: DATA, value: /dev/null}]
          ports: [{containerPort: 8000}]
          readinessProbe: {httpGet: {path: /health, port: 8000}, periodSeconds: 1, failureThreshold: 1}
---
apiVersion: v1
kind: Service
metadata: {name: storefront}
spec:
  selector: {app: shop}
  ports: [{port: 80, targetPort: 8000}]
)";

class OwnServices : public KindCells {
 protected:
  // The image has one static program: no shell, no C library, no users.
  void SetUp() override {
    ASSERT_NO_FATAL_FAILURE(KindCells::SetUp());
    for (const char* name : {".chamber/services", "image/app", "image/opt/bin"}) fs::create_directories(root_ / name);
    environment_["CHAMBER_PROJECT"] = root_ / ".chamber";
    fs::copy_file(built_program("chamber_test_service"), root_ / "image/opt/bin/numbers");
    output_of({"tar", "--mode=0755", "-C", root_ / "image", "-cf", root_ / "image.tar", "app", "opt"});
    output_of({"docker", "import", R"(--change=ENTRYPOINT ["numbers"])", R"(--change=CMD ["serve"])",
               "--change=WORKDIR /app", "--change=ENV PATH=/opt/bin FROM_IMAGE=yes", root_ / "image.tar", kOwnImage});
  }
  void TearDown() override {
    output_of({"docker", "image", "rm", kOwnImage});
    KindCells::TearDown();
  }

  void add_service(const std::string& name, const std::string& text) {
    write(".chamber/services/" + name + ".yaml", text);
  }
  fs::path write_scenario(const std::string& text) { return write("ours.yaml", "name: ours\nabout: A test.\n" + text); }
  fs::path write_platform() {
    write("shop.yaml", kShopManifests);
    return write("platform.yaml", "kubernetes: {nodes: 1}\nsource: [{manifests: shop.yaml, namespace: sales}]\n");
  }

  [[nodiscard]] std::map<std::string, std::string> judgements() const {
    const json verdict = json_of(only_folder() / "verdict.json");
    std::map<std::string, std::string> all;
    for (const json& result : verdict.at("results")) all[result.at("check")] = result.at("judgement");
    return all;
  }
};

// Two services of one image share the cluster. One writes its numbers to its volume, and the other is broken.
TEST_F(OwnServices, AnImageSurvivesFaultsAndItsBrokenFormLosesData) {
  add_service("numbers", std::string(kNumbersService) + kOwnCommands + R"(needs: [vault]
secrets: [pepper]
environment: {DATA: /node/data/numbers, EXITS_AT: "20", NEEDS: "${secrets.pepper_file}"}
)");
  add_service("forgetful", std::string(kNumbersService) + "environment: {DATA: /node/data/numbers, KEEPS: memory}\n");
  const fs::path scenario = write_scenario(R"(stack: {vault: 1, numbers: 1, forgetful: 1}
load:
  - {workload: numbers.all, rate: 20/s, timeout: 1s}
  - {workload: forgetful.all, rate: 20/s, timeout: 1s}
faults:
  - {at: 3s, do: kill, target: forgetful-0, for: 1s}
  - {at: 7s, do: numbers.mark, target: numbers-0, for: 1s}
  - {at: 10s, do: kill, target: numbers-0, for: 1s}
  - {at: 15s, do: pause, target: numbers-0, for: 2s}
  - {at: 18s, do: partition, target: numbers-0, to: vault.all, for: 2s}
  - {at: 22s, do: delete_pod, target: numbers-0}
duration: 40s
checks: [{no_lost_acks: numbers.all}, {no_lost_acks: forgetful.all}, {passes: numbers.smoke}]
)");
  const Ended rendered = chamber({"render", "--on", "kind", scenario});
  EXPECT_EQ(rendered.code, 0) << rendered.err;
  EXPECT_THAT(rendered.out, HasSubstr(R"("name": "numbers-to-vault-api-egress")"));
  const Ended run = chamber({"run", scenario, "--on", "kind"});
  if (starved(run)) CHAMBER_LACKS(run.out);
  ASSERT_EQ(run.code, 1) << run.err << run.out;
  EXPECT_THAT(judgements(),
              IsSupersetOf({Pair("no_lost_acks numbers.all", "pass"), Pair("passes numbers.smoke", "pass"),
                            Pair("no_lost_acks forgetful.all", "fail"), Pair("faults proved", "pass"),
                            Pair("nodes recovered", "pass"), Pair("no_secret_leaked", "pass")}))
      << run.out;
  EXPECT_THAT(run.err, HasSubstr("restarts of numbers: 1;"));
}

TEST_F(OwnServices, AnImageReachesTheIssuerOnLocalhostWhileALoadBalancerIsDown) {
  add_service("numbers", std::string(kNumbersService) + R"(needs: [identity]
environment: {DATA: /node/data/numbers}
tests:
  issuer: {run: [numbers, tls, "8443"]}
actions:
  ask: {apply: [numbers, make, /dev/shm/asked], proof: [numbers, has, /dev/shm/asked], holds: [numbers, tls, "8443"]}
)");
  const fs::path scenario = write_scenario(R"(stack: {numbers: 1, vault: 1, postgres: 1, identity: 1, loadbalancer: 2}
load: [{workload: numbers.all, rate: 20/s, timeout: 1s}]
faults:
  - {at: 2s, do: kill, target: loadbalancer-0, for: 10s}
  - {at: 4s, do: numbers.ask, target: numbers-0}
duration: 18s
checks: [{no_lost_acks: numbers.all}, {passes: numbers.issuer}, {upheld: numbers.ask}]
)");
  const Ended run = chamber({"run", scenario, "--on", "kind"});
  if (starved(run)) CHAMBER_LACKS(run.out);
  ASSERT_EQ(run.code, 0) << run.err << run.out;
  EXPECT_THAT(judgements(), IsSupersetOf({Pair("passes numbers.issuer", "pass"), Pair("upheld numbers.ask", "pass")}));
}

// The faults after the deletion can only be proved on the Deployment's next pod.
TEST_F(OwnServices, ADeploymentsNextPodTakesOverItsNode) {
  add_service("shop", std::string(kShopService) + kOwnCommands);
  const fs::path scenario = write_scenario(R"(stack: {shop: 2}
load: [{workload: shop.pages, rate: 20/s, timeout: 1s}]
faults:
  - {at: 2s, do: delete_pod, target: shop-0}
  - {at: 16s, do: kill, target: shop-0, for: 2s}
  - {at: 26s, do: pause, target: shop-0, for: 2s}
  - {at: 30s, do: partition, target: shop-0, to: shop-1, for: 2s}
  - {at: 33s, do: shop.mark, target: shop-0, for: 1s}
duration: 38s
checks: [{outage: shop.pages, at_most: 5s}, {passes: shop.smoke}]
)");
  const Ended run = chamber({"run", scenario, "--on", write_platform()});
  if (starved(run)) CHAMBER_LACKS(run.out);
  ASSERT_EQ(run.code, 0) << run.err << run.out;
  EXPECT_THAT(judgements(), IsSupersetOf({Pair("outage shop.pages", "pass"), Pair("passes shop.smoke", "pass"),
                                          Pair("faults proved", "pass"), Pair("nodes recovered", "pass")}));
  EXPECT_THAT(json_of(only_folder() / "run.json").at("platform").at("found").dump(),
              HasSubstr("clients go to storefront.sales.svc:80"));
  EXPECT_THAT(run.err, testing::Not(HasSubstr("restarts of shop")));
}

TEST_F(OwnServices, SaysWhatIsMissingBeforeItCreatesACluster) {
  const fs::path scenario = write_scenario(
      "stack: {shop: 2}\nload: [{workload: shop.pages, rate: 20/s}]\nduration: 5s\n"
      "checks: [{outage: shop.pages, at_most: 5s}]\n");
  const std::string platform = write_platform();
  const std::vector<std::array<std::string, 3>> cases{
      {"image: chamber-test/absent:dev", "kind", "has no image chamber-test/absent:dev; build or pull it first"},
      {"image: ../containers", "kind", "shop.yaml:1:8: this is not the name of an image"},
      {"pods: app=shop", "kind", "shop.yaml:1:7: only a platform has these pods"},
      {"pods: app=shpo", platform, "shop.yaml:1:7: no pod of " + platform + " has the label app=shpo"}};
  for (const auto& [line, on, message] : cases) {
    const std::string rest = kShopService;
    add_service("shop", line + rest.substr(rest.find('\n')));
    const Ended run = chamber({"run", scenario, "--on", on});
    EXPECT_EQ(run.code, 2) << line;
    EXPECT_THAT(run.err, HasSubstr(message));
    EXPECT_THAT(run.err, HasSubstr(".chamber/services/shop.yaml:1:"));
    EXPECT_TRUE(folders().empty()) << line;
  }
}

}  // namespace
}  // namespace chamber::test
