# A pull request runs the matrix quick of .chamber/matrix, every night nightly, a tag release, which gate.yaml then judges.
name: chamber
on:
  pull_request:
  push: {tags: ['v*']}
  schedule: [{cron: '17 1 * * *'}]
permissions: {contents: read}
jobs:
  chamber:
    uses: OWNER/chamber/.github/workflows/matrix.yml@v0.6.0
    with:
      matrix: ${{ github.event_name == 'schedule' && 'nightly' || github.ref_type == 'tag' && 'release' || 'quick' }}
      gate: ${{ github.ref_type == 'tag' }}
    # secrets: {results: "${{ secrets.CHAMBER_RESULTS }}"}   # keeps every result: postgresql://…
