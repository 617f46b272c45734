// What other values for its charts change in a platform that is installed. Needs no cluster.
#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <vector>

#include "fixtures/kubernetes/change/deployer.h"
#include "fixtures/kubernetes/platform_file.h"

namespace chamber {

struct ValueChange {
  std::vector<std::string> values;  // see RenderSettings
  kubernetes::RevisionStep step = {};
  std::set<std::size_t> sources = {};  // that it changes
};

// Generated values stay as they are in `installed`. kInput when the values do not render, or change nothing.
[[nodiscard]] Result<ValueChange> change_by_values(kubernetes::PlatformFile platform,
                                                   const kubernetes::Revision& installed,
                                                   const std::vector<std::string>& values);

}  // namespace chamber
