// The one cluster of an assessment on a platform file. It serves every matrix whose MatrixOptions have it, so the
// trials of fixes find what the assessment has installed.
//
// A case with chart values (`--set values.…`, Plan::chart_values) is a fix. The values are rolled out before its load
// begins, as `chamber change` does, and stay until a case has other ones. The releases that they changed are then
// installed again.
#pragma once

#include <filesystem>
#include <memory>
#include <mutex>
#include <string>

#include "harness/session/options.h"
#include "matrix/run/shared_cell.h"
#include "scenarios/language/catalogue.h"

namespace chamber {

class SharedCluster;  // harness/session/client/shared_cluster.h

class AssessCluster final : public matrix::SharedCell {
 public:
  // Null unless `on` is a platform file. Nothing is started before the first case. The catalogue must outlive it.
  [[nodiscard]] static Result<std::shared_ptr<AssessCluster>> of(const std::string& on, const CommonOptions& common,
                                                                 const language::Catalogue& catalogue);
  AssessCluster(std::unique_ptr<SharedCluster> cluster, const language::Catalogue& catalogue);
  ~AssessCluster() override;
  AssessCluster(const AssessCluster&) = delete;
  AssessCluster& operator=(const AssessCluster&) = delete;

  // The plan in an order that needs few installations, with estimates that include them. Once for a plan.
  [[nodiscard]] Result<matrix::Plan> arranged(matrix::Plan plan);
  // For the cluster as the last case left it, with that case's values. Empty when there is no cluster.
  [[nodiscard]] std::filesystem::path kubeconfig() const;
  // Removes the cluster. An error names what is left.
  Result<void> close();

  Result<std::filesystem::path> prepare(const matrix::Case& test, const std::filesystem::path& parent) override;
  [[nodiscard]] std::string doing() const override;
  void ended(const matrix::Attempt& attempt) override;

 private:
  std::unique_ptr<SharedCluster> cluster_;
  const language::Catalogue& catalogue_;
  mutable std::mutex mutex_;
  std::string doing_;
};

}  // namespace chamber
