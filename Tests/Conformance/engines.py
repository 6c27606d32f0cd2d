"""A guest and the desk in the browsers that `make test` leaves out."""

import os
import subprocess
from pathlib import Path


def run(options, scratch):
    tools = Path(os.environ.get("TOOLS") or f"{scratch.parent}-tools").resolve()
    environment = os.environ | {
        "BUILT": str(Path(options.server).resolve()),
        "ENGINES": "webkitgtk firefox firefox-115",
    }
    command = [tools / "bin/pytest", "--quiet", "-p", "no:cacheprovider", "engines/test_engines.py"]
    return subprocess.call(command, cwd=Path(__file__).parents[1] / "Page", env=environment) == 0
