"""Measures which functions the tests execute. See ci/README.md."""
