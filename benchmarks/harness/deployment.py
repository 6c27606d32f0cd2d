"""A deployment on this machine as production has it: PostgreSQL, nodes and two gateways in token mode."""

import contextlib
import dataclasses
import http.client
import json
import os
import pathlib
import re
import secrets
import subprocess
import time
from collections.abc import Iterator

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


class Database:
    """A PostgreSQL server that counts statements. It is asked in a database that the servers do not use."""

    def __init__(self, server: clusters.Postgres) -> None:
        self.server = server
        self.url = server.say("url")

    def ask(self, statement: str) -> str:
        command = ["psql", self.url, "--no-psqlrc", "-qAt", "--command", statement]
        return subprocess.run(command, capture_output=True, text=True, check=True).stdout.strip()

    def size_bytes(self) -> int:
        return int(self.ask("SELECT sum(pg_database_size(oid)) FROM pg_database"))

    @contextlib.contextmanager
    def setting(self, name: str, value: int | str) -> Iterator[None]:
        def alter(change: str) -> None:
            self.ask(f"ALTER SYSTEM {change}")
            self.ask("SELECT pg_reload_conf()")

        alter(f"SET {name} = '{value}'")
        try:
            yield
        finally:
            alter(f"RESET {name}")

    @contextlib.contextmanager
    def counting(self) -> Iterator[Work]:
        """The work is filled in at the end of the block."""
        work, log = Work(), self.server.data.parent / "log"
        logged = log.stat().st_size
        position = self.ask("SELECT pg_current_wal_lsn() FROM pg_stat_statements_reset()")
        began = time.monotonic()
        yield work
        work.seconds = time.monotonic() - began
        found = self.ask(
            r"""SELECT json_agg(json_build_array(calls, rows, wal_bytes, trim(regexp_replace(query, '\s+', ' ', 'g')))
                  ORDER BY calls DESC)
                FROM pg_stat_statements JOIN pg_database ON oid = dbid
                WHERE datname <> current_database() AND query !~ '^(BEGIN|COMMIT|ROLLBACK)' """
        )
        work.statements = [Statement(*row) for row in json.loads(found or "[]")]
        work.wal_bytes = int(self.ask(f"SELECT pg_current_wal_lsn() - '{position}'"))
        lines = log.read_bytes()[logged:]
        work.errors = lines.count(b"ERROR:  ")
        work.brackets = len(re.findall(rb"LOG:  [^\n:]*: (?:BEGIN|COMMIT|ROLLBACK)", lines))


@contextlib.contextmanager
def database(scratch: pathlib.Path, port: int) -> Iterator[Database]:
    with clusters.postgres(scratch, port) as server:
        found = Database(server)
        for setting in "shared_preload_libraries = pg_stat_statements", "max_connections = 400", "commit_siblings = 0":
            found.ask(f"ALTER SYSTEM SET {setting}")
        server.say("restart")
        found.ask("CREATE EXTENSION pg_stat_statements")
        yield found


@dataclasses.dataclass
class Cluster:
    nodes: int
    gateway_ports: list[int]
    admin_token_file: pathlib.Path
    process_ids: list[int]

    def seconds(self) -> float:
        """The processor time of nodes and gateways so far."""
        return sum(servers.cpu_seconds(process_id) for process_id in self.process_ids)

    def get(self, path: str, headers: dict[str, str] | None = None) -> http.client.HTTPResponse:
        """Asks the first gateway as an operator."""
        connection = http.client.HTTPConnection(servers.HOST, self.gateway_ports[0], timeout=30)
        own = {"authorization": f"Bearer {self.admin_token_file.read_text()}", "connection": "close"}
        connection.request("GET", path, headers=own | (headers or {}))
        return connection.getresponse()


def token_mode(scratch: pathlib.Path, **more: str) -> tuple[dict[str, str], pathlib.Path]:
    """The environment of a server with new secrets and no rate limits, and the file with its admin token."""
    # Where cluster/tokens.py finds them.
    (scratch / "secrets").mkdir(mode=0o700, parents=True, exist_ok=True)
    token_file, secret_file = scratch / "secrets" / "admin", scratch / "secrets" / "token"
    for file in token_file, secret_file:
        file.write_text(secrets.token_hex(32))
    settings = {
        "AUTH": "token",
        "ADMIN_TOKEN": token_file.read_text(),
        "TOKEN_SECRET": secret_file.read_text(),
        "WEBHOOK_PRIVATE_ADDRESSES": "true",
        "PAYMENT_SECRET": secrets.token_hex(32),
        **dict.fromkeys(("ADDRESS_LIMITS", "ADDRESS_ROOMS", "KEY_RATE"), "off"),
    }
    return os.environ | {f"STONEPOT_{name}": value for name, value in (settings | more).items()}, token_file


@contextlib.contextmanager
def single_server(program: str, scratch: pathlib.Path) -> Iterator[Cluster]:
    """One process with SQLite."""
    environment, token_file = token_mode(scratch, STORE=f"sqlite:{scratch}/store.sqlite")
    command = f"{{program}} serve --listen {servers.HOST}:{{port}}"
    running = servers.running(
        "server", command, scratch, "/readyz", environment=environment, program=os.path.abspath(program)
    )
    with running as (process, port, _):
        yield Cluster(1, [port], token_file, [process.pid])


@contextlib.contextmanager
def cluster(
    program: str, store: Database, nodes: int, scratch: pathlib.Path, first_port: int, **settings: str
) -> Iterator[Cluster]:
    """Processes on a new database. They look for Stripe at `first_port`, and each has two of the following ports."""
    environment, token_file = token_mode(
        scratch,
        STORE=store.server.new_database(),
        PAYMENT_SERVERS=f"stripe=http://{servers.HOST}:{first_port}",
        JOIN=",".join(f"{servers.HOST}:{first_port + 2 * number + 2}" for number in range(min(nodes, 3))),
        PEER_SECRET=secrets.token_hex(32),
        **settings,
    )
    with contextlib.ExitStack() as stack:
        ports, process_ids = [], []
        for number, kind in enumerate(["node"] * nodes + ["gateway"] * GATEWAYS):
            name, port = f"{kind}-{number + 1}", first_port + 2 * number + 1
            command = f"{{program}} {kind} --listen {servers.HOST}:{port} --peer-listen {servers.HOST}:{port + 1}"
            options = {"program": os.path.abspath(program), "port": port, "environment": environment}
            process_ids.append(clusters.start(stack, scratch, name, command, **options)[0].pid)
            ports.append(port)
        clusters.settle(ports[nodes], nodes, {"authorization": f"Bearer {token_file.read_text()}"})
        yield Cluster(nodes, ports[nodes:], token_file, process_ids)
