"""Starts nodes and a gateway on this machine, and measures the processor time of their PostgreSQL server."""

import contextlib
import http.client
import json
import os
import pathlib
import subprocess
import time

from . import servers

LIMITS = "--address-limits off --address-rooms off --message-rate off"
ALONE = f"bin/stonepot serve --listen 127.0.0.1:{{port}} --store {{store}} {LIMITS}"
NODE = (f"bin/stonepot serve --listen 127.0.0.1:{{port}} --store {{store}} {LIMITS}"
        " --peer-listen 127.0.0.1:{peer} --join 127.0.0.1:{join}")
GATEWAY = (f"bin/stonepot gateway --listen 127.0.0.1:{{port}} --store {{store}} {LIMITS}"
           " --peer-listen 127.0.0.1:{peer} --join 127.0.0.1:{join}")
SETTLE_SECONDS = 120


def filled(command, store=None, **words):
    """Fills in everything except the port, which `servers.running` fills in."""
    return command.format(port="{port}", store=store or "sqlite:{tmp}/rooms.sqlite", **words)


@contextlib.contextmanager
def alone(scratch, _, store=None):
    """A single server that is both node and gateway. Yields the list of processes and the port."""
    with servers.running("alone", filled(ALONE, store), scratch, "/readyz") as (server, port, _):
        yield [server], port


@contextlib.contextmanager
def behind_gateway(scratch, nodes=1, store=None):
    """Nodes and a gateway on one store. Yields the processes, the gateway first, and the gateway's port.

    By default they share a SQLite file."""
    store = store or f"sqlite:{scratch}/rooms.sqlite"
    peers = [servers.free_port() for _ in range(nodes + 1)]
    with contextlib.ExitStack() as stack:
        words = {"store": store, "join": peers[0]}
        started = [start(stack, scratch, f"node-{number}", NODE, peer=peer, **words)[0] for number, peer in enumerate(peers[:-1], 1)]
        gateway, port, _ = start(stack, scratch, "gateway", GATEWAY, peer=peers[-1], **words)
        settle(port, nodes)
        yield [gateway, *started], port


def start(stack, scratch, name, command, **options):
    """Runs a process of a cluster, with a folder of its own, until the stack is closed."""
    own = pathlib.Path(scratch, name)
    own.mkdir(exist_ok=True)
    return stack.enter_context(servers.running(name, f"{command} --name {name}", own, "/readyz", **options))


def settle(port, nodes, headers=None):
    """Waits until the gateway knows an owner for each slot, each node owns some, and none has moved for three seconds."""
    deadline, last = time.monotonic() + SETTLE_SECONDS, []
    while time.monotonic() < deadline:
        cluster = view(port, headers)
        slots = sorted(member["slots"] for member in cluster["members"] if member["kind"] == "node")
        if slots == last and len(slots) == nodes and slots[0] > 0 and cluster["unownedSlots"] == 0:
            return
        last = slots
        time.sleep(3)
    raise servers.NotStarted(f"after {SETTLE_SECONDS} s the nodes own {last} slots")


def view(port, headers=None):
    connection = http.client.HTTPConnection(servers.HOST, port, timeout=30)
    try:
        connection.request("GET", "/v1/cluster", headers=headers or {})
        return json.loads(connection.getresponse().read())
    finally:
        connection.close()


def postgres_seconds(data=None):
    """Processor time of the PostgreSQL server with this data folder, or of all servers on this machine.

    Includes child processes that have ended."""
    ticks = 0
    for stat in pathlib.Path("/proc").glob("[0-9]*/stat"):
        with contextlib.suppress(OSError):
            name, _, rest = stat.read_text().partition("(")[2].rpartition(")")
            if name == "postgres" and (data is None or os.readlink(stat.parent / "cwd") == str(data)):
                ticks += sum(int(field) for field in rest.split()[11:15])
    return ticks / os.sysconf("SC_CLK_TCK")


def drive(processes, port, scratch, load, arguments, seconds, used=postgres_seconds, authority=None):
    """Runs the driver once, connected to the first process, and measures all processes. Returns the driver's report.

    `used` returns the processor time of the database."""
    arguments = arguments + [word for other in processes[1:] for word in ("--pid", str(other.pid))]
    began, before = time.monotonic(), used()
    report = servers.drive(processes[0], port, scratch, load, arguments, seconds, authority)
    # This covers the whole run, including connecting and filling the rooms.
    busy = (used() - before) / (time.monotonic() - began)
    rate = report["operationsPerSecond"]
    report["postgresMicrosPerOperation"] = busy / rate * 1e6 if rate else 0
    return report


class Postgres:
    """A separate PostgreSQL server with its data in a folder."""

    def __init__(self, folder, port=None):
        self.data = pathlib.Path(folder, "postgres", "data")
        self.environment = {**os.environ, "CLUSTER_FOLDER": str(folder), "POSTGRES_PORT": str(port or servers.free_port())}
        self.databases = 0

    def say(self, word):
        done = subprocess.run([servers.ROOT / "cluster" / "postgres", word], cwd=servers.ROOT, env=self.environment,
                              stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True, check=False)
        if done.returncode:
            raise servers.NotStarted(f"cluster/postgres {word}: {done.stderr.strip()}")
        return done.stdout.strip()

    def new_database(self):
        """Creates an empty database. Returns its URL."""
        self.databases += 1
        url, name = self.say("url"), f"run_{self.databases}"
        subprocess.run(["psql", url, "--quiet", "--command", f"CREATE DATABASE {name} TEMPLATE template0"],
                       capture_output=True, check=True)
        return url.replace("/stonepot?", f"/{name}?")

    def seconds(self):
        return postgres_seconds(self.data)


@contextlib.contextmanager
def postgres(scratch, port=None):
    folder = pathlib.Path(scratch, "cluster")
    folder.mkdir()
    # PostgreSQL does not run as root, and needs access to its folder.
    pathlib.Path(scratch).chmod(0o755)
    server = Postgres(folder, port)
    try:
        server.say("up")
        yield server
    finally:
        server.say("down")
