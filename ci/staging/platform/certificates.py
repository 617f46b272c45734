"""The owner's certificate authority."""

from collections.abc import Iterable
from pathlib import Path

from ..commands import run


def issue(folder: Path, name: str, dns_names: Iterable[str]) -> None:
    """Writes a new authority to NAME.ca, and its certificate for `dns_names` and 127.0.0.1 to NAME.crt and NAME.key."""
    new = ("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-noenc", "-days", "30")
    ca, ca_key = folder / f"{name}.ca", folder / "ca.key"
    run(*new, "-subj", "/CN=Staging CA", "-addext", "keyUsage=critical,keyCertSign", "-keyout", ca_key, "-out", ca)
    names = ",".join([*(f"DNS:{dns_name}" for dns_name in dns_names), "IP:127.0.0.1"])
    run(*new, "-subj", f"/CN={name}", "-CA", ca, "-CAkey", ca_key,
        "-addext", f"subjectAltName={names}", "-addext", "basicConstraints=critical,CA:FALSE",
        "-addext", "extendedKeyUsage=serverAuth,clientAuth", "-keyout", folder / f"{name}.key", "-out", folder / f"{name}.crt")
