// The part of a substrate that reads and changes Kubernetes objects of any kind.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <string_view>

#include "harness/base/clock.h"
#include "harness/base/result.h"

namespace chamber {

struct ObjectName {
  std::string api_version;  // "apps/v1"
  std::string kind;
  std::string name_space;  // empty: a kind without one; in a list, all namespaces
  std::string name = {};
  std::string subresource = {};  // "status"

  bool operator==(const ObjectName&) const = default;
};

enum class KindScope { kNotServed, kCluster, kNamespace };

// A JSON merge patch (RFC 7386) replaces lists. A strategic one merges them, and custom resources reject it.
// kApply is server-side apply, which takes over the fields of other managers.
enum class PatchType { kMerge, kStrategic, kApply };

struct WriteOptions {
  bool dry_run = false;
  PatchType patch_type = PatchType::kMerge;
};

struct DeleteOptions {
  std::string uid = {};             // if set, another object of that name is a Conflict
  std::string propagation = {};     // "Background", "Foreground" or "Orphan"; empty: the kind's default
  std::optional<int> grace_s = {};  // of a pod, in place of its own grace period
};

// Any thread. An error is kUnavailable when a later attempt may succeed, such as while a webhook starts, and kInput
// when the API server rejects the request. kubernetes::failed_with() asks for the server's reason. A throttled
// request is sent again until the deadline. Each write returns the stored object.
class Objects {
 public:
  // None: the usual time for one call over this connection.
  using Until = std::optional<Deadline>;

  virtual ~Objects() = default;
  // These two ignore the name and the namespace.
  virtual Result<KindScope> scope_of(const ObjectName& kind, Until deadline = {}) = 0;
  Result<bool> serves(const ObjectName& kind, Until deadline = {}) {
    return CHAMBER_TRY(scope_of(kind, deadline)) != KindScope::kNotServed;
  }

  virtual Result<nlohmann::json> get(const ObjectName& object, Until deadline = {}) = 0;
  // The same, but JSON null when it does not exist.
  virtual Result<nlohmann::json> find(const ObjectName& object, Until deadline = {}) = 0;
  // An array of the objects of this kind that match selectors such as "app=web,tier=db". An empty one matches all.
  virtual Result<nlohmann::json> list(const ObjectName& kind, std::string_view labels = {}, Until deadline = {},
                                      std::string_view field_selector = {}) = 0;
  virtual Result<std::string> last_log_line(const ObjectName& pod) = 0;

  // By POST. The name in `place` is used only with a subresource.
  virtual Result<nlohmann::json> create(const ObjectName& place, const nlohmann::json& body, Until deadline = {},
                                        WriteOptions options = {}) = 0;
  // A Conflict if the body has an old resourceVersion.
  virtual Result<nlohmann::json> replace(const ObjectName& object, const nlohmann::json& body, Until deadline = {},
                                         WriteOptions options = {}) = 0;
  virtual Result<nlohmann::json> patch(const ObjectName& object, const nlohmann::json& body, Until deadline = {},
                                       WriteOptions options = {}) = 0;
  // By server-side apply.
  virtual Result<nlohmann::json> apply(const nlohmann::json& object, Until deadline = {}) = 0;
  // Does not wait until it is gone. No error when it does not exist.
  virtual Result<void> remove(const ObjectName& object, Until deadline = {}, const DeleteOptions& options = {}) = 0;
};

}  // namespace chamber
