"""A store that takes a bug from a seed, to test that chamber passes no broken system. See README.md."""
