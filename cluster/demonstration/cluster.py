"""Three nodes and two gateways, by cluster/local, with a network that can be cut, by cluster/proxies."""

import contextlib
import os
import signal
import socket
import subprocess
import sys
import tempfile
import threading
import time
from pathlib import Path

from blackbox.proc import command_line

HERE = Path(__file__).resolve().parent
LOCAL, PROXIES = HERE.parent / "local", HERE.parent / "proxies"
NODES = ["node-1", "node-2", "node-3"]
GATEWAYS = ["gateway-1", "gateway-2"]


class Failed(Exception):
    """The message is for the person at the terminal."""


class Ended(Exception):
    """The demo ends, so nothing may be started any more."""


class Cluster:
    """All ports are on loopback. From `port` on: the page, clients, 2 gateways; from 5, 10, 30 and 40 on: the cluster.

    Everything is in one temporary folder. A janitor, which survives this process, removes it.
    """

    def __init__(self, stonepot: str, port: int) -> None:
        if not os.access(stonepot, os.X_OK):
            raise Failed(f"there is no program {stonepot}; run make server")
        self.stonepot = stonepot
        self.gateways = [port + 2, port + 3]
        for each in [
            *range(port, port + 8),
            *range(port + 10, port + 15),
            *range(port + 30, port + 35),
            *range(port + 40, port + 45),
        ]:
            if not is_free(each):
                raise Failed(f"port {each} is in use; choose others, such as: make demo DEMO_PORT={port + 100}")
        self.folder = tempfile.mkdtemp(prefix="stonepot-demo-")
        self.store = f"sqlite:{self.folder}/stonepot.sqlite"
        self.environment = {
            **{name: value for name, value in os.environ.items() if not name.startswith("STONEPOT")},
            "CLUSTER_FOLDER": self.folder,
            "STONEPOT": stonepot,
            "STORE": self.store,
            "AUTH": "open",
            "NETWORK": "proxies",
            "GATEWAY_PORT": str(port + 2),
            "NODE_PORT": str(port + 5),
            "PEER_PORT": str(port + 10),
            "POSTGRES_PORT": str(port + 20),
            "PATIENCE": "30",
            "STONEPOT_ORIGINS": f"http://127.0.0.1:{port},http://localhost:{port}",
            # All guests have the same address.
            "STONEPOT_ADDRESS_LIMITS": "off",
            "STONEPOT_ADDRESS_ROOMS": "off",
            "STONEPOT_KEY_RATE": "off",
        }
        self.janitor = subprocess.Popen(
            [sys.executable, HERE / "janitor.py", self.folder],
            stdin=subprocess.PIPE,
            env=self.environment,
            start_new_session=True,
        )
        self.pids: dict[str, int] = {}
        self.command = threading.Lock()
        self.running: subprocess.Popen | None = None
        self.is_ending = False

    def up(self) -> None:
        self.run(PROXIES, "up")
        self.run(LOCAL, "up")
        for name in NODES + GATEWAYS:
            self.remember(name)

    def run(self, *command: str | Path) -> str:
        """Runs a command in a session of its own, so that Ctrl-C does not reach it."""
        with self.command:
            if self.is_ending:
                raise Ended
            self.running = subprocess.Popen(
                command,
                env=self.environment,
                stdout=subprocess.PIPE,
                stderr=subprocess.STDOUT,
                text=True,
                start_new_session=True,
            )
            told = self.running.communicate()[0].strip()
        if self.is_ending:
            raise Ended
        if self.running.returncode != 0:
            raise Failed(told or f"{command[0]} has failed")
        return told

    def remember(self, name: str) -> None:
        self.pids[name] = int(self.run(LOCAL, "pid", name) or 0)

    def lives(self, name: str) -> bool:
        """A process that has ended has no command line, and its number may be another one's by now."""
        return f"\0--name\0{name}\0".encode() in command_line(self.pids[name])

    def kill(self, name: str) -> float:
        """Returns the time of death."""
        if self.lives(name):
            with contextlib.suppress(ProcessLookupError):
                os.kill(self.pids[name], signal.SIGKILL)
        died = time.monotonic()
        while self.lives(name):
            time.sleep(0.001)
        return died

    def start(self, name: str) -> bool:
        """Starts the program that is there now, which may be a newer one. Returns whether it runs."""
        with contextlib.suppress(Failed):
            self.run(LOCAL, "start", name)
        with contextlib.suppress(Failed):
            self.remember(name)
        return self.lives(name)

    def stop(self, name: str) -> None:
        self.run(LOCAL, "stop", name)

    def cut(self, name: str) -> None:
        self.run(PROXIES, "cut", name, "talk")

    def mend(self, name: str) -> int:
        """Returns how many messages were held back."""
        held = self.run(PROXIES, "dropped", name)
        self.run(PROXIES, "mend", name)
        return int(held or 0)

    def interrupt(self) -> None:
        self.is_ending = True
        if self.running:
            self.running.terminate()

    def end(self) -> None:
        """Ends a running command, and lets the janitor do the rest."""
        self.interrupt()
        with self.command:
            pass
        self.janitor.stdin.close()
        self.janitor.wait()


def is_free(port: int) -> bool:
    with socket.socket() as probe:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind(("127.0.0.1", port))
        except OSError:
            return False
    return True
