"""The processor time of a PostgreSQL server, which the benchmarks report."""

import os
import signal
import tempfile

from blackbox import until
from blackbox.postgres import Postgres
from blackbox.proc import cpu_seconds, stat_fields


def test_a_backend_counts_while_it_exits():
    with tempfile.TemporaryDirectory(dir="/tmp") as folder, Postgres(folder) as postgres:
        postmaster = int((postgres.data / "postmaster.pid").read_text().splitlines()[0])
        # The stopped postmaster cannot collect the backend, which stays a zombie.
        stop = f"COPY pg_am TO PROGRAM 'cat > /dev/null; kill -STOP {postmaster}'"
        work = "SELECT pg_backend_pid() FROM generate_series(1, 1000000) n ORDER BY md5(n::text) LIMIT 1"
        try:
            backend = int(postgres.query(f"{stop}; {work}"))
            until(lambda: stat_fields(backend)[0] == "Z", "the backend has exited")
            assert postgres.cpu_seconds() >= cpu_seconds(postmaster, with_children=True) + cpu_seconds(backend)
        finally:
            os.kill(postmaster, signal.SIGCONT)
