"""Sends each writing operation twice, and checks its retry class; see docs/internals/api-description.md#retries."""

import json
import re
import secrets
import sqlite3
from collections import Counter
from collections.abc import Callable
from contextlib import ExitStack, closing
from pathlib import Path

import pytest
from retry_cases import CASES, Case
from scene import ADMIN, Receiver, Scene

import openapi
from blackbox import Client, Server, start_cluster, until
from blackbox.client import Response
from blackbox.polling import TIMEOUT_SECONDS
from stand_in_stripe import StripeStandIn

DOCUMENT = json.loads((Path(__file__).parents[2] / "Sources/APIDocument/openapi.json").read_text())
WRITING = {
    operation["operationId"]: (*route.split(), operation)
    for route, operation in openapi.operations(DOCUMENT).items()
    if not route.startswith("GET")
}
ACCESS = ["--auth", "token", "--token-secret", "x" * 32, "--admin-token", ADMIN]

# What any repeat may change. The introduction of docs/reference/retries.md names what a client can notice of it.
IGNORED_TABLES = {
    *("nodes", "processes", "snapshots"),  # written in the background
    "sqlite_sequence",  # counts the outbox's rows
    "allowances",  # each request counts against quotas
}
IGNORED_COLUMNS = {
    *("version", "updated_at", "last_used_at", "used_at", "renewed_at", "needed_at", "links_revoked_at"),
    "keys",  # a provider's keys are encrypted with a new nonce each time
}
IGNORED_ROWS = {
    "meta": "key = 'probe'",  # the server's own test of the store
    "journal": "count = 1 AND text ->> '$[0].event.type' = 'unchanged'",  # a room remembers the operation's id
    "events": "type IN ('menu.updated', 'settings.updated')",  # they announce the new version
}

# They are sent to node-2, in this order. Each has its body, and who then owns slot 0 and whether node-2 is draining.
CLUSTER_CASES = {
    "moveSlot": ({"slot": 0, "to": "node-2"}, ("node-2", False)),
    "drainNode": (None, ("node-1", True)),
    "endDrain": (None, ("node-1", False)),
}


@pytest.fixture(scope="module")
def services(tmp_path_factory):
    with Receiver() as receiver, StripeStandIn() as stripe:
        stripe.holds_messages = True
        others = ["--payment-servers", f"stripe={stripe.url}", "--transcription-url", receiver.url]
        limits = ["--key-rate", "off", "--address-rooms", "off", "--webhook-private-addresses"]
        server = Server(folder := tmp_path_factory.mktemp("server"), *ACCESS, *others, *limits)
        store = sqlite3.connect(folder / "stonepot.sqlite", TIMEOUT_SECONDS, isolation_level=None)
        with server.process, closing(store):
            yield server.url, store, receiver, stripe


def effects(scene: Scene, ignored: tuple[str, ...]) -> Counter[tuple]:
    """The rows of the store, the pushes that were sent, and what Stripe has."""
    scene.settle()
    found = Counter(("sent", one) for one in [*scene.receiver.pushes, *scene.stripe.sessions, *scene.stripe.refunds])
    tables = {name for (name,) in scene.store.execute("SELECT name FROM sqlite_schema WHERE type = 'table'")}
    for table in tables - IGNORED_TABLES - set(ignored):
        names = [row[1] for row in scene.store.execute(f"PRAGMA table_info({table})")]
        columns = ", ".join(f'"{name}"' for name in names if name not in IGNORED_COLUMNS)
        # The restaurants of earlier cases live on: the server polls Stripe for them, for example.
        is_earlier = f"tenant LIKE 'inn-%' AND tenant != '{scene.name}'" if "tenant" in names else "false"
        is_ignored = f"coalesce(({is_earlier}) OR ({IGNORED_ROWS.get(table, 'false')}), false)"
        found.update(scene.store.execute(f"SELECT '{table}', {columns} FROM {table} WHERE NOT {is_ignored}"))  # noqa: S608
    return found


def changes(before: Counter[tuple], after: Counter[tuple]) -> str:
    return "\n".join([f"- {row}" for row in before - after] + [f"+ {row}" for row in after - before])


def prepare(scene: Scene, name: str, case: Case) -> Callable[..., Response]:
    """Creates all that the request needs, and returns a function that sends it with further headers."""
    method, path, operation = WRITING[name]
    path = re.sub(r"\{(\w+)\}", lambda one: str(case.path.get(one[1], "")) or getattr(scene, one[1]), path)
    usual = {"adminToken": lambda: ADMIN, "browserSecret": lambda: scene.secret, "customerLink": lambda: scene.link}
    token = case.token or next((usual[one]() for way in operation["security"] for one in way if one in usual), "")
    return lambda **more: scene.client.send(method, f"{path}?{case.query}", case.body, token, **case.headers, **more)


def test_each_writing_operation_has_a_case():
    assert WRITING.keys() == CASES.keys() | CLUSTER_CASES.keys()


@pytest.mark.parametrize("name", CASES)
def test_a_repeat_does_what_its_class_says(name, services):
    retry = WRITING[name][2]["x-retry"]["class"]
    with Scene(*services) as scene:
        case = CASES[name](scene)
        send = prepare(scene, name, case)
        key = {"idempotency_key": secrets.token_hex(16)} if retry == "key" and not case.keyless else {}

        first = send(**key)
        assert first.status < 300, first.text
        once = effects(scene, case.may_change)
        second = send(**key)
        assert second.status < (300 if key else 500), second.text
        twice = effects(scene, case.may_change)

        changed = changes(once, twice)
        if retry == "unsafe":
            assert changed, "the repeat has changed nothing"
        else:
            assert not changed, changed
        if retry == "key":
            third = (prepare(scene, name, case.keyless) if case.keyless else send)()
            changed = changes(twice, effects(scene, case.may_change))
            assert changed or third.status >= 400, "it is safe without its key"


def test_a_repeat_changes_a_cluster_no_more(tmp_path):
    with ExitStack() as stack:
        # With these weights slot 0 is node-1's, unless it is moved.
        weights = iter(["65535", "1"])

        def start(*options: str, command: str) -> Client:
            server = Server(tmp_path, *options, "--weight", next(weights), command=command)
            stack.callback(server.kill)
            return Client(server.url, ADMIN)

        options = ["--store", f"sqlite:{tmp_path}/stonepot.sqlite", "--admin-token", ADMIN]
        nodes = start_cluster(start, *options, nodes=2, gateways=0)

        def state() -> tuple:
            slot = nodes[1].request("GET", "/v1/cluster/slots")["slots"][0]
            return slot.get("name"), nodes[1].request("GET", "/v1/cluster")["draining"], slot["epoch"]

        until(lambda: all(len(node.request("GET", "/v1/cluster")["members"]) == 2 for node in nodes), "both nodes")
        until(lambda: state()[0] == "node-1", "an owner")
        for name, (body, result) in CLUSTER_CASES.items():
            method, path, operation = WRITING[name]
            nodes[1].request(method, path, body)
            until(lambda result=result: state()[:2] == result, name)
            once = state()
            nodes[1].request(method, path, body)
            assert operation["x-retry"]["class"] == ("safe" if state() == once else "unsafe"), name
