// What each kind of source renders to, with the real helm, kustomize and helmfile.
#include "fixtures/kubernetes/platform_file.h"
#include "fixtures/kubernetes/sources/render/yaml.h"
#include "fixtures/registry/registry.h"
#include "harness/cli/platforms/test_repository.h"
#include "harness/session/platform/render_tools.h"

namespace chamber::test {
namespace {

using nlohmann::json;
using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;

class Rendering : public RepositoryTest {
 protected:
  // The error, or "".
  std::string render() {
    const auto file = kubernetes::read_platform(platform(), known_components());
    if (!file) return file.error().message();
    const auto tools = RenderTools::open(surroundings()).value();
    const auto rendered = kubernetes::render_platform(*file, tools->renderer());
    if (!rendered) return rendered.error().message();
    sources_ = *rendered;
    changes_.clear();
    for (const Clue& change : tools->renderer().changes) changes_ += change.fact + "\n";
    for (const Clue& warning : tools->renderer().warnings) changes_ += warning.fact + "\n";
    return "";
  }
  [[nodiscard]] std::vector<std::string> order() const {
    std::vector<std::string> names;
    for (const auto& source : sources_) names.push_back(source.about);
    return names;
  }
  [[nodiscard]] kubernetes::Manifest manifest(const std::string& kind, const std::string& name) const {
    for (const auto& source : sources_) {
      for (const auto& one : source.manifests) {
        if (one.object["kind"] == kind && one.object["metadata"]["name"] == name) return one;
      }
    }
    return {};
  }
  [[nodiscard]] json probe(const std::string& release) const {
    return json::parse(manifest("ConfigMap", release + "-probe").object.at("data").at("values").get<std::string>());
  }
  void shell(const std::string& script) {
    SpawnOptions options;
    options.arguments = {"/bin/sh", "-ec", script};
    options.environment = environment_;
    options.environment["HOME"] = root_ / "empty";
    options.working_directory = root_;
    const auto ran = run_program(options, "", Deadline::in(std::chrono::minutes(1))).value();
    ASSERT_TRUE(ran.status.success()) << ran.output;
  }

  std::vector<kubernetes::RenderedSource> sources_;
  std::string changes_;
};

// Runs the cases in a file of rules/, whose README has the format.
class RenderingRules : public Rendering {
 protected:
  void check_all(const fs::path& file) {
    const json all = kubernetes::rendering::read_map(file).value();
    ASSERT_FALSE(all.at("cases").empty());
    for (const auto& [name, one] : kubernetes::fields::entries(all, "cases")) {
      SCOPED_TRACE(name);
      json merged = all.at("common");
      kubernetes::rendering::merge_values(merged, one);
      fs::remove_all(root_ / "repo");
      for (const auto& [path, content] : kubernetes::fields::entries(merged, "files")) {
        put(path, content.is_string() ? content.get<std::string>() : content.dump(2));
      }
      put_platform("source: [" + merged.at("source").dump() +
                   "]\nvariables: " + merged.value("variables", json::object()).dump());
      check_case(merged);
    }
  }
  static fs::path rules() { return cases().parent_path() / "rules"; }

 private:
  void check_case(const json& expected) {
    const std::string error = render();
    ASSERT_EQ(!error.empty(), expected.contains("error")) << error;
    EXPECT_THAT(error, HasSubstr(expected.value("error", "")));
    if (!error.empty()) return;
    EXPECT_THAT(changes_, HasSubstr(expected.value("reports", "")));
    json objects = json::object();
    for (const auto& source : sources_) {
      for (const auto& one : source.manifests) {
        objects[one.object.value("kind", "") + " " + kubernetes::fields::text(one.object, "metadata/name")] =
            one.object;
      }
    }
    EXPECT_EQ(json::diff(expected.value("objects", objects), objects).dump(), "[]");
    for (const auto& [path, value] : kubernetes::fields::entries(expected, "fields")) {
      EXPECT_EQ(kubernetes::fields::at(objects, path).dump(), value.dump()) << path;
    }
  }
};

// ci/flux_comparison passes what the real controllers applied.
TEST_F(RenderingRules, OfKustomizations) {
  check_all(surroundings().variable("FLUX_CASES").value_or(rules() / "kustomization.yaml"));
}

TEST_F(RenderingRules, OfHelmReleases) {
  check_all(rules() / "helm-release.yaml");
}

TEST_F(RenderingRules, OfApplications) {
  check_all(rules() / "application.yaml");
}

TEST_F(RenderingRules, OfApplicationSets) {
  check_all(rules() / "application-set.yaml");
}

TEST_F(Rendering, ACommandGetsOnlyTheVariablesThatItInherits) {
  environment_["VAULT_TOKEN"] = "production";
  const std::string source =
      R"(source: [{render: 'echo "{apiVersion: v1, kind: Namespace, metadata: {name: $VAULT_TOKEN}}"')";
  put_platform(source + "}]");
  EXPECT_THAT(render(), testing::AllOf(HasSubstr("VAULT_TOKEN: "), HasSubstr("`inherit: [")));
  put_platform(source + ", inherit: [VAULT_TOKEN]}]");
  EXPECT_EQ(render(), "");
}

TEST_F(Rendering, Helm3GetsAWarning) {
  put("bin/helm", fmt::format("#!/bin/sh\n[ $1 = version ] && exec echo v3.19.0\nexec {} \"$@\"\n",
                              surroundings().find_program("helm")->string()));
  fs::permissions(root_ / "repo/bin/helm", fs::perms::owner_all);
  environment_["PATH"].insert(0, (root_ / "repo/bin:").string());
  put("cluster/all.yaml", kHelmRepository + helm_release("a", "vault"));
  put_platform("source: [{flux: ../cluster}]");
  ASSERT_EQ(render(), "");
  EXPECT_THAT(changes_, HasSubstr("rendered by Helm 3"));
}

TEST_F(Rendering, FluxValuesComeFromOverlaysConfigMapsAndVariables) {
  put("clusters/prod/sources.yaml", kHelmRepository);
  put("clusters/prod/settings.yaml",
      "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings, namespace: flux-system}, data: {NODES: '5'}}");
  put("clusters/prod/apps.yaml",
      flux_kustomization("apps", "./apps/prod",
                         "postBuild: {substitute: {ZONE: a}, substituteFrom: [{kind: ConfigMap, name: settings}, "
                         "{kind: Secret, name: by-hand}]}, patches: [{target: {kind: HelmRelease}, patch: '- {op: add, "
                         "path: /spec/values/probe/patched, value: true}'}]"));
  put("apps/base/kustomization.yaml", "resources: [release.yaml]");
  put("apps/base/release.yaml", "# a comment\n" + helm_release("safe", "vault", R"(
        valuesFrom: [{kind: ConfigMap, name: more}, {kind: Secret, name: word, valuesKey: w, targetPath: probe.word}],
        postRenderers: [{kustomize: {images: [{name: hashicorp/vault, newTag: "9"}]}}],
        values: {probe: {nodes: "${NODES}", zone: "z-${ZONE}", size: "${SIZE:=1Gi}", host: "${DOMAIN}", kept: "$${X}",
                         last: inline}})"));
  put("apps/prod/kustomization.yaml",
      "resources: [../base, word.yaml]\ngeneratorOptions: {disableNameSuffixHash: true}\n"
      "configMapGenerator: [{name: more, namespace: team, files: [values.yaml]}]");
  put("apps/prod/values.yaml", "probe: {last: file, file: 1}");
  put("apps/prod/word.yaml",
      "{apiVersion: v1, kind: Secret, metadata: {name: word, namespace: team}, data: {w: aGk=}}");
  put_platform("source: [{flux: ../clusters/prod, only: [safe]}]\nvariables: {ZONE: b}");
  ASSERT_EQ(render(), "");
  EXPECT_EQ(probe("safe"), json::parse(R"({"nodes": 5, "zone": "z-b", "size": "1Gi", "host": "unset-domain",
      "kept": "${X}", "last": "inline", "file": 1, "word": "hi", "patched": true})"));
  EXPECT_THAT(changes_, HasSubstr("variables: {DOMAIN: VALUE}"));
  EXPECT_THAT(manifest("StatefulSet", "safe").object.dump(), HasSubstr("hashicorp/vault:9"));
  EXPECT_THAT(manifest("StatefulSet", "safe").origin, testing::EndsWith("apps/base/release.yaml:3"));
}

TEST_F(Rendering, OnlyWhatIsNamedAndWhatItRefersToIsTakenInDependencyOrder) {
  put("cluster/all.yaml", kHelmRepository + flux_kustomization("late", "late", "dependsOn: [{name: between}]") +
                              flux_kustomization("between", "broken", "dependsOn: [{name: early}]") +
                              flux_kustomization("early", "early") + flux_kustomization("keys", "keys"));
  put("late/r.yaml", helm_release("second", "vault", "values: {server: {secret: tls}}") + helm_release("shop", "shop"));
  put("early/r.yaml", helm_release("first", "vault"));
  put("broken/kustomization.yaml", "resources: [gone.yaml]");
  put("keys/all.yaml",
      "{apiVersion: cert-manager.io/v1, kind: Certificate, metadata: {name: c, namespace: team}, spec: {secretName: "
      "tls}}"
      "\n---\n{apiVersion: v1, kind: Secret, metadata: {name: tls, namespace: elsewhere}}");
  put_platform("source: [{flux: ../cluster, only: [second, HelmRelease/team/first]}]");
  ASSERT_EQ(render(), "");
  EXPECT_THAT(order(), ElementsAre("HelmRelease team/first", "the objects that HelmRelease team/second refers to",
                                   "HelmRelease team/second"));
  EXPECT_EQ(sources_[1].manifests.size(), 1U);
  EXPECT_TRUE(manifest("Certificate", "c").object.is_object());

  put_platform("source: [{flux: ../cluster, only: [HelmRelease/team/frist]}]");
  EXPECT_THAT(render(), AllOf(HasSubstr("platform.yaml:1:10"), HasSubstr("did you mean \"HelmRelease/team/first\"")));
  put_platform("source: [{flux: ../cluster}]");
  EXPECT_THAT(render(), AllOf(HasSubstr("Kustomization flux-system/between"), HasSubstr("gone.yaml")));
}

TEST_F(Rendering, ALargeRepositoryIsNotBuiltAsAWhole) {
  std::string cluster = kHelmRepository + flux_kustomization("safe", "safe");
  for (int i = 0; i < 500; ++i) {
    const std::string name = fmt::format("app{}", i);
    cluster += flux_kustomization(name, name, "targetNamespace: " + name);
    put(name + "/kustomization.yaml", "resources: [r.yaml]");
    put(name + "/r.yaml", helm_release(name, name, "values: {secretStore: safe}"));
  }
  put("cluster/all.yaml", cluster);
  put("safe/kustomization.yaml", "resources: [r.yaml]");
  put("safe/r.yaml", helm_release("safe", "vault", "values: {server: {secret: safe}}"));
  put_platform("source: [{flux: ../cluster, only: [safe]}]");
  const auto tools = RenderTools::open(surroundings()).value();
  int builds = 0;
  tools->renderer().upstream = [&builds, call = tools->renderer().upstream](const std::string& operation,
                                                                            const json& input) {
    builds += operation == "kustomize" ? 1 : 0;
    return call(operation, input);
  };
  ASSERT_TRUE(kubernetes::render_platform(kubernetes::read_platform(platform(), known_components()).value(),
                                          tools->renderer()));
  EXPECT_EQ(builds, 1);
}

TEST_F(Rendering, ACycleOfDependsOnIsAnError) {
  put("cluster/all.yaml", kHelmRepository + helm_release("a", "vault", "dependsOn: [{name: b}]") +
                              helm_release("b", "vault", "dependsOn: [{name: a}]"));
  put_platform("source: [{flux: ../cluster}]");
  EXPECT_THAT(render(), HasSubstr("depends on itself"));
}

TEST_F(Rendering, FluxChartsComeFromOciAndFromGit) {
  shell("mkdir other; cp -r " + (cases() / "charts").string() +
        " other; cd other; git init -q; git add .; git -c user.name=t -c user.email=t@t commit -qm c; git tag v1");
  put("cluster/all.yaml", R"(
{apiVersion: source.toolkit.fluxcd.io/v1, kind: OCIRepository, metadata: {name: o}, spec: {url: "oci://r.example.test/vault", ref: {tag: 1.0.0}}}
---
{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: a}, spec: {targetNamespace: t, chartRef: {kind: OCIRepository, name: o}}}
---
{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: b}, spec: {chart: {spec: {chart: ./charts/vault, sourceRef: {kind: GitRepository, name: g}}}}}
---
{apiVersion: source.toolkit.fluxcd.io/v1, kind: GitRepository, metadata: {name: g}, spec: {ref: {tag: v1}, url: "file://)" +
                              (root_ / "other").string() + "\"}}");
  put(".chamber/platform.yaml", "source: [{flux: ../cluster}]\ncharts: {\"oci://r.example.test/vault\": " +
                                    (cases() / "charts/vault").string() + "}");
  ASSERT_EQ(render(), "");
  EXPECT_EQ(manifest("ConfigMap", "t-a-probe").object["metadata"]["namespace"], "t");
  EXPECT_TRUE(manifest("StatefulSet", "b").object.is_object());
  EXPECT_THAT(changes_, AllOf(HasSubstr("r.example.test/vault 1.0.0 is replaced by"), HasSubstr("version 0.32.0")));
}

TEST_F(Rendering, ArgoCdValuesHaveTheirPrecedenceAndWavesTheirOrder) {
  put("root.yaml", argo_application("root", "{repoURL: 'https://git.example.test/a/b.git', path: apps}"));
  put("apps/all.yaml",
      argo_application("safe", R"(
      {repoURL: 'https://charts.example.test', chart: vault, helm: {valueFiles: [$own/values/v.yaml],
        values: 'probe: {ignored: 1}', valuesObject: {probe: {b: object, c: object}},
        parameters: [{name: probe.c, value: 'x,y'}, {name: probe.d, value: '1', forceString: true}]}},
      {repoURL: 'https://git.example.test/a/b.git', ref: own})",
                       2) +
          argo_application("early", "{repoURL: r.example.test, chart: vault, helm: {values: 'probe: {e: 1}'}}", -1));
  put("values/v.yaml", "probe: {a: file, b: file}");
  put_platform("source: [{argocd: ../root.yaml}]");
  ASSERT_EQ(render(), "");
  EXPECT_THAT(order(), ElementsAre("Application team/early", "Application team/safe")) << "by wave";
  EXPECT_EQ(probe("safe"), json::parse(R"({"a": "file", "b": "object", "c": "x,y", "d": "1"})"));
  EXPECT_EQ(probe("early"), json::parse(R"({"e": 1})"));
}

TEST_F(Rendering, ApplicationSetsAreGenerated) {
  const auto set = [](const std::string& name, const std::string& spec, const std::string& application) {
    return "---\n{apiVersion: argoproj.io/v1alpha1, kind: ApplicationSet, metadata: {name: " + name + "}, spec: {" +
           spec + ", template: {metadata: {name: '" + application +
           "'}, spec: {destination: {namespace: team}, source: {repoURL: 'https://charts.example.test', chart: "
           "vault}}}}}\n";
  };
  put("envs/eu/config.json", R"({"size": {"name": "big"}})");
  put("envs/us/config.json", "{}");
  put("sets/all.yaml",
      set("a", "generators: [{git: {repoURL: u, directories: [{path: envs/*}, {path: envs/us, exclude: true}]}}]",
          "{{path[0]}}-{{ path.basename }}") +
          set("b",
              "goTemplate: true, generators: [{matrix: {generators: [{list: {elements: [{tier: x}]}}, {git: {repoURL: "
              "u, "
              "files: [{path: envs/**/config.json}]}}]}}]",
              R"({{.tier}}-{{index .path.segments 1}}-{{dig "size" "name" "small" .}})") +
          set("c",
              "generators: [{merge: {mergeKeys: [server], generators: [{clusters: {values: {v: one}}}, {list: "
              "{elements: "
              "[{server: 'https://kubernetes.default.svc', values: {v: two}}]}}]}}]",
              "{{name}}-{{values.v}}"));
  put_platform("source: [{argocd: ../sets}]");
  ASSERT_EQ(render(), "");
  EXPECT_THAT(order(), ElementsAre("Application argocd/envs-eu", "Application argocd/x-eu-big",
                                   "Application argocd/x-us-small", "Application argocd/in-cluster-two"));
  put("sets/all.yaml", set("d", "generators: [{pullRequest: {}}]", "x"));
  EXPECT_THAT(render(), AllOf(HasSubstr("sets/all.yaml:2"), HasSubstr("argocd appset generate")));
}

TEST_F(Rendering, AnUmbrellaChartIsBuiltInACopy) {
  put("all/Chart.yaml", R"({apiVersion: v2, name: all, version: 1.0.0, dependencies: [
      {name: vault, alias: safe, version: 0.1.0, repository: "https://charts.example.test"},
      {name: extra, version: 1.0.0, repository: "https://charts.example.test", condition: extra.enabled}]})");
  put("all/values.yaml", "{extra: {enabled: false}, safe: {probe: {a: 1}}}");
  put_platform("source: [{helm: ../all, values: [{safe: {probe: {b: '2'}}}], set: [safe.probe.c=3]}]");
  ASSERT_EQ(render(), "");
  EXPECT_EQ(probe("all"), json::parse(R"({"a": 1, "b": "2", "c": 3})"));
  EXPECT_FALSE(sources_.front().has_own_installer);
  EXPECT_FALSE(fs::exists(root_ / "repo/all/charts"));
  put_platform("source: [{helm: ../all, set: [extra.enabled=true]}]");
  EXPECT_THAT(render(), HasSubstr("cannot get the chart charts.example.test/extra"));
}

TEST_F(Rendering, KustomizeChartsAreMappedAndPatched) {
  put("base/kustomization.yaml", R"(
resources: ["https://files.example.test/crds.yaml"]
helmCharts: [{name: vault, repo: "https://charts.example.test", releaseName: safe, valuesFile: v.yaml, valuesInline: {probe: {b: 2}}}])");
  put("base/v.yaml", "probe: {a: 1, b: 1}");
  put("prod/kustomization.yaml", "resources: [../base]\nreplicas: [{name: safe, count: 5}]");
  put_platform("source: [{kustomize: ../prod}]");
  ASSERT_EQ(render(), "");
  EXPECT_EQ(probe("safe"), json::parse(R"({"a": 1, "b": 2})"));
  EXPECT_EQ(manifest("StatefulSet", "safe").object["spec"]["replicas"], 5);
  EXPECT_THAT(changes_, HasSubstr("crds.yaml is left out"));
  EXPECT_FALSE(fs::exists(root_ / "repo/base/charts"));
}

TEST_F(Rendering, OfflineNoToolFetchesASchemaOrAPatch) {
  // A tool would refuse this scheme, so the test needs no network even when it fails.
  put("inner/Chart.yaml", "{apiVersion: v2, name: inner, version: 1.0.0}");
  put("inner/values.schema.json", R"({"$ref": "none://schemas.example.test/values.json"})");
  put("outer/Chart.yaml", "{apiVersion: v2, name: outer, version: 1.0.0}");
  shell("helm package -d repo/outer/charts repo/inner");
  for (const std::string chart : {"inner", "outer"}) {
    put_platform("source: [{helm: ../" + chart + "}]");
    ASSERT_EQ(render(), "");
    EXPECT_THAT(changes_, HasSubstr("are not validated"));
    EXPECT_FALSE(sources_.front().has_own_installer);
  }
  put("base/kustomization.yaml", "patches: [{path: 'none://files.example.test/patch.yaml'}]");
  put_platform("source: [{kustomize: ../base}]");
  EXPECT_THAT(render(), HasSubstr("patch.yaml, and downloads are off"));
}

TEST_F(Rendering, ASchemaThatCannotBeFetchedSuggestsOffline) {
  put("chart/Chart.yaml", "{apiVersion: v2, name: chart, version: 1.0.0}");
  put("chart/values.schema.json", R"({"$ref": "none://schemas.example.test/values.json"})");
  put(".chamber/platform.yaml", "source: [{helm: ../chart}]");
  EXPECT_THAT(render(), HasSubstr("write `offline: true` in the platform file"));
  put("chart/templates/all.yaml", R"({{ fail "another mistake" }})");
  EXPECT_THAT(render(), testing::Not(HasSubstr("offline: true")));
}

TEST_F(Rendering, HelmfileReleasesFollowTheirNeeds) {
  put("helmfile.yaml.gotmpl", R"(environments: {prod: {}}
---
repositories: [{name: makers, url: "https://charts.example.test"}]
releases:
  - {name: second, namespace: b, chart: makers/vault, needs: [a/first], values: [{probe: {env: {{ .Environment.Name }} }}]}
  - {name: first, namespace: a, chart: makers/vault}
  - {name: shop, chart: makers/shop}
)");
  put_platform("source: [{helmfile: ../helmfile.yaml.gotmpl, environment: prod, only: [second, first]}]");
  ASSERT_EQ(render(), "");
  EXPECT_THAT(order(), ElementsAre("helmfile release first", "helmfile release second"));
  EXPECT_EQ(sources_.back().name_space, "b");
  EXPECT_EQ(probe("second"), json::parse(R"({"env": "prod"})"));
}

TEST_F(Rendering, ACommandMayPrintJsonOrHelmsChatter) {
  put("out.txt",
      "Pulled: r.example.test/vault:1\nDigest: sha256:0\n---\n"
      R"({"kind": "List", "items": [{"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "s"}}]})");
  put_platform("source: [{render: cat ../out.txt}]");
  ASSERT_EQ(render(), "");
  EXPECT_EQ(sources_.front().manifests.size(), 1U);
  put_platform("source: [{render: 'echo no backend >&2; exit 7'}]");
  EXPECT_THAT(render(), AllOf(HasSubstr("exit code 7"), HasSubstr("no backend")));
}

TEST_F(Rendering, ARemoteChartIsDownloadedOnce) {
  shell("mkdir site; helm package -d site " + (cases() / "charts/vault").string() + "; helm repo index site");
  const Fd said(open((root_ / "server.log").c_str(), O_CREAT | O_WRONLY | O_CLOEXEC, 0600));
  SpawnOptions options;
  options.arguments = {*surroundings().find_program("python3"), "-u", "-m", "http.server", "--bind", "127.0.0.1", "0"};
  options.working_directory = root_ / "site";
  options.standard_output = said.get();
  options.die_with_parent = true;
  const Process server = Process::spawn(options).value();
  std::string url;
  ASSERT_TRUE(eventually({"the server's address", Deadline::in(std::chrono::seconds(30))}, [&]() -> Result<void> {
    const std::string text = text_of(root_ / "server.log");
    if (!text.contains(')')) return fail(ErrorKind::kUnavailable, "{}", text);
    url = text.substr(text.find('(') + 1, text.find(')') - text.find('(') - 1);
    return {};
  }));
  put(".chamber/platform.yaml", "source: [{helm: vault, version: 9.9.9, repo: '" + url + "'}]");
  EXPECT_THAT(render(), AllOf(HasSubstr("helm failed"), HasSubstr("9.9.9"), HasSubstr("charts: DIRECTORY")));
  put(".chamber/platform.yaml", "source: [{helm: vault, version: 0.32.0, repo: '" + url + "'}]");
  EXPECT_EQ(render(), "");
  ASSERT_TRUE(server.signal(SIGKILL) && server.wait(Deadline::in(std::chrono::seconds(30))));
  EXPECT_EQ(render(), "");
  EXPECT_TRUE(manifest("StatefulSet", "vault").object.is_object());

  put(".chamber/platform.yaml",
      "source: [{helm: 'oci://r.example.test/vault:0.32.0'}]\noffline: true\ncharts: ../../site");
  ASSERT_EQ(render(), "") << "an archive in a directory of charts";
  EXPECT_TRUE(manifest("StatefulSet", "vault").object.is_object());
}

TEST_F(Rendering, ABrokenOrHugeFileIsReportedWithItsPlace) {
  put("cluster/all.yaml", flux_kustomization("apps", "apps"));
  put("apps/kustomization.yaml", "resources: [r.yaml]");
  put("apps/r.yaml", "kind: HelmRelease\n---\nmetadata:\n  name: [safe\nspec: }\n");
  put_platform("source: [{flux: ../cluster, only: [safe]}]");
  EXPECT_THAT(render(), testing::ContainsRegex("apps/r.yaml:5:[0-9]+: invalid YAML"));
  put("apps/r.yaml", "# " + std::string(std::size_t{17} << 20U, 'x'));
  EXPECT_THAT(render(), HasSubstr("apps/r.yaml: larger than"));
}

TEST_F(Rendering, TheDirectoryOfAKilledProcessIsRemovedAndThatOfALiveOneIsNot) {
  const auto live = RenderTools::open(surroundings()).value();
  fs::create_directories(root_ / "cache/partial/chamber-render-killed/home");
  RenderTools::open(surroundings()).value();
  EXPECT_THAT(std::vector<fs::path>(fs::directory_iterator(root_ / "cache/partial"), {}),
              ElementsAre(live->renderer().scratch));
}

}  // namespace
}  // namespace chamber::test
