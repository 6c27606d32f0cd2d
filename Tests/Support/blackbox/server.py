"""The program that the variable BUILT names, as a server or a cluster."""

import os
import re
import time
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import TypeVar

from blackbox.client import Client, Json
from blackbox.ports import free_port
from blackbox.process import Process

Member = TypeVar("Member")


class Server:
    """The server program with its own store, or as a part of a cluster."""

    def __init__(
        self, folder: Path, *options: str, command: str = "serve", port: int | None = None, program: str = "stonepot"
    ) -> None:
        """Another program than `stonepot` is looked for beside it."""
        self.program = os.environ["BUILT"] if program == "stonepot" else str(Path(os.environ["BUILT"]).parent / program)
        self.folder = folder
        self.command = command
        self.options = options
        self.port = port or free_port()
        self.start()

    def start(self) -> None:
        command = [self.program, self.command, "--listen", f"127.0.0.1:{self.port}", *self.options]
        if self.command == "serve":
            command += ["--store", f"sqlite:{self.folder}/stonepot.sqlite"]
        log = self.folder / f"{time.monotonic_ns()}.log"
        self.process = Process(command, log)
        self.process.wait_until(lambda: bool(re.search(r"listening.*: \w+://127\.0\.0\.1:\d+", log.read_text())))

    @property
    def log(self) -> str:
        """What it has written in all of its runs."""
        return "".join(file.read_text() for file in sorted(self.folder.glob("*.log")))

    def wait_until_ready(self) -> None:
        """A gateway listens before it knows a node."""
        self.process.wait_until(Client(self.url).is_ready)

    def kill(self) -> None:
        self.process.kill()

    @property
    def url(self) -> str:
        return f"http://127.0.0.1:{self.port}"

    def ask(self, method: str, path: str, body: object = None, token: str = "") -> Json:
        """Sends a request as a restaurant's own programs do."""
        return Client(self.url).request(method, path, body, authorization=f"Bearer {token}")


def start_cluster(
    start: Callable[..., Member],
    *options: str,
    nodes: int,
    gateways: int = 1,
    node_options: Sequence[str] = (),
    gateway_options: Sequence[str] = (),
    peer_port: Callable[[], int] = free_port,
) -> list[Member]:
    """Calls `start(*options, command=…)` for node-1, node-2, … and then gateway-1, …, and returns the results."""
    peers = [f"127.0.0.1:{peer_port()}" for _ in range(nodes + gateways)]
    members: list[Member] = []
    for command, count, own in ("node", nodes, node_options), ("gateway", gateways, gateway_options):
        for number in range(1, count + 1):
            identity = ["--name", f"{command}-{number}", "--peer-listen", peers[len(members)]]
            members.append(start(*options, *own, "--join", ",".join(peers[:3]), *identity, command=command))
    return members
