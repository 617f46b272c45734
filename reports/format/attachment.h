// How JUnit files name the files that belong to a case. GitLab reads [[ATTACHMENT|path]] from the project's folder on,
// and so does Jenkins from its workspace; both read it from the output of a case, GitLab only of one that failed.
#pragma once

#include <filesystem>
#include <string>

namespace chamber {

// The checkout of the job as GitLab and Jenkins name it in the environment; the current folder anywhere else.
[[nodiscard]] std::filesystem::path ci_workspace();

// A file as it is seen from a folder; whole when it lies outside of it.
[[nodiscard]] std::filesystem::path seen_from(const std::filesystem::path& folder, const std::filesystem::path& file);

// The line that attaches it. Empty for an empty path.
[[nodiscard]] std::string attachment(const std::filesystem::path& file);

}  // namespace chamber
