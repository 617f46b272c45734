"""Keeps a staging cluster for development. DIR holds its state."""

import argparse
import sys
from pathlib import Path

from . import image
from .cluster import Cluster
from .commands import StagingError


def main() -> None:
    parser = argparse.ArgumentParser(prog="python3 -m ci.staging", description=__doc__)
    commands = parser.add_subparsers(dest="command", required=True)

    def command(name: str, purpose: str) -> argparse.ArgumentParser:
        added = commands.add_parser(name, help=purpose)
        added.add_argument("directory", metavar="DIR", type=Path)
        return added

    command("up", "create a cluster and leave it running")
    command("down", "remove the cluster and DIR")
    command("image", "load an image of an installed chamber, and print its name").add_argument("prefix", type=Path)
    arguments = parser.parse_args()

    match arguments.command:
        case "up":
            with Cluster.create(arguments.directory, keep=True) as cluster:
                print(f"export KUBECONFIG={cluster.admin_kubeconfig} PATH={cluster.bin}:$PATH")
        case "down":
            Cluster(arguments.directory).remove()
        case "image":
            print(image.load(Cluster(arguments.directory), arguments.prefix))


if __name__ == "__main__":
    try:
        main()
    except StagingError as error:
        sys.exit(f"ci.staging: {error}")
