# Platform files, rendered by the real helm, kustomize and helmfile. These tests need no Docker and no server.
chamber_folder(chamber_cli_platforms LINKS chamber_cli)
add_dependencies(chamber_cli_platforms_itests chamber)
