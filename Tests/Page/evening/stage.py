"""The servers of an evening, and the clock that they share with all browsers."""

import contextlib
import os
import random
import secrets
import subprocess
import threading
import time
from collections.abc import Callable, Iterator
from datetime import datetime, timedelta
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest

from blackbox import start_cluster
from conftest import BUILT, Person, Server
from inn import OPERATOR

FAULTS = Path(__file__).parents[3] / "cluster/faults"
ZONE = ZoneInfo("Asia/Kolkata")

# The drill names a store. The evening then runs on a cluster, and a node is killed in each scene.
CLUSTER_STORE = os.environ.get("EVENING_STORE")
TOKENS = ("--auth", "token", "--token-secret", OPERATOR, "--admin-token", OPERATOR)


class Stage:
    def __init__(
        self,
        serve: Callable[..., Server],
        folder: Path,
        environment: pytest.MonkeyPatch,
        cluster_store: str | None = CLUSTER_STORE,
        access: tuple[str, ...] = TOKENS,
    ) -> None:
        self.people: list[Person] = []
        self.nodes: list[Server] = []
        self.chance = random.Random(seed := os.environ.get("STONEPOT_SEED", secrets.token_hex(4)))  # noqa: S311
        print(f"STONEPOT_SEED={seed}")
        self.day = datetime.now(ZONE).replace(hour=0, minute=0, second=0, microsecond=0) + timedelta(days=1)
        environment.setenv("CLUSTER_FOLDER", str(folder))
        self.faults("up")
        self.set_clock("17:30")
        environment.setenv("LD_PRELOAD", self.faults("library"))
        environment.setenv("FAULTS_FILE", self.faults("file", "node-1"))
        environment.setenv("FAULTS_PATH", str(folder / "nothing"))
        environment.setenv("STONEPOT_WEBHOOK_PRIVATE_ADDRESSES", "true")
        environment.setenv("STONEPOT_HOST_AWAY", "2")
        if not cluster_store:
            self.server = serve(*access)
            self.store = f"sqlite:{self.server.folder}/stonepot.sqlite"
            return
        self.store = cluster_store
        shared = ["--store", self.store, "--admin-token", OPERATOR]
        *self.nodes, self.server = start_cluster(serve, *shared, nodes=3, gateway_options=access[:4])
        self.server.wait_until_ready()

    def faults(self, *arguments: str) -> str:
        return subprocess.check_output([FAULTS, *arguments], text=True).strip()

    def millis(self, clock: str, days: int = 0) -> int:
        """A time of the evening. Hours from 24 on are after midnight."""
        hours, minutes = map(int, clock.split(":"))
        return int((self.day + timedelta(days=days, hours=hours, minutes=minutes)).timestamp() * 1000)

    def set_clock(self, clock: str, days: int = 0) -> None:
        """Time goes on from there."""
        self.offset = self.millis(clock, days) - int(time.time() * 1000)
        self.faults("set", "node-1", "clock_offset_millis", str(self.offset))
        for one in self.people:
            self.tell_time(one)

    def tell_time(self, one: Person) -> None:
        one.context.clock.set_system_time(time.time() + self.offset / 1000)

    def enter(self, one: Person) -> Person:
        self.tell_time(one)
        self.people.append(one)
        return one

    def leave(self, *people: Person) -> None:
        """They put their phones away."""
        for one in people:
            if one.context.service_workers:
                one.wait_for_worker()
            one.page.close()

    @contextlib.contextmanager
    def scene(self, title: str) -> Iterator[None]:
        start = time.monotonic()
        if self.nodes:
            node = self.chance.choice(self.nodes)
            killer = threading.Timer(self.chance.uniform(0, 3), node.kill)
            killer.start()
        yield
        if self.nodes:
            killer.join()
            node.start()
            node.wait_until_ready()
            title += f", with {node.options[-3]} killed"
        print(f"{title}: {time.monotonic() - start:.0f} s")

    def audit(self, what: str) -> str:
        """Fails if there are findings."""
        done = subprocess.run([BUILT, what, "audit", "--store", self.store], capture_output=True, text=True)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout
