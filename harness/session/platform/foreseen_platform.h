// What a platform file will bring, without a cluster: so that what can't be run there is said before one is made.
#pragma once

#include "fixtures/kind/cluster/image_catalogue.h"
#include "fixtures/servers/surroundings.h"
#include "harness/session/platform/team_platform.h"

namespace chamber {

// By the team's own `helm template` and `kubectl kustomize`, and its files. What can't be read makes it less than
// `whole` and is no error: a chart may ask the cluster, and installing says what is wrong in the tool's own words.
[[nodiscard]] TeamPlatform foresee(const kubernetes::PlatformFile& platform, const servers::Surroundings& surroundings);

// The images that one source is going to use, as far as its manifests tell.
[[nodiscard]] std::vector<std::string> foreseen_images(const kubernetes::SourceEntry& source,
                                                       const kubernetes::PlatformFile& platform,
                                                       const kind::ImageCatalogue& images,
                                                       const servers::Surroundings& surroundings);

}  // namespace chamber
