"""What /proc says about processes."""

import contextlib
import os
import re
from pathlib import Path


def cpu_seconds(pid: int, with_children: bool = False) -> float:
    """Children count once they have ended."""
    # The second field, the command's name, may contain blanks and brackets: proc_pid_stat(5).
    fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    return sum(map(int, fields[11 : 15 if with_children else 13])) / os.sysconf("SC_CLK_TCK")


def postgres_seconds(data: Path | None = None) -> float:
    """Processor time of the PostgreSQL server with this data folder, or of all servers on this machine."""
    seconds = 0.0
    for process in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            if (process / "comm").read_text() == "postgres\n" and (not data or (process / "cwd").readlink() == data):
                seconds += cpu_seconds(int(process.name), with_children=True)
    return seconds


def resident_kb(pid: int) -> int:
    found = re.search(r"VmRSS:\s*(\d+)", Path(f"/proc/{pid}/status").read_text())
    return int(found[1]) if found else 0


def command_line(pid: int) -> bytes:
    """Empty if the process has ended, even if its parent has not noticed it."""
    with contextlib.suppress(OSError):
        return Path(f"/proc/{pid}/cmdline").read_bytes()
    return b""
