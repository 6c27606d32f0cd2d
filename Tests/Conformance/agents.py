"""Official clients of agent platforms and of webhooks, each used as its own documentation shows."""

import pathlib
import subprocess

from server import HOST, install, serving

FOLDER = pathlib.Path(__file__).parent
LIMIT_SECONDS = 120


def run(options, scratch):
    python = install(FOLDER / "agents-requirements.txt", scratch / "agents") / "python"
    with serving(options.server, "--webhook-private-addresses") as port:
        command = [python, FOLDER / "agent_clients.py", f"http://{HOST}:{port}"]
        return subprocess.run(command, timeout=LIMIT_SECONDS, check=False).returncode == 0
