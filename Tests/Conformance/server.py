"""Starts and stops servers for conformance tests."""

import contextlib
import os
import pathlib
import shutil
import socket
import subprocess
import sys
import tempfile
import venv

ROOT = pathlib.Path(__file__).resolve().parent.parent.parent
sys.path.append(str(ROOT / "Tests/Support"))

from blackbox import Process, ProcessError, free_port

HOST = "127.0.0.1"
START_TIMEOUT_SECONDS = 30
INSTALL_TIMEOUT_SECONDS = 1800


class NotReady(Exception):
    """Something that a run needs is missing or does not start."""


class Wrong(Exception):
    """A client or peer got something that does not conform."""


def expect(is_so, what):
    if not is_so:
        raise Wrong(what)


def call(command, limit=60, **options):
    """Runs a program to its end and returns the result."""
    try:
        return subprocess.run(command, capture_output=True, text=True, timeout=limit, check=False, **options)
    except (OSError, subprocess.TimeoutExpired) as error:
        raise NotReady(f"{command[0]}: {error}") from error


def output_of(command, **options):
    """Runs a program that must succeed."""
    result = call(command, **options)
    expect(result.returncode == 0, result.stdout + result.stderr)
    return result.stdout


def run_checks(*checks, errors=()):
    """Takes pairs of a name and a function. Prints the results, and returns whether all passed."""
    passed = True
    for name, check in checks:
        try:
            check()
            print(f"ok      {name}")
        except (Wrong, OSError, *errors) as error:
            passed = False
            print(f"FAILED  {name}: {str(error) or type(error).__name__}")
    return passed


def run_parts(name, parts, run):
    """Calls `run` with each part and a folder for packages and reports. Returns the exit code."""
    cache = os.environ.get("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache"
    scratch = pathlib.Path(os.environ.get("SCRATCH") or pathlib.Path(cache, "stonepot", "build"), name)
    scratch.mkdir(parents=True, exist_ok=True)
    try:
        failed = [part for part in parts if not run(part, scratch)]
    except (NotReady, ProcessError, subprocess.TimeoutExpired) as error:
        print(error, file=sys.stderr)
        return 2
    if failed:
        print(f"failed: {', '.join(failed)}", file=sys.stderr)
    return 1 if failed else 0


def install(requirements, folder, without_dependencies=()):
    """Installs the packages in a virtual environment, and returns the folder of its programs."""
    wanted, installed = "\n".join([requirements.read_text(), *without_dependencies]), folder / "requirements.txt"
    if not installed.exists() or installed.read_text() != wanted:
        print(f"installing {', '.join(wanted.split())}", flush=True)
        shutil.rmtree(folder, ignore_errors=True)
        venv.create(folder, with_pip=True)
        pip = [str(folder / "bin" / "pip"), "--disable-pip-version-check", "install", "--quiet"]
        for arguments in [["--requirement", str(requirements)], *(["--no-deps", one] for one in without_dependencies)]:
            answer = call(pip + arguments, limit=INSTALL_TIMEOUT_SECONDS)
            if answer.returncode != 0:
                raise NotReady(f"the packages could not be installed:\n{answer.stderr}")
        installed.write_text(wanted)
    return folder / "bin"


@contextlib.contextmanager
def serving(program, *arguments):
    """Runs a server with development rooms during the block, which gets its port."""
    with tempfile.TemporaryDirectory(prefix="stonepot-conformance-") as folder:
        port = free_port()
        with running(program, port, pathlib.Path(folder, "server.log"), "serve", "--dev-rooms", "--store",
                     f"sqlite:{folder}/rooms.sqlite", *arguments):
            yield port


def running(program, port, log_path, *arguments):
    if not shutil.which(program) and not (ROOT / program).exists():
        raise NotReady(f"{program} is missing; `make build` makes it")
    return listening([program, *arguments, "--listen", f"{HOST}:{port}", "--log-level", "warning"], port, log_path)


@contextlib.contextmanager
def listening(command, port, log_path, start_seconds=START_TIMEOUT_SECONDS):
    """Runs a server during the block, which starts when the server listens on the port."""
    def is_listening():
        with contextlib.suppress(OSError), socket.create_connection((HOST, port), timeout=1):
            return True

    log_path.unlink(missing_ok=True)
    with Process(command, log_path, cwd=ROOT) as server:
        server.wait_until(is_listening, start_seconds)
        yield
        server.check_running()


def table(rows):
    widths = [max(len(row[column]) for row in rows) for column in range(len(rows[0]))]
    for row in rows:
        print("  ".join(cell.ljust(width) for cell, width in zip(row, widths)).rstrip())
