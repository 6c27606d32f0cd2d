"""Loads and drills against one server."""

import json
import signal
import subprocess
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest

from blackbox import Process, Server, free_port
from conftest import BUILT, SMALL

NO_LIMITS = ["--address-limits=off", "--address-rooms=off", "--message-rate=off", "--key-rate=off"]
REPORTS = ["--json=report.json", "--html=report.html", "--junit=report.xml"]
ORDERS = ["--set=receiver=127.0.0.1:0", "--set=tableShare=0"]


@pytest.fixture
def server(tmp_path):
    server = Server(tmp_path, *NO_LIMITS, "--webhook-private-addresses")
    yield server
    server.kill()


def start(server, *arguments: str):
    return Process([BUILT, *arguments, f"--url={server.url}", *REPORTS], Path("output.txt"))


def interrupt(tool, number):
    """Returns the JSON of its partial report."""
    tool.send_signal(number)
    assert tool.wait(300) == 128 + number, tool.log.read_text()
    for name in ("output.txt", "report.html", "report.xml"):
        assert "Interrupted: this report is partial" in Path(name).read_text()
    report = json.loads(Path("report.json").read_text())
    assert report["isInterrupted"]
    return report


def test_an_interrupted_load_reports_a_pause_of_the_server_and_deletes_its_webhook(server):
    settings = ["--set=roomPrefix=r", "--set=ordersPerSecond=1", "--set=measuredSeconds=3600"]
    with start(server, "load", "orders", *ORDERS, *settings) as tool:
        tool.wait_until(lambda: " 5 s " in tool.log.read_text())
        server.process.send_signal(signal.SIGSTOP)
        time.sleep(4)
        server.process.send_signal(signal.SIGCONT)
        assert len(server.ask("GET", "/v1/tenants/r-1/webhooks")["webhooks"]) == 1
        report = interrupt(tool, signal.SIGINT)
    # One party is due in each second, so this holds at any speed.
    assert report["waits"]["worstMillis"]["max"] > 2500
    assert report["errors"]["count"] == 0
    assert server.ask("GET", "/v1/tenants/r-1/webhooks")["webhooks"] == []


@pytest.mark.parametrize("kind", ["closed-loop", "open-loop", "rush", "storm", "visits"])
def test_a_load_that_is_interrupted_while_the_server_hangs_counts_the_unfinished_steps(server, kind):
    small = {
        "closed-loop": ["rooms=1", "warmupSeconds=0"],
        "open-loop": ["rooms=1", "warmupSeconds=0", "operationsPerSecond=5"],
        "rush": ["ordersPerSecond=0.5"],
        "storm": ["rooms=1"],
        "visits": ["visitsPerSecond=2"],
    }[kind]
    with start(server, "load", kind, "--set=measuredSeconds=3600", *(f"--set={one}" for one in small)) as tool:
        tool.wait_until(lambda: " 5 s " in tool.log.read_text())
        server.process.send_signal(signal.SIGSTOP)
        tool.wait_until(lambda: "waiting for" in tool.log.read_text())
        report = interrupt(tool, signal.SIGTERM)
    assert report["waits"]["unfinished"] > 0
    assert report["waits"]["worstMillis"]["max"] > 1000


@pytest.mark.parametrize("kind", ["rush", "visits"])
def test_a_step_whose_connection_is_refused_waits_until_the_end(server, kind):
    rate = {"rush": "ordersPerSecond", "visits": "visitsPerSecond"}[kind]
    server.kill()
    with start(server, "load", kind, "--set=measuredSeconds=3", f"--set={rate}=2") as tool:
        assert tool.wait(300) == 1
    assert json.loads(Path("report.json").read_text())["waits"]["worstMillis"]["max"] > 2000


def test_whole_orders_send_no_new_requests_to_a_gateway_that_is_not_ready(server):
    requests = []

    class Unready(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            requests.append(f"{self.command} {self.path}")
            self.send_error(503)

        do_POST = do_PUT = do_GET

    with ThreadingHTTPServer(("127.0.0.1", 0), Unready) as gateway:
        threading.Thread(target=gateway.serve_forever, daemon=True).start()
        urls = [f"--url={server.url}", f"--url=http://127.0.0.1:{gateway.server_port}"]
        settings = ["--set=tableShare=0", "--set=ordersPerSecond=1", "--set=measuredSeconds=8", "--set=pauseSeconds=0"]
        command = [BUILT, "load", "orders", *urls, *settings, "--json=report.json"]
        done = subprocess.run(command, capture_output=True, text=True, check=False)
        gateway.shutdown()
    assert done.returncode == 0, done.stdout + done.stderr
    checks = [index for index, request in enumerate(requests) if request == "GET /readyz"]
    # A check begins when the one before it has its response.
    assert [request for request in requests[checks[2] :] if not request.startswith("GET")] == []
    assert json.loads(Path("report.json").read_text())["orders"]["retries"]["gateway not ready"] > 0


def test_a_load_that_is_interrupted_in_its_setup_deletes_its_webhooks(server):
    settings = ["--set=roomPrefix=r", "--set=restaurants=1", "--set=desksPerRestaurant=100"]
    server.ask("PUT", "/v1/tenants/r-1", {"name": "r-1"})
    with start(server, "load", "orders", *ORDERS, *settings, "--set=measuredSeconds=3600") as tool:
        tool.wait_until(lambda: server.ask("GET", "/v1/tenants/r-1/webhooks")["webhooks"])
        tool.send_signal(signal.SIGTERM)
        assert tool.wait(300) == 128 + signal.SIGTERM, tool.log.read_text()
    assert server.ask("GET", "/v1/tenants/r-1/webhooks")["webhooks"] == []


@pytest.mark.parametrize(
    ("lines", "status", "shown"),
    [
        ("echo fault a; echo proof a; echo healed a", 0, "Passed"),
        ("exit 77", 77, '<skipped message="Skipped'),
    ],
)
def test_a_drill_ends_although_its_script_leaves_a_process(server, lines, status, shown):
    # The process lives as long as the drill.
    Path("script").write_text(f"#!/bin/sh\ntail --pid=$PPID -f /dev/null &\n{lines}\n")
    Path("script").chmod(0o755)
    with start(server, "drill", "./script", *SMALL) as tool:
        assert tool.wait(300) == status, tool.log.read_text()
    assert shown in Path("report.xml").read_text()


def test_an_interrupted_drill_lets_its_script_end_the_fault_and_reports_no_secret(server, monkeypatch):
    monkeypatch.setenv("DEPLOY_TOKEN", "only-for-the-script")
    # A shell runs its trap only after the command that it waits for, so that must get the signal, too.
    fault = "sh -c 'echo fault with $DEPLOY_TOKEN; exec sleep 3600'"
    Path("script").write_text(f"#!/bin/sh\ntrap 'echo healed by the trap; exit' TERM\n{fault}\n")
    Path("script").chmod(0o755)
    command = [BUILT, "drill", "./script", *SMALL, "--prefix=d", "--orders=0.3", *ORDERS, f"--url={server.url}"]
    with Process([*command, *REPORTS], Path("output.txt"), start_new_session=True) as tool:
        tool.wait_until(lambda: "fault with" in tool.log.read_text())
        report = interrupt(tool, signal.SIGTERM)
    assert [mark["text"] for mark in report["marks"]] == ["with [redacted]", "by the trap"]
    assert "the run was interrupted" in report["objections"]
    assert server.ask("GET", "/v1/tenants/d-1/webhooks")["webhooks"] == []


def test_a_script_ends_its_fault_although_nobody_reads_the_drills_errors(server):
    fault = "sh -c 'echo fault a; exec sleep 3600'"
    Path("script").write_text(f"#!/bin/sh\ntrap 'echo ending >&2; touch healed; exit' TERM\n{fault}\n")
    Path("script").chmod(0o755)
    command = [BUILT, "drill", "./script", *SMALL, f"--url={server.url}"]
    with subprocess.Popen(command, stderr=subprocess.PIPE, text=True, start_new_session=True) as tool:
        assert any("fault a" in line for line in tool.stderr)
        tool.stderr.close()
        tool.terminate()
        assert tool.wait(300) == 128 + signal.SIGTERM
    assert Path("healed").exists()


@pytest.mark.parametrize(
    ("arguments", "status", "reason"),
    [
        (["load", "orders", "--html=missing/report.html"], 64, "cannot be written"),
        (["load", "orders", "--json=."], 64, "cannot be written"),
        (["load", "plan.json"], 3, "p95 cannot be met"),
        (["drill", "--seconds=60", "--history=plan.json/history"], 64, "cannot be written"),
        (["drill", "kill", "--adapter=kubectl"], 64, "kubectl, which is not in PATH"),
    ],
)
def test_what_would_fail_in_the_end_is_refused_before_the_run(arguments, status, reason):
    plan = {"kind": "orders", "thresholds": {"waits.worstMillis.p95": {"atMost": 1}}}
    Path("plan.json").write_text(json.dumps(plan))
    command = [BUILT, *arguments, f"--url=ws://127.0.0.1:{free_port()}"]
    done = subprocess.run(command, capture_output=True, text=True, env={"PATH": "."}, timeout=600, check=False)
    assert (done.returncode, reason in done.stderr) == (status, True), done.stderr


@pytest.mark.parametrize("command", [["load", "idle"], ["drill", "--seconds=1", "--patience=0"]])
def test_a_run_that_cannot_begin_replaces_the_reports_of_the_last_one(command):
    Path("report.xml").write_text("passed")
    arguments = [BUILT, *command, f"--url=ws://127.0.0.1:{free_port()}", *REPORTS]
    assert subprocess.run(arguments, capture_output=True, timeout=600, check=False).returncode == 2
    assert '<failure message="Failed: the run could not be set up' in Path("report.xml").read_text()
    assert "could not be set up" in Path("report.html").read_text()


def test_a_party_that_outlasts_the_run_names_the_timeout(tmp_path):
    server = Server(tmp_path)
    settings = ["--set=ordersPerSecond=1", "--set=measuredSeconds=2", "--set=pauseSeconds=600"]
    command = [BUILT, "load", "orders", f"--url=http://127.0.0.1:{server.port}", *settings]
    try:
        done = subprocess.run(command, capture_output=True, text=True, timeout=600, check=False)
    finally:
        server.kill()
    assert done.returncode == 1, done.stderr
    assert "unfinished: timed out after patienceSeconds=30.0" in done.stdout
    assert "The server is a debug build" in done.stdout.splitlines()[0]
    assert "this is a debug build" in server.log
    assert "make server" in server.log
