"""nginx and HAProxy in front of servers, with the examples in cluster/."""

import contextlib
import re
import shutil
import ssl
from collections.abc import Iterator, Sequence
from pathlib import Path

from .client import Client
from .credentials import make_certificate
from .ports import free_port
from .process import ROOT, Process, ProcessError

HOST = "127.0.0.1"
EXAMPLES = {"nginx": "nginx.conf", "haproxy": "haproxy.cfg"}


@contextlib.contextmanager
def balancer(name: str, folder: Path, ports: Sequence[int], max_connections: int = 256) -> Iterator[tuple[int, str]]:
    """Yields its port and the file of its certificate. `max_connections` is for one client."""
    # Debian installs both in folders that are only in root's PATH.
    program = shutil.which(name, path="/usr/sbin:/usr/local/sbin:/usr/bin:/usr/local/bin")
    if program is None:
        raise ProcessError(f"{name} is missing: Debian has it as {name}")
    certificate, key = make_certificate(folder)
    for file in "fullchain.pem", "privkey.pem", "haproxy.pem":
        (folder / file).write_text(Path(certificate).read_text() + Path(key).read_text())
    port, config = free_port(), folder / EXAMPLES[name]
    text = (ROOT / "cluster" / config.name).read_text()
    server = "server {0}:{1}" if name == "nginx" else "server gateway-{2} {0}:{1}"
    servers = "\n".join(server.format(HOST, one, number) + r"\g<1>" for number, one in enumerate(ports, 1))
    for old, new in (
        (r" 256\b", f" {max_connections}"),
        (r" :?443 ssl", f" {HOST}:{port} ssl"),
        (r"server (?:gateway-1 )?127.0.0.1:1999(.*)", servers),
        ("/etc/stonepot/tls", str(folder)),
    ):
        text, count = re.subn(old, new, text)
        if not count:
            raise ProcessError(f"cluster/{config.name} does not have {old!r}")
    config.write_text(text)
    arguments = nginx_arguments(config) if name == "nginx" else ["-db", "-f", str(config)]
    client = Client(f"//{HOST}:{port}", timeout=5, tls=ssl.create_default_context(cafile=certificate))
    with Process([program, *arguments], folder / f"{name}.log", name) as process:
        process.wait_until(lambda: client.is_ready("/healthz"), 60)
        yield port, str(certificate)


def nginx_arguments(config: Path) -> list[str]:
    """Writes the settings around the example in Debian's nginx.conf, with folders of this run."""
    folder = config.parent
    kinds = "client_body", "proxy", "fastcgi", "uwsgi", "scgi"
    paths = "".join(f"{kind}_temp_path {folder}/{kind}; " for kind in kinds)
    # Started by root, its workers run as another user, and keep large bodies there.
    folder.chmod(0o711)
    (folder / "all.conf").write_text(
        f"daemon off; pid {folder}/nginx.pid; error_log stderr warn; events {{ worker_connections 4096; }} "
        f"http {{ access_log off; {paths} include {config}; }}"
    )
    return ["-p", str(folder), "-c", str(folder / "all.conf")]
