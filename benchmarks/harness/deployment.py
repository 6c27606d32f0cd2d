"""A deployment on this machine as production has it: PostgreSQL, nodes and two gateways in token mode."""

import contextlib
import dataclasses
import json
import os
import pathlib
import re
import secrets
import sys
import time
from collections.abc import Iterator, Mapping

from blackbox.client import Json
from blackbox.credentials import token_mode
from blackbox.postgres import Postgres

from . import clusters, servers

GATEWAYS = 2
MAX_NODES = 32


@dataclasses.dataclass
class Statement:
    calls: int
    rows: int
    wal_bytes: int
    text: str


@dataclasses.dataclass
class Work:
    """What PostgreSQL has done in some time."""

    seconds: float = 0
    wal_bytes: int = 0
    # Each is an aborted transaction.
    errors: int = 0
    # BEGIN, COMMIT and ROLLBACK, while `log_statement` is `all`. pg_stat_statements misses them if they are prepared.
    brackets: int = 0
    statements: list[Statement] = dataclasses.field(default_factory=list)

    @property
    def calls(self) -> int:
        return sum(statement.calls for statement in self.statements)


class Database(Postgres):
    """A PostgreSQL server that counts statements. It is asked in a database that the servers do not use."""

    def prepare(self) -> None:
        for setting in "shared_preload_libraries = pg_stat_statements", "max_connections = 400", "commit_siblings = 0":
            self.query(f"ALTER SYSTEM SET {setting}")
        self.control("restart")
        self.query("CREATE EXTENSION pg_stat_statements")

    def size_bytes(self) -> int:
        return int(self.query("SELECT sum(pg_database_size(oid)) FROM pg_database"))

    @contextlib.contextmanager
    def setting(self, name: str, value: int | str) -> Iterator[None]:
        def alter(change: str) -> None:
            self.query(f"ALTER SYSTEM {change}")
            self.query("SELECT pg_reload_conf()")

        alter(f"SET {name} = '{value}'")
        try:
            yield
        finally:
            alter(f"RESET {name}")

    @contextlib.contextmanager
    def counting(self) -> Iterator[Work]:
        """The work is filled in at the end of the block."""
        work, log = Work(), self.folder / "log"
        logged = log.stat().st_size
        position = self.query("SELECT pg_current_wal_lsn() FROM pg_stat_statements_reset()")
        began = time.monotonic()
        yield work
        work.seconds = time.monotonic() - began
        found = self.query(
            r"""SELECT json_agg(json_build_array(calls, rows, wal_bytes, trim(regexp_replace(query, '\s+', ' ', 'g')))
                  ORDER BY calls DESC)
                FROM pg_stat_statements JOIN pg_database ON oid = dbid
                WHERE datname <> current_database() AND query !~ '^(BEGIN|COMMIT|ROLLBACK)' """
        )
        work.statements = [Statement(*row) for row in json.loads(found or "[]")]
        work.wal_bytes = int(self.query(f"SELECT pg_current_wal_lsn() - '{position}'"))
        lines = log.read_bytes()[logged:]
        work.errors = lines.count(b"ERROR:  ")
        work.brackets = len(re.findall(rb"LOG:  [^\n:]*: (?:BEGIN|COMMIT|ROLLBACK)", lines))


def variables(scratch: pathlib.Path, **more: str) -> dict[str, str]:
    """Those of a server with new secrets and no rate limits."""
    settings = {"WEBHOOK_PRIVATE_ADDRESSES": "true", "PAYMENT_SECRET": secrets.token_hex(32)}
    settings |= dict.fromkeys(("ADDRESS_LIMITS", "ADDRESS_ROOMS", "KEY_RATE"), "off")
    return token_mode(scratch) | {f"STONEPOT_{name}": value for name, value in (settings | more).items()}


def single_server(program: str, scratch: pathlib.Path) -> contextlib.AbstractContextManager[clusters.Cluster]:
    """One process with SQLite."""
    return clusters.running(scratch, 0, program=os.path.abspath(program), variables=variables(scratch))


def cluster(
    program: str, store: Database, nodes: int, scratch: pathlib.Path, first_port: int, **settings: str
) -> contextlib.AbstractContextManager[clusters.Cluster]:
    """Processes on a new database. They look for Stripe at `first_port`, and each has two of the following ports."""
    settings |= {"PAYMENT_SERVERS": f"stripe=http://{servers.HOST}:{first_port}", "PEER_SECRET": secrets.token_hex(32)}
    return clusters.running(
        scratch,
        nodes,
        store.new_database(),
        gateways=GATEWAYS,
        program=os.path.abspath(program),
        node_command="node",
        variables=variables(scratch, **settings),
        first_port=first_port + 1,
    )


def drive_orders(load: list[str], target: clusters.Cluster, parameters: Mapping[str, object], *flags: str) -> Json:
    """Runs `stonepot load orders` once, by default at all gateways. Returns its report."""
    command = [*load, "orders", *flags, "--api-key-file", str(target.scratch / "secrets/admin")]
    if not any(flag.startswith("--url=") for flag in flags):
        command += [f"--url=http://{servers.HOST}:{port}" for port in target.ports]
    usual = {"desksPerRestaurant": 1, "tableShare": 0, "patienceSeconds": 90}
    command += [f"--set={name}={json.dumps(value)}" for name, value in {**usual, **parameters}.items()]
    report: Json
    report, driver = servers.run_driver(command, target.scratch)
    if driver.returncode:
        print(driver.stdout, file=sys.stderr)
    return report
