"""Starts and stops servers, runs the driver against them, and measures them from outside."""

import contextlib
import http.client
import json
import os
import pathlib
import re
import shlex
import signal
import socket
import ssl
import subprocess
import time

ROOT = pathlib.Path(__file__).resolve().parent.parent.parent
HOST = "127.0.0.1"
START_TIMEOUT_SECONDS = 30
STOP_TIMEOUT_SECONDS = 15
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
}
# Servers for comparison. They have no targets.
PEERS = ("node", "node-sqlite", "node-sqlite-group")


class NotStarted(Exception):
    pass


def free_port():
    with socket.socket() as probe:
        probe.bind((HOST, 0))
        return probe.getsockname()[1]


def answers(port, path, authority=None):
    """Whether the server answers with 200. Uses TLS if `authority`, a file with trusted certificates, is given."""
    if authority:
        context = ssl.create_default_context(cafile=authority)
        connection = http.client.HTTPSConnection(HOST, port, timeout=1, context=context)
    else:
        connection = http.client.HTTPConnection(HOST, port, timeout=1)
    try:
        connection.request("GET", path)
        return connection.getresponse().status == 200
    except (OSError, http.client.HTTPException):
        return False
    finally:
        connection.close()


def wait_until(server, port, path, interval, authority=None):
    """Polls until the server answers with 200. Returns the time of the answer."""
    deadline = time.monotonic() + START_TIMEOUT_SECONDS
    while time.monotonic() < deadline:
        if server.poll() is not None:
            raise NotStarted(f"it exited with code {server.returncode}")
        if answers(port, path, authority):
            return time.monotonic()
        time.sleep(interval)
    raise NotStarted(f"{path} did not return 200 within {START_TIMEOUT_SECONDS} s")


@contextlib.contextmanager
def running(name, command, scratch, path="/healthz", interval=0.1, authority=None, port=None, environment=None, **words):
    """A new server, by default on a free port. Yields the process, the port, and the seconds until `path` returned 200."""
    port = port or free_port()
    log_path = pathlib.Path(scratch, "server.log")
    arguments = [part.format(port=port, tmp=scratch, **words) for part in shlex.split(command)]
    if (ROOT / arguments[0]).is_symlink() and (ROOT / arguments[0]).resolve() == ROOT / "bin/debug/stonepot":
        raise NotStarted(f"{name}: {arguments[0]} is the debug build of `make run`; run `make build`")
    with open(log_path, "w") as log:
        start = time.monotonic()
        try:
            server = subprocess.Popen(arguments, cwd=ROOT, env=environment, stdout=log, stderr=subprocess.STDOUT)
        except OSError as error:
            raise NotStarted(f"{name}: {error}") from error
    try:
        yield server, port, wait_until(server, port, path, interval, authority) - start
    except NotStarted as error:
        tail = "\n".join(log_path.read_text(errors="replace").splitlines()[-10:])
        raise NotStarted(f"{name}: {error}\n{tail}") from error
    finally:
        stop(server)


def stop(server):
    if server.poll() is None:
        server.send_signal(signal.SIGTERM)
        try:
            server.wait(STOP_TIMEOUT_SECONDS)
        except subprocess.TimeoutExpired:
            server.kill()
            server.wait()


def drive(server, port, scratch, load, arguments, seconds, authority=None):
    """Runs the driver once. Returns its report."""
    report = pathlib.Path(scratch, "report.json")
    report.unlink(missing_ok=True)
    way = ["--url", f"wss://{HOST}:{port}", "--authority", authority] if authority else ["--url", f"ws://{HOST}:{port}"]
    command = shlex.split(load) + arguments + way + [
        "--pid", str(server.pid), "--json", str(report), "--quiet"]
    try:
        driver = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, timeout=seconds + 180, check=False)
    except (OSError, subprocess.TimeoutExpired) as error:
        raise NotStarted(f"the driver: {error}") from error
    if not report.exists():
        raise NotStarted(f"the driver exited with code {driver.returncode}: {driver.stderr.strip()}")
    return json.loads(report.read_text())


def cpu_seconds(process_id):
    # The second field, the command's name, may contain blanks and brackets: proc_pid_stat(5).
    fields = pathlib.Path(f"/proc/{process_id}/stat").read_text().rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def resident_kb(process_id):
    for line in pathlib.Path(f"/proc/{process_id}/status").read_text().splitlines():
        if line.startswith("VmRSS:"):
            return int(line.split()[1])
    return 0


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
        "commit": commit(),
    }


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
