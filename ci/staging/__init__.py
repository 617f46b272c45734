"""A kind cluster that stands for a team's staging cluster, and the team that owns it. See README.md."""
