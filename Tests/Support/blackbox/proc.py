"""What /proc says about processes."""

import contextlib
import os
import re
from pathlib import Path


def stat_fields(pid: int) -> list[str]:
    """The fields of proc_pid_stat(5) after the command's name, which may contain blanks and brackets."""
    return Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()


def cpu_seconds(pid: int, with_children: bool = False) -> float:
    """Children count once they have ended."""
    return sum(map(int, stat_fields(pid)[11 : 15 if with_children else 13])) / os.sysconf("SC_CLK_TCK")


def postgres_pids(data: Path | None) -> set[int]:
    """Includes backends that are exiting: they have no working directory, and their time is not yet their parent's."""
    parents, pids = dict[int, int](), set[int]()
    for process in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            if (process / "comm").read_text() == "postgres\n":
                pid = int(process.name)
                parents[pid] = int(stat_fields(pid)[1])
                if not data or (process / "cwd").readlink() == data:
                    pids.add(pid)
    return pids | {pid for pid, parent in parents.items() if parent in pids}


def postgres_seconds(data: Path | None = None) -> float:
    """Processor time of the PostgreSQL server with this data folder, or of all servers on this machine."""
    while True:
        pids = postgres_pids(data)
        # The time of a backend that ends meanwhile moves to its parent, so the sum is taken again.
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):
            seconds = sum(cpu_seconds(pid, with_children=True) for pid in pids)
            if pids <= postgres_pids(data):
                return seconds


def resident_kb(pid: int) -> int:
    found = re.search(r"VmRSS:\s*(\d+)", Path(f"/proc/{pid}/status").read_text())
    return int(found[1]) if found else 0


def command_line(pid: int) -> bytes:
    """Empty if the process has ended, even if its parent has not noticed it."""
    with contextlib.suppress(OSError):
        return Path(f"/proc/{pid}/cmdline").read_bytes()
    return b""
