"""`stonepot drill`, with a cluster of its own, through an adapter, and with a script."""

import json
import os
import re
import signal
import socket
import subprocess
import time
from pathlib import Path
from urllib.parse import urlsplit
from urllib.request import urlopen

import pytest

from blackbox import until
from conftest import BUILT, SMALL, drill

LOCAL = Path(__file__).resolve().parents[2] / "cluster/local"
SCRIPTS = LOCAL.with_name("drills")
URLS = ["--url", "ws://127.0.0.1:13398", "--url", "ws://127.0.0.1:13399"]


def pid(name):
    return subprocess.run([LOCAL, "pid", name], capture_output=True, text=True, check=False).stdout


def is_balanced(port):
    with urlopen(f"http://127.0.0.1:{port}/v1/cluster", timeout=60) as response:
        slots = [member["slots"] for member in json.load(response)["members"] if member["slots"] > 280]
    return len(slots) == 3 and sum(slots) == 1024


@pytest.fixture
def cluster(monkeypatch):
    ports = {"GATEWAY_PORT": 13398, "NODE_PORT": 13401, "PEER_PORT": 13491}
    for name, value in (ports | {"PATIENCE": 300}).items():
        monkeypatch.setenv(name, str(value))
    subprocess.run([LOCAL, "up"], check=True)
    try:
        for _ in range(1500):
            if all(is_balanced(port) for port in (13398, 13399)):
                break
            time.sleep(0.2)
        yield
    finally:
        subprocess.run([LOCAL, "down"], check=True)


def test_a_drill_starts_its_own_cluster_and_fails_for_a_tight_limit(monkeypatch):
    monkeypatch.setenv("STONEPOT_CONFIG", "of-a-real-cluster.json")
    reports = ["--json=verdict.json", "--html=report.html"]
    done = drill("kill", *SMALL, "--orders=0.3", "--set=receiver=", "--max-stall=0", *reports)
    assert done.returncode == 1, done.stderr
    verdict = json.loads(Path("verdict.json").read_text())
    (objection,) = verdict["objections"]
    assert objection.startswith("longest stall")
    assert objection in done.stdout
    for row, on_the_page in (("known after", "detection times"), ("never answered", "never answered")):
        assert row in done.stdout
        assert on_the_page in Path("report.html").read_text()
    assert verdict["orders"]["served"] > 0
    assert verdict["orders"]["notTested"] == ["missingWebhook", "missingPush"]
    assert verdict["failedAudits"] == {}
    assert len(list(Path().glob("stonepot-drill-*/*.audit"))) == 2
    assert [mark["text"] for mark in verdict["marks"]] == ["kill of node-1", "node-1 is started"]
    (log,) = Path().glob("stonepot-drill-*/gateway-1.log")
    assert "node-1 is dead" in log.read_text()
    url = urlsplit(verdict["deployment"]["urls"][0])
    with pytest.raises(ConnectionRefusedError):
        socket.create_connection((url.hostname, url.port))


@pytest.mark.usefixtures("cluster")
def test_a_dry_run_does_nothing_and_an_interrupted_drill_undoes_its_fault():
    # The adapter's command lasts until the drill has got its signal.
    wait = "touch started; until [ -e interrupted ]; do sleep 0.1; done"
    Path("local").write_text(f'#!/bin/sh\n{wait}\nexec "{LOCAL}" "$@"')
    Path("local").chmod(0o755)
    arguments = ["kill", "--adapter=./local", "--member=node-3", *URLS, *SMALL]
    before = pid("node-3")
    done = drill(*arguments, "--dry-run")
    assert "kill node-3: ./local kill node-3" in done.stdout, done.stderr
    assert pid("node-3") == before
    with subprocess.Popen([BUILT, "drill", *arguments], stderr=subprocess.PIPE, text=True, process_group=0) as process:
        until(lambda: Path("started").exists() or process.poll() is not None)
        assert process.returncode is None, process.stderr.read()
        # Ctrl-C reaches the whole group, with a program that reads the output.
        process.stderr.close()
        os.killpg(process.pid, signal.SIGINT)
        Path("interrupted").touch()
    assert process.returncode == 130
    assert pid("node-3") not in ("", before)


@pytest.mark.usefixtures("cluster")
def test_a_kill_that_is_a_graceful_stop_fails_and_ends_a_suite():
    Path("local").write_text(f'#!/bin/sh\n[ "$1" = start ] || set -- stop "$2"\nexec "{LOCAL}" "$@"')
    Path("local").chmod(0o755)
    done = drill("all", "--adapter=./local", *URLS, *SMALL, "--html=all.html", "--junit=all.xml", "--json=all.json")
    assert done.returncode == 1, done.stderr
    assert done.stdout.startswith("Failed: 1 of 1 drills. 14 more were skipped.")
    assert "was not killed" in done.stdout
    assert "no access to it" in Path("all.html").read_text()
    assert Path("all.xml").read_text().count("<testsuite ") == 15
    limits = json.loads(Path("all.json").read_text())["drills"][0]["verdict"]["limits"]
    assert limits == {"maxStallSeconds": 1.5, "maxRecoverySeconds": 3, "maxDisconnects": 0}


@pytest.mark.usefixtures("cluster")
def test_a_cut_that_has_no_effect_fails():
    Path("local").write_text(f'#!/bin/sh\ncase $1 in cut | mend) echo "$*" >> calls ;; *) exec "{LOCAL}" "$@" ;; esac')
    Path("local").chmod(0o755)
    done = drill("partition-node", "--adapter=./local", "--member=node-3", "--faults-only", *URLS)
    assert (done.returncode, "it is not true that" in done.stderr) == (1, True), done.stderr
    assert Path("calls").read_text().splitlines() == ["cut node-3 talk", "mend node-3"]


@pytest.mark.usefixtures("cluster")
def test_a_script_of_the_checkout_runs_and_times_its_kill():
    done = drill(str(SCRIPTS / "kill"), *URLS, *SMALL)
    assert done.returncode == 0, done.stdout + done.stderr
    assert "known after" in done.stdout


@pytest.mark.usefixtures("cluster")
def test_a_copy_of_a_released_script_finds_its_functions():
    lines = [f"source {SCRIPTS}/words", "cluster/tenants probe 0", "kill_and_time node-2", "check_claims 0 5"]
    Path("copy").write_text("\n".join(lines))
    output = subprocess.check_output(["/bin/bash", "copy"], text=True)
    assert re.fullmatch(r"\d+ \d+\ndetected \d+\nproof \d+ slots .*\n", output)


def test_all_drills_of_the_checkout_are_programs():
    assert [path.name for path in SCRIPTS.iterdir() if not os.access(path, os.X_OK)] == ["words"]


def test_a_script_hides_a_drill_of_its_name_and_a_folder_does_not():
    assert "gateway-kill" in drill("--list").stdout
    Path("kill").touch(0o755)
    Path("drain").mkdir()
    assert "need a built-in drill" in drill("kill", "--dry-run").stderr
    assert "stop node-1: SIGTERM" in drill("drain", "--dry-run").stdout


def test_a_url_without_an_adapter_is_refused():
    done = drill("kill", *URLS)
    assert done.returncode == 64
    assert "--url needs --adapter" in done.stderr
