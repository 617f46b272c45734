"""The components that the owner runs. Each has its manifests beside it."""
