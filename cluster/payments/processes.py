"""The cluster's processes: which one asks a provider, and its end at exactly that moment."""

import contextlib
import os
import random
import signal
import sys
import threading
import time
from collections import Counter
from pathlib import Path

from blackbox.proc import command_line
from blackbox.process import ROOT, run

NODES = ["node-1", "node-2", "node-3"]
GATEWAYS = ["gateway-1", "gateway-2"]
# Where a process can die between a provider, the store and a room.
STEPS = [
    "a node places an order",
    *(
        step.format(way)
        for way in ["stripe", "razorpay"]
        for step in [
            "{} is asked for a page",
            "{} has a page, and does not answer",
            "{} is asked for the state of a page",
            "{} has the state of a page, and does not answer",
            "{} is asked for a refund",
            "{} has a refund, and does not answer",
            "a gateway reads a message of {}",
        ]
    ),
]


class Processes:
    """Kills one process at a time, and starts it again."""

    def __init__(self, rounds: int) -> None:
        self.rounds = rounds
        """How often one is killed at each step."""
        self.pids = {name: int(local("pid", name)) for name in NODES + GATEWAYS}
        self.kills: Counter[str] = Counter()
        self.lock = threading.Lock()
        self.is_ending = False

    def strike(self, step: str, name: str | None) -> bool:
        """Perhaps kills a process at this step. Returns whether it is dead."""
        # The lock is free again when the process is back.
        if not name or self.kills[step] >= self.rounds or not self.lock.acquire(blocking=False):
            return False
        # Frequent steps leave room for others.
        if self.is_ending or self.kills[step] >= self.rounds or random.random() < 0.5:  # noqa: S311
            self.lock.release()
            return False
        os.kill(self.pids[name], signal.SIGKILL)
        while command_line(self.pids[name]):
            time.sleep(0.001)
        self.kills[step] += 1
        print(f"pay: killed {name}: {step}", file=sys.stderr, flush=True)
        threading.Thread(target=self.revive, args=(name,)).start()
        return True

    def revive(self, name: str) -> None:
        try:
            local("start", name)
            self.pids[name] = int(local("pid", name))
        finally:
            self.lock.release()

    @property
    def missing(self) -> list[str]:
        return sorted(step for step in STEPS if self.kills[step] < self.rounds)

    def end(self) -> None:
        """Waits until all processes run. From then on, none is killed."""
        with self.lock:
            self.is_ending = True

    def asker(self, port: int) -> str | None:
        """The process that has a connection from this port on loopback."""
        sockets = (line.split() for line in Path("/proc/net/tcp").read_text().splitlines()[1:])
        inodes = {fields[9] for fields in sockets if fields[1] == f"0100007F:{port:04X}"}
        for name, pid in self.pids.items():
            with contextlib.suppress(OSError):
                for file in Path(f"/proc/{pid}/fd").iterdir():
                    with contextlib.suppress(OSError):
                        if any(os.readlink(file) == f"socket:[{inode}]" for inode in inodes):
                            return name
        return None


def local(*command: str) -> str:
    return run(ROOT / "cluster/local", *command)
