"""A separate PostgreSQL server, by cluster/postgres."""

import os
from pathlib import Path
from typing import Self

from blackbox.ports import free_port
from blackbox.proc import postgres_seconds
from blackbox.process import ROOT, run


class Postgres:
    """It runs from its creation to the end of a `with` block."""

    def __init__(self, folder: Path | str, port: int | None = None) -> None:
        self.folder, self.port = Path(folder, "postgres").absolute(), port or free_port()
        self.data, self.databases = self.folder / "data", 0
        # PostgreSQL does not run as root, and needs access to its folder.
        Path(folder).chmod(0o755)
        try:
            self.control("up")
        except BaseException:
            self.control("down")
            raise
        self.url, self.password = self.control("url"), (self.folder / "password").read_text().strip()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.control("down")

    def control(self, command: str) -> str:
        variables = {"CLUSTER_FOLDER": str(self.folder.parent), "POSTGRES_PORT": str(self.port)}
        return run(ROOT / "cluster/postgres", command, env=os.environ | variables)

    def call(self, program: str, *arguments: str | Path) -> str:
        """Runs one of PostgreSQL's programs on this server, as the owner of its files."""
        path = Path("/usr/lib/postgresql", (self.data / "PG_VERSION").read_text().strip(), "bin", program)
        variables = {"PGHOST": "127.0.0.1", "PGPORT": str(self.port), "PGUSER": "stonepot", "PGPASSWORD": self.password}
        return run(path, *arguments, user=self.data.stat().st_uid, cwd="/", env=variables)

    def query(self, statement: str) -> str:
        return self.call("psql", "--no-psqlrc", "-qAt", "--command", statement)

    def new_database(self) -> str:
        """Creates an empty database, and returns its URL."""
        self.databases += 1
        self.query(f"CREATE DATABASE run_{self.databases} TEMPLATE template0")
        return self.url.replace("/stonepot?", f"/run_{self.databases}?")

    def cpu_seconds(self) -> float:
        return postgres_seconds(self.data)
