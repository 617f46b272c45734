"""The parts that ci/test runs. See ci/README.md."""
