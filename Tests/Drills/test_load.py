"""`stonepot load orders` against one server."""

import os
import subprocess

from blackbox import Server


def test_a_party_that_outlasts_the_run_names_the_timeout(tmp_path):
    server = Server(tmp_path)
    settings = ["--set=ordersPerSecond=1", "--set=measuredSeconds=2", "--set=pauseSeconds=600"]
    command = [os.environ["BUILT"], "load", "orders", f"--url=http://127.0.0.1:{server.port}", *settings]
    try:
        done = subprocess.run(command, capture_output=True, text=True, timeout=600, check=False)
    finally:
        server.kill()
    assert done.returncode == 1, done.stderr
    assert "unfinished: timed out after patienceSeconds=30.0" in done.stdout
    assert "The server is a debug build" in done.stdout.splitlines()[0]
    assert "this is a debug build" in server.log
    assert "make server" in server.log
