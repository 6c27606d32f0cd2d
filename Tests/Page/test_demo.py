"""`make demo`, as a visitor sees it, and its audit."""

import json
import os
import re
import signal
import subprocess
import sys
from pathlib import Path

import pytest
from playwright.sync_api import expect

from blackbox import free_port
from conftest import BUILT

CLUSTER = Path(__file__).resolve().parents[2] / "cluster"


@pytest.fixture
def demo(tmp_path):
    """Starts a demo whose folder is in `tmp_path`. Returns its process and its port."""
    environment = {**os.environ, "STONEPOT": BUILT, "TMPDIR": str(tmp_path)}
    while True:
        port = free_port()
        process = subprocess.Popen(
            [CLUSTER / "demo"], env={**environment, "DEMO_PORT": str(port)}, stdout=subprocess.PIPE, text=True
        )
        told = ""
        while "open http" not in told and (line := process.stdout.readline()):
            told += line
        if "in use" not in told:
            break
    assert "open http" in told, told
    yield process, port
    process.terminate()
    process.wait()


def remains(folder: Path) -> list[str]:
    """The processes that were started with this folder in their environment, and the folder's files."""
    found = [str(path) for path in folder.iterdir()]
    for process in Path("/proc").glob("[0-9]*"):
        try:
            if f"CLUSTER_FOLDER={folder}".encode() in (process / "environ").read_bytes():
                found.append((process / "cmdline").read_text())
        except OSError:
            # It has ended, or is somebody else's.
            continue
    return found


@pytest.mark.long
def test_a_visitor_kills_the_node_of_their_order_and_nothing_is_lost(demo, browser, tmp_path):
    process, port = demo
    page = browser.new_page(viewport={"width": 1440, "height": 900})
    page.goto(f"http://127.0.0.1:{port}")
    expect(page.frame_locator("#desk iframe").first.get_by_role("button", name="History")).to_be_visible()
    phone = page.frame_locator("#phone iframe")
    phone.get_by_role("button", name="Add Monsoon Dal").click()
    phone.get_by_label("Your name").last.fill("Asha")
    # The others are ready first, and do not order without the visitor.
    expect(page.locator("#party")).to_contain_text("is waiting for you", timeout=300_000)
    phone.get_by_role("button", name="Continue").click()
    page.locator(".node", has_text="the phone’s").get_by_role("button", name="Kill").click()
    expect(page.locator("#log")).to_contain_text(re.compile(r"was killed\. Its .*went on after [0-9.]+ s"))
    phone.get_by_role("button", name="Add Tomato Rasam").click()
    before = int(page.locator("#acknowledged").inner_text())
    expect(page.locator("#acknowledged")).not_to_have_text(f"{before}")
    expect(page.locator("#lost")).to_have_text("0")
    page.set_viewport_size({"width": 1280, "height": 800})
    assert page.locator(".node").evaluate_all("(cards) => cards.every((card) => card.scrollWidth <= card.clientWidth)")
    page.close()
    assert len(remains(tmp_path)) > 5
    # The kernel may give Ctrl-C to any thread. With a thread's id, it prefers that one.
    _, other_thread, *_ = Path(f"/proc/{process.pid}/task").iterdir()
    os.kill(int(other_thread.name), signal.SIGINT)
    told = process.communicate(timeout=300)[0]
    assert process.returncode == 0, told
    assert ", lost: 0;" in told
    assert remains(tmp_path) == []


class Records:
    """A server that knows one order with one dish."""

    def ask(self, method: str, path: str, **_: object) -> dict:
        assert (method, path) == ("GET", "collaborative-orders/order")
        return {
            "items": [{"id": "dal", "dishName": "Dal", "quantity": 1, "addedBy": "asha"}],
            "participants": [{"id": "asha"}],
        }


@pytest.mark.parametrize(
    ("told", "findings"),
    [
        ({"dal": 1}, []),
        ({"dal": 1, "rice": 1}, ["Home: Rice is lost"]),
        ({"dal": 2}, ["Home: 1 Dal instead of 2"]),
        ({}, ["Home: nobody ordered Dal"]),
    ],
)
def test_the_audit_finds_what_differs_from_what_guests_were_told(monkeypatch, tmp_path, told, findings):
    monkeypatch.syspath_prepend(str(CLUSTER))
    monkeypatch.setattr(sys, "dont_write_bytecode", True)
    from demonstration import audit

    monkeypatch.setattr(audit, "SECONDS_TO_AGREE", 0)
    event = {"seq": 1, "operation": "records:1", "event": {"type": "item_added"}}
    program = tmp_path / "stonepot"
    program.write_text(f"#!/bin/sh\necho '{json.dumps(event)}'\n")
    program.chmod(0o755)
    checked = audit.Audit(Records(), str(program), "", lambda *_: None)
    order = audit.Order("order", "Home")
    order.dishes = told
    order.sources = {item: (item.capitalize(), item) for item in told}
    order.people = {"asha": "Asha"}
    checked.compare(order)
    assert list(checked.findings.values()) == findings
