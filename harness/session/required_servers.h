// Whether the servers of a stack are on this machine, and which folders a cell must see for them.
#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include "fixtures/substrates/kind/cluster/image_catalogue.h"
#include "harness/base/result.h"
#include "harness/cell/stack.h"

namespace chamber {

// By name, as --server gives them.
using GivenServers = std::map<std::string, std::filesystem::path>;

// Folders that a cell must see although they may lie under /tmp: the checkout, this program, the cache of servers, and
// those of the servers that the user gives, by --server (`given`) or in the environment. kInput: servers.yaml is wrong.
[[nodiscard]] Result<std::vector<std::filesystem::path>> visible_paths(const GivenServers& given);

// Every server that the stack needs has an image; otherwise kInput.
Result<void> require_images(const Stack& stack, const kind::ImageCatalogue& images);

// Every server that the stack needs is here; otherwise kInput with each way that was tried.
Result<void> require_servers(const Stack& stack, const GivenServers& given);

}  // namespace chamber
