# A merge request runs the matrix quick of .chamber/matrix, a schedule nightly, a tag release, which gate.yaml then judges.
# With a variable CHAMBER_RESULTS=postgresql://… in the project's settings every result is kept.
include:
  - remote: https://raw.githubusercontent.com/OWNER/chamber/v0.6.0/ci/workflows/gitlab.yml
    inputs:
      image: registry.example/chamber:0.6.0   # of ci/Containerfile
      tags: [privileged]                      # runners whose containers may make namespaces
