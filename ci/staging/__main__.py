"""Keeps a staging cluster for development. DIR holds its state."""

import argparse
import sys
from pathlib import Path

from . import image
from .cluster import Cluster
from .commands import StagingError
from .owner import COMPONENTS, Owner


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
    install = command("install", "install the owner's platform, or some of its components")
    install.add_argument("--only", nargs="+", choices=COMPONENTS, default=COMPONENTS)
    command("shell", "run the script on standard input as the owner")
    command("check", "print faults, leftovers and test data; the exit code is 1 if there are any")
    arguments = parser.parse_args()

    match arguments.command:
        case "up":
            with Cluster.create(arguments.directory, keep=True) as cluster:
                print(f"export KUBECONFIG={cluster.admin_kubeconfig} PATH={cluster.bin}:$PATH")
        case "down":
            Cluster(arguments.directory).remove()
        case "image":
            print(image.load(Cluster(arguments.directory), arguments.prefix))
        case "install":
            Owner(Cluster(arguments.directory)).install(arguments.only)
        case "shell":
            print(Owner(Cluster(arguments.directory)).shell(sys.stdin.read()), end="")
        case "check":
            owner = Owner(Cluster(arguments.directory))
            if found := owner.faults() + owner.leftovers() + owner.test_data():
                print("\n".join(found))
                sys.exit(1)


if __name__ == "__main__":
    try:
        main()
    except StagingError as error:
        sys.exit(f"ci.staging: {error}")
