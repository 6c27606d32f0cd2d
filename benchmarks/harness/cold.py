"""Measures a server whose data file has very many cold rooms."""

import os
import pathlib
import shlex
import time

from blackbox import proc
from blackbox.process import run

from . import servers

PREFIX = "cold"
TEMPLATE = ["rooms=1", "participantsPerRoom=5", "itemsPerRoom=5", "warmupSeconds=0", "measuredSeconds=0.1",
            "roomPrefix=template"]
SETTLE_SECONDS = 3
IDLE_SECONDS = 5


def make_file(scratch, rooms, load, command):
    """Creates a room with five participants and five items, and imports copies of it under other names.

    Returns the duration of the import in seconds."""
    stonepot = shlex.split(load)[0]
    with servers.running("stonepot", command, scratch) as (server, port, _):
        servers.drive(server, port, scratch, load, [
            "idle", *(text for change in TEMPLATE for text in ("--set", change))], 1)
    source, target = pathlib.Path(scratch, "rooms.sqlite"), pathlib.Path(scratch, "cold.sqlite")
    exported = run(stonepot, "rooms", "export", "template-0", "--store", f"sqlite:{source}", cwd=servers.ROOT)
    lines = pathlib.Path(scratch, "rooms.jsonl")
    with open(lines, "w") as file:
        for number in range(rooms):
            file.write(exported.replace("template-0", f"{PREFIX}-{number}") + "\n")
    start = time.monotonic()
    run(stonepot, "rooms", "import", str(lines), "--store", f"sqlite:{target}", cwd=servers.ROOT)
    lines.unlink()
    return time.monotonic() - start


def measure(name, command, scratch, load, seconds, arguments):
    """Starts a server on the file, measures it without clients, and then visits rooms."""
    command = command.replace("{tmp}/rooms.sqlite", "{tmp}/cold.sqlite")
    with servers.running(name, command, scratch, path="/readyz", interval=0.005) as (server, port, ready_seconds):
        time.sleep(SETTLE_SECONDS)
        resident = proc.resident_kb(server.pid)
        before = proc.cpu_seconds(server.pid)
        time.sleep(IDLE_SECONDS)
        idle_cpu = (proc.cpu_seconds(server.pid) - before) / IDLE_SECONDS
        report = servers.drive(server, port, scratch, load, arguments, seconds)
    report["cold"] = {
        "readySeconds": ready_seconds,
        "residentKB": resident,
        "idleCPUFraction": idle_cpu,
        "fileMB": os.path.getsize(pathlib.Path(scratch, "cold.sqlite")) / 2**20,
    }
    return report
