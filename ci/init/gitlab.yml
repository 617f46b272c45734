# Runs a matrix from .chamber/matrix: `quick` for a merge request, `nightly` on a schedule, and `release` with its gate for a tag.
# A schedule also runs random chaos, for as long as the input chaos_for says.
# To store every result, set the variable CHAMBER_RESULTS=postgresql://… in the project's settings.
include:
  - remote: https://raw.githubusercontent.com/OWNER/chamber/v0.11.0/ci/workflows/gitlab.yml
    inputs:
      image: registry.example/chamber:0.11.0   # of ci/Containerfile
      chaos_versions: current
      tags: [privileged]                      # runners whose containers may make namespaces and start Docker
