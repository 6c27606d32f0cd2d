"""A single server, or nodes behind gateways, and the processor time of their PostgreSQL server."""

import contextlib
import dataclasses
import itertools
import os
import shlex
import sys
import time
from collections.abc import Callable, Iterator
from pathlib import Path

from blackbox import Client, Process, ProcessError, free_port, proc, start_cluster
from blackbox.client import Json
from blackbox.postgres import Postgres

from . import servers

SETTLE_SECONDS = 120
NO_LIMITS = {f"STONEPOT_{name}": "off" for name in ("ADDRESS_LIMITS", "ADDRESS_ROOMS", "MESSAGE_RATE")}


@dataclasses.dataclass
class Cluster:
    nodes: int
    scratch: Path
    admin_token: str
    processes: list[Process] = dataclasses.field(default_factory=list)
    # Those of the gateways, or that of the single server.
    ports: list[int] = dataclasses.field(default_factory=list)

    def operator(self) -> Client:
        return Client(f"http://{servers.HOST}:{self.ports[0]}", self.admin_token, timeout=30)

    def seconds(self) -> float:
        """The processor time of nodes and gateways so far."""
        return sum(proc.cpu_seconds(process.pid) for process in self.processes)

    def settle(self) -> None:
        """Waits until a gateway knows an owner for each slot, each node owns some, and none has moved for 3 s."""
        deadline, last = time.monotonic() + SETTLE_SECONDS, list[int]()
        while time.monotonic() < deadline:
            view = self.operator().request("GET", "/v1/cluster")
            slots = sorted(member["slots"] for member in view["members"] if member["kind"] == "node")
            if slots == last and len(slots) == self.nodes and slots[0] > 0 and view["unownedSlots"] == 0:
                return
            last = slots
            time.sleep(3)
        raise ProcessError(f"after {SETTLE_SECONDS} s the nodes own {last} slots")

    def drive(
        self, load: str, arguments: list[str], seconds: float, used: Callable[[], float], authority: str | None = None
    ) -> Json:
        """Runs the driver once, and returns its report on all processes. `used` is the database's processor time."""
        *others, last = self.processes
        arguments = arguments + [f"--pid={other.pid}" for other in others]
        began, before = time.monotonic(), used()
        report: Json = servers.drive(last, self.ports[0], self.scratch, load, arguments, seconds, authority)
        # This covers the whole run, including connecting and filling the rooms.
        busy, rate = (used() - before) / (time.monotonic() - began), report["operationsPerSecond"]
        return report | {"postgresMicrosPerOperation": busy / rate * 1e6 if rate else 0}


@contextlib.contextmanager
def running(
    scratch: Path | str,
    nodes: int,
    store: str | None = None,
    *,
    gateways: int = 1,
    program: str = "bin/stonepot",
    node_command: str = "serve",
    variables: dict[str, str] = NO_LIMITS,
    first_port: int | None = None,
) -> Iterator[Cluster]:
    """No nodes mean a single server. By default the store is a SQLite file, and the ports are free ones."""
    cluster = Cluster(nodes, Path(scratch), variables.get("STONEPOT_ADMIN_TOKEN", ""))
    environment = os.environ | variables | {"STONEPOT_STORE": store or f"sqlite:{scratch}/rooms.sqlite"}
    next_port = itertools.count(first_port).__next__ if first_port else free_port

    def start(*options: str, command: str) -> int:
        port, subcommand = next_port(), node_command if command == "node" else command
        line = shlex.join([program, subcommand, "--listen", f"{servers.HOST}:{port}", *options])
        server = servers.running(command, line, scratch, "/readyz", port=port, environment=environment)
        cluster.processes.append(stack.enter_context(server)[0])
        return port

    with contextlib.ExitStack() as stack:
        if nodes:
            cluster.ports = start_cluster(start, nodes=nodes, gateways=gateways, peer_port=next_port)[nodes:]
            cluster.settle()
        else:
            cluster.ports = [start(command="serve")]
        yield cluster


def optional_postgres(scratch: str, is_needed: bool, fallback: str) -> Postgres | contextlib.nullcontext[None]:
    """For a `with` block. If PostgreSQL does not start, prints why and what happens instead."""
    try:
        if is_needed:
            return Postgres(scratch)
    except ProcessError as error:
        print(f"{error}\n{fallback}", file=sys.stderr)
    return contextlib.nullcontext()
