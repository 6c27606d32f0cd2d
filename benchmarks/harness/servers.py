"""The servers that are measured, the driver, and the description of a run."""

import contextlib
import datetime
import json
import os
import pathlib
import re
import shlex
import ssl
import subprocess
import sys
import time

from blackbox import Client, Process, ProcessError, free_port
from blackbox.process import ROOT as ROOT

RESULTS = ROOT / "benchmarks" / "results"
HOST = "127.0.0.1"
START_TIMEOUT_SECONDS = 30
REFERENCE = "node"

# All clients have the same address and send as fast as they can, so the limits for clients must be off.
LIMITS = " --address-limits off --address-rooms off --message-rate off"
# The server supports HTTP/2 only over TLS.
RECORDS = LIMITS + " --key-rate off --tls-certificate {tmp}/server.pem --tls-key {tmp}/server.key"
SERVERS = {
    "stonepot": "bin/stonepot serve --listen 127.0.0.1:{port} --store sqlite:{tmp}/rooms.sqlite" + LIMITS,
    "stonepot-sqlite": "bin/stonepot serve --listen 127.0.0.1:{port} --store sqlite:{tmp}/rooms.sqlite" + RECORDS,
    "stonepot-postgres": "bin/stonepot serve --listen 127.0.0.1:{port} --store {postgres}" + RECORDS,
    "node": "node benchmarks/peers/node-ws/server.js --port {port}",
    "node-sqlite": "node benchmarks/peers/node-sqlite/server.js --port {port} --file {tmp}/rooms.sqlite --commit message",
    "node-sqlite-group":
        "node benchmarks/peers/node-sqlite/server.js --port {port} --file {tmp}/rooms.sqlite --commit group",
    "bun-sqlite": "bun benchmarks/peers/bun-sqlite/server.js {port} {tmp}/rooms.sqlite",
}
# Servers for comparison. They have no targets.
PEERS = ("node", "node-sqlite", "node-sqlite-group", "bun-sqlite")


def exit_with(main, *start_errors):
    """Exits with the result of `main`, or with 2 if a server or the driver did not start."""
    try:
        sys.exit(main())
    except (ProcessError, *start_errors) as error:
        print(error, file=sys.stderr)
        sys.exit(2)


@contextlib.contextmanager
def running(name, command, scratch, path="/healthz", interval=0.1, authority=None, port=None, environment=None, **words):
    """A new server, by default on a free port. Yields the process, the port, and the seconds until `path` returned 200."""
    port = port or free_port()
    arguments = [part.format(port=port, tmp=scratch, **words) for part in shlex.split(command)]
    if (ROOT / arguments[0]).is_symlink() and (ROOT / arguments[0]).resolve() == ROOT / "bin/debug/stonepot":
        raise ProcessError(f"{name}: {arguments[0]} is the debug build of `make run`; run `make build`")
    client = Client(f"//{HOST}:{port}", timeout=1, tls=authority and ssl.create_default_context(cafile=authority))
    start = time.monotonic()
    with Process(arguments, pathlib.Path(scratch, f"{port}.log"), name, cwd=ROOT, env=environment) as server:
        server.wait_until(lambda: client.is_ready(path), START_TIMEOUT_SECONDS, interval)
        yield server, port, time.monotonic() - start


def drive(server, port, scratch, load, arguments, seconds, authority=None):
    """Runs the driver once. Returns its report."""
    way = ["--url", f"wss://{HOST}:{port}", "--authority", authority] if authority else ["--url", f"ws://{HOST}:{port}"]
    command = [*shlex.split(load), *arguments, *way, "--pid", str(server.pid)]
    return run_driver(command, scratch, cwd=ROOT, timeout=seconds + 180)[0]


def run_driver(command, scratch, **options):
    """Returns the report and the ended process."""
    report = pathlib.Path(scratch, "report.json")
    report.unlink(missing_ok=True)
    try:
        driver = subprocess.run([*command, "--json", report, "--quiet"], capture_output=True, text=True, **options)
    except (OSError, subprocess.TimeoutExpired) as error:
        raise ProcessError(f"the driver: {error}") from error
    if not report.exists():
        raise ProcessError(f"the driver exited with code {driver.returncode}: {driver.stderr.strip()}")
    return json.loads(report.read_text()), driver


def first_line(command):
    try:
        answer = subprocess.run(command, capture_output=True, text=True, timeout=20, check=False)
    except (OSError, subprocess.TimeoutExpired):
        return None
    return (answer.stdout or answer.stderr).strip().partition("\n")[0] or None


def describe_machine(report):
    return {
        **report["machine"],
        "swift": first_line(["swift", "--version"]),
        "node": first_line(["node", "--version"]),
        "bun": first_line(["bun", "--version"]),
        "commit": commit(),
    }


def describe_runs(reports):
    return {"at": datetime.datetime.now(datetime.timezone.utc).isoformat(timespec="seconds"),
            "machine": describe_machine(reports[0]), "errors": sum(report["errors"]["count"] for report in reports)}


def save_result(name, result):
    RESULTS.mkdir(exist_ok=True)
    write_json(RESULTS / f"{result['at'].replace(':', '').replace('+0000', 'Z')}-{name}.json", result)
    if result["errors"]:
        print(f"{result['errors']} errors: these figures are not valid", file=sys.stderr)


def write_json(path, value, indent=2):
    path.write_text(json.dumps(value, indent=indent, ensure_ascii=False) + "\n")
    print(f"written to {path.relative_to(ROOT)}")


def save_parts(baseline, found, report):
    """Replaces the figures of some parts in a baseline. The driver's report describes the machine."""
    about = {"date": datetime.date.today().isoformat(), "machine": describe_machine(report)}
    kept = json.loads(baseline.read_text()) if baseline.exists() else {}
    kept |= {name: about | {"figures": figures} for name, figures in found.items()}
    write_json(baseline, kept, indent=1)


def commit() -> str | None:
    """With `-dirty` if there are uncommitted changes, other than in the files that results are written to."""
    git = ["git", "-C", str(ROOT)]
    head = first_line([*git, "rev-parse", "--short", "HEAD"])
    changed = first_line([*git, "diff", "--name-only", "HEAD", "--", ":!benchmarks/baselines", ":!*.md"])
    return f"{head}-dirty" if changed else head


def processors() -> str:
    """This machine's processors, for results that have no report of the driver."""
    model = re.search(r"^model name\s*: (.*)", pathlib.Path("/proc/cpuinfo").read_text(), re.MULTILINE)
    return f"{os.cpu_count()} × {model[1] if model else os.uname().machine}"
