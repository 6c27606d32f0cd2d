"""Loads and drills of programs on StonepotRooms."""

import json
import subprocess
import tempfile
from pathlib import Path

import pytest

from blackbox import Server
from blackbox.postgres import Postgres
from blackbox.process import ROOT
from conftest import BUILT, SMALL, drill

COUNTER = {"kind": "commands", "name": "test", "commands": [{"type": "add", "data": {"amount": "$number"}}]}
SECRETS = COUNTER | {
    "commands": [{"type": "keep", "data": {"secrets": ["$participant", "no. $number"]}}],
    "participantsPerRoom": 2,
    "maxEventsPerCommand": 2,
    "hasViews": True,
}
VOTE = json.loads((ROOT / "docs/integrate/vote/commands.json").read_text())


@pytest.mark.parametrize(
    ("scenario", "code", "text"),
    [
        (SECRETS, 0, "Passed"),
        (SECRETS | {"maxEventsPerCommand": 1, "operationsPerSecond": 10}, 1, "doubled"),
        (VOTE, 0, "Passed"),
        (VOTE | {"expectedRejections": []}, 1, "no_votes_left"),
    ],
)
def test_a_load_checks_more_events_than_a_room_replays(tmp_path, monkeypatch, scenario, code, text):
    monkeypatch.setenv("RULES", "table")
    Path("commands.json").write_text(json.dumps({"rooms": 1, "measuredSeconds": 1} | scenario))
    server = Server(tmp_path, "--message-rate=off", program="vote" if scenario["name"] == "vote" else "test-rooms")
    with server.process:
        command = [BUILT, "load", "commands.json", f"--url={server.url}"]
        done = subprocess.run(command, capture_output=True, text=True, timeout=600, check=False)
    assert (done.returncode, text in done.stdout) == (code, True), done.stdout + done.stderr


def test_a_load_without_the_token_secret_says_what_it_lacks(tmp_path):
    Path("commands.json").write_text(json.dumps(VOTE))
    server = Server(tmp_path, "--auth=token", f"--token-secret={'x' * 32}", program="vote")
    with server.process:
        command = [BUILT, "load", "commands.json", f"--url={server.url}"]
        done = subprocess.run(command, capture_output=True, text=True, timeout=600, check=False)
    assert done.returncode == 2
    assert "refused: 401 unauthorized" in done.stderr
    assert "--token-secret-file" in done.stderr


def test_a_partition_on_a_given_postgres_leaves_nothing_there():
    Path("commands.json").write_text(json.dumps(COUNTER))
    arguments = ["partition-both", f"--program={Path(BUILT).with_name('test-rooms')}", "--commands=commands.json"]
    assert drill(*arguments).returncode == 77
    with tempfile.TemporaryDirectory(dir="/tmp") as folder, Postgres(folder) as postgres:
        postgres.query("CREATE ROLE drill LOGIN PASSWORD 'p@ss word'")
        arguments += [*SMALL, f"--store=postgres://drill:p%40ss%20word@localhost:{postgres.port}/stonepot"]
        refused = drill(*arguments)
        assert (refused.returncode, "CREATEDB" in refused.stderr) == (2, True)
        postgres.query("ALTER ROLE drill CREATEDB")
        names = "SELECT datname FROM pg_database UNION SELECT nspname FROM pg_namespace ORDER BY 1"
        before = postgres.query(names)
        done = drill(*arguments, "--load-share=5", "--json=verdict.json")
        assert done.returncode == 0, done.stdout + done.stderr
        assert postgres.query(names) == before
    verdict = json.loads(Path("verdict.json").read_text())
    assert "the other nodes have taken the slots of node-1" in verdict["proofs"]
    assert verdict["operationsPerSecond"] <= verdict["capacityPerSecond"] / 20 + 1
    assert verdict["failedAudits"] == {}
    assert not list(Path().glob("stonepot-*"))
