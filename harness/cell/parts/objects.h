// The part of a substrate that reads and changes Kubernetes objects of any kind, as the cluster's administrator.
#pragma once

#include <nlohmann/json_fwd.hpp>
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
};

// Any thread. An error is kUnavailable when a later attempt may succeed, such as while a webhook starts, and kInput
// when the API server rejects the request.
class Objects {
 public:
  virtual ~Objects() = default;
  // Whether the API server has this kind now. Its name and namespace are ignored.
  virtual Result<bool> serves(const ObjectName& kind, Deadline deadline) = 0;
  // By server-side apply. Returns the stored object.
  virtual Result<nlohmann::json> apply(const nlohmann::json& object, Deadline deadline) = 0;
  // JSON null when it does not exist.
  virtual Result<nlohmann::json> find(const ObjectName& object, Deadline deadline) = 0;
  // An array of the objects of this kind that match a selector such as "app=web,tier=db". An empty one matches all.
  virtual Result<nlohmann::json> list(const ObjectName& kind, std::string_view selector, Deadline deadline) = 0;
  // By a JSON merge patch (RFC 7386). Returns the stored object.
  virtual Result<nlohmann::json> patch(const ObjectName& object, const nlohmann::json& patch, Deadline deadline) = 0;
  // Does not wait until it is gone. No error when it does not exist.
  virtual Result<void> remove(const ObjectName& object, Deadline deadline) = 0;
  // Any other request, such as a review or a subresource. `path` starts with /api or /apis.
  virtual Result<nlohmann::json> call(std::string_view method, std::string_view path, const nlohmann::json& body,
                                      Deadline deadline) = 0;
};

}  // namespace chamber
