// The environments and platform files that `chamber init` adds to a project, and that `chamber assess` tests first.
#pragma once

#include <filesystem>
#include <functional>
#include <string>

#include "fixtures/kubernetes/sources/survey/survey.h"
#include "harness/base/result.h"
#include "matrix/environments/recognise.h"

namespace chamber {

inline constexpr const char* kFirstEnvironment = "live";
inline constexpr const char* kFirstPlatform = "platform";

// $CHAMBER_PROJECT, else .chamber in the current directory, even where one above it has one: as with `git init`.
[[nodiscard]] std::filesystem::path project_to_begin();

// The project's file without the line that names its schema. Empty if it is missing, or is still the template.
[[nodiscard]] std::string own_text_of(const std::filesystem::path& project, const std::filesystem::path& name);

// The text of the project's matrix/environments.yaml with this environment, which is the default of a new file. kInput
// if the file has another environment of that name, or a layout to which no lines can be added.
[[nodiscard]] Result<std::string> environments_with(const matrix::RecognisedFiles& files, const std::string& name,
                                                    const std::filesystem::path& project);

// `first`, or else the first of `first`-2, `first`-3 and so on that fits. `first` if none does.
[[nodiscard]] std::string first_name_that_fits(const std::string& first,
                                               const std::function<bool(const std::string&)>& fits);

// Reports a step every few seconds, and ends the work when it is interrupted.
[[nodiscard]] std::function<Result<void>(const std::string&)> progress_of_survey();

// `charts` may be empty, and `folder` will have the platform file.
[[nodiscard]] Result<kubernetes::Survey> survey_platform(const std::filesystem::path& repository,
                                                         const std::filesystem::path& charts,
                                                         const std::filesystem::path& folder);

}  // namespace chamber
