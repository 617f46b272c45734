// How the sources of a team's platform depend on each other, as far as their manifests show it. Needs no cluster.
#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <vector>

#include "fixtures/kubernetes/discovery/recogniser.h"
#include "fixtures/kubernetes/sources/rendered.h"
#include "fixtures/substrates/kind/cluster/install_plan.h"

namespace chamber {

class Releases {
 public:
  using Indices = std::set<std::size_t>;  // into the sources
  using Names = std::set<std::string>;

  // If a source cannot be examined, such as a command, each depends on all before it, and none can be left out.
  Releases(const std::vector<kubernetes::RenderedSource>& sources, const kubernetes::Hints& hints);

  [[nodiscard]] Indices all() const;
  // All but those that only other components need.
  [[nodiscard]] Indices needed_by(const Names& components) const;
  // The order in which these are installed.
  [[nodiscard]] std::vector<kind::InstallStep> steps_for(const Indices& wanted) const;
  // Of the servers, without their operator.
  [[nodiscard]] Names namespaces_of(const std::string& component) const;

  // Servers are removed with their namespace, because their volumes and their state are in objects that no manifest
  // has.
  struct Removal {
    Names namespaces;
    Indices gone = {};     // had pods there, or depend on a source that had
    Indices damaged = {};  // lose some objects, and are applied again
    Names components = {};
    bool is_possible = true;  // false: it takes a new cluster
  };
  [[nodiscard]] Removal removal_of(Names namespaces, const Indices& installed) const;

  struct Release {
    Names components;       // whose servers it has
    Names operated;         // whose operator it has
    Names namespaces;       // of all its objects
    Names pod_namespaces;   // of its pods
    Indices uses;           // it does not work without them; they may come later
    Indices after;          // earlier ones, which must be installed first
    bool is_added = false;  // by chamber, for Secrets and stand-ins
  };

 private:
  [[nodiscard]] Indices with_used(Indices some) const;

  std::vector<Release> releases_;
  bool is_known_ = true;
};

}  // namespace chamber
