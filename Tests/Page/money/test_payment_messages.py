"""Messages of payment providers as they come in practice: forged, for others, twice, in any order, or never."""

import json
import re
import sqlite3
import threading
import time
import urllib.request
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace

import pytest

from bills import bill_of
from blackbox import Client, start_cluster
from conftest import Server, until
from payers import Razorpay, Stripe, pay, place, take_payments
from stand_in import PATIENCE, StandIn


@pytest.fixture(params=[Stripe, Razorpay])
def provider(request) -> Iterator[StandIn]:
    provider = request.param()
    provider.holds_messages = True
    yield provider
    provider.stop()


@pytest.fixture
def server(serve, provider) -> Server:
    return serve("--payment-servers", f"{provider.way}={provider.url}")


def paid_bill(server: Server, provider: StandIn, currency: str = "") -> dict:
    """The bill of an order that one of two guests has paid. The provider's messages wait."""
    provider.messages_url = take_payments(server, provider)
    placed = place(server)
    pay(server, provider, placed, currency=currency)
    return bill_of(server, placed["orderId"])


def counted(*servers: Server) -> dict[str, int]:
    """The messages so far by outcome."""
    found: dict[str, int] = {}
    for server in servers:
        with urllib.request.urlopen(f"{server.url}/metrics") as answer:  # noqa: S310
            text = answer.read().decode()
        for labels, count in re.findall(r"^stonepot_payment_messages_total\{(.*)\} (\d+)", text, re.MULTILINE):
            outcome = re.search(r'outcome="(\w+)"', labels)[1]
            found[outcome] = found.get(outcome, 0) + int(count)
    return {outcome: count for outcome, count in found.items() if count}


def paid(bill: dict) -> float:
    return sum(share["paid"] for share in bill["shares"])


def test_a_forged_message_is_refused(server, provider):
    before = paid_bill(server, provider)
    genuine = provider.waiting[-1]
    forged = [
        replace(genuine, headers={}),
        replace(genuine, headers=dict.fromkeys(genuine.headers, "")),
        replace(genuine, headers=dict.fromkeys(genuine.headers, "t=ü,v1=0")),
        replace(genuine, body=genuine.body.replace("24950", "1")),
        replace(genuine, body=""),
        provider.sign(genuine.body, "whsec_of_somebody_else"),
    ]
    if isinstance(provider, Stripe):
        forged.append(provider.sign(genuine.body, at=time.time() - 301))
    assert provider.deliver(forged) == [401] * len(forged)
    assert counted(server) == {"forged": len(forged)}
    assert bill_of(server, before["orderId"]) == before


def test_a_message_for_another_restaurant_changes_nothing(server, provider):
    before = paid_bill(server, provider)
    messages = provider.waiting
    # With the same account at the provider, it is genuine.
    provider.messages_url = take_payments(server, provider, "inn")
    assert provider.deliver(messages) == [204] * len(messages)
    assert counted(server) == {"unknown": len(messages)}
    provider.messages_url = take_payments(server, provider, "inn", webhookSecret="whsec_inn")
    assert provider.deliver(messages) == [401] * len(messages)
    # Nobody can have signed a message to a restaurant without keys.
    provider.messages_url = provider.messages_url.replace("inn", "pub")
    assert provider.deliver(messages) == [401] * len(messages)
    assert counted(server) == {"unknown": len(messages), "forged": 2 * len(messages)}
    assert bill_of(server, before["orderId"]) == before


def test_a_payment_in_another_currency_does_not_count_and_is_a_task(server, provider):
    before = paid_bill(server, provider, currency="usd" if isinstance(provider, Stripe) else "USD")
    messages = provider.waiting
    assert set(provider.deliver(messages)) == {204}
    assert counted(server)["other_currency"] == 1
    after = bill_of(server, before["orderId"])
    assert (after["shares"], after["entries"]) == (before["shares"], before["entries"])
    assert [(task["kind"], task["amount"], task["currency"]) for task in after["tasks"]] == [
        ("other_currency", 249.5, "USD")
    ]


def test_a_dispute_is_a_task_and_counts_as_the_refund_when_it_is_lost(server, provider):
    order = paid_bill(server, provider)["orderId"]
    [payment] = provider.payments
    provider.dispute(payment)
    provider.deliver()
    bill = server.ask("POST", f"/v1/tenants/t/bills/{order}/cancel")
    assert ([task["kind"] for task in bill["tasks"]], bill["refunds"]) == (["dispute"], [])
    provider.dispute(payment, "lost")
    provider.deliver()
    bill = bill_of(server, order)
    assert ([task["kind"] for task in bill["tasks"]], bill["refunds"], paid(bill)) == (["dispute_lost"], [], 0)


def test_a_fee_that_the_guest_has_borne_is_not_refunded(serve, razorpay):
    server = serve("--payment-servers", f"razorpay={razorpay.url}")
    razorpay.guests_bear_fees = True
    bill = paid_bill(server, razorpay)
    assert (paid(bill), bill["refunds"]) == (249.5, [])
    assert sum(entry["amount"] for entry in bill["entries"] if entry["account"] == "money/razorpay") == 249.5


def test_a_message_about_something_else_is_accepted(server, provider):
    before = paid_bill(server, provider)
    provider.waiting = []
    events = [{"type": "invoice.paid", "event": "invoice.paid"}, {"type": "ping", "data": {}, "payload": []}, {}]
    assert provider.deliver(provider.sign(json.dumps(event)) for event in events) == [204] * 3
    assert counted(server) == {"unknown": 3}
    assert bill_of(server, before["orderId"]) == before


def test_a_repeated_message_counts_once(server, provider):
    before = paid_bill(server, provider)
    messages = provider.waiting
    assert set(provider.deliver(messages)) == {204}
    after = bill_of(server, before["orderId"])
    assert (paid(before), paid(after)) == (0, 249.5)
    assert set(provider.deliver(messages * 3)) == {204}
    assert bill_of(server, before["orderId"]) == after
    counts = counted(server)
    assert (counts["applied"], counts["repeated"]) == (1, 3)


def test_a_refund_is_heard_of_before_its_payment(server, provider):
    before = paid_bill(server, provider)
    provider.refund(before["payments"][0], 4950)
    assert set(provider.deliver(reversed(provider.waiting))) == {204}
    after = bill_of(server, before["orderId"])
    assert [refund["amount"] for refund in after["refunds"]] == [49.5]
    assert paid(after) == 200
    assert sum(entry["amount"] for entry in after["entries"]) == 0


def test_a_lost_message_is_asked_for(server, provider):
    before = paid_bill(server, provider)
    provider.waiting = []
    # A minute later.
    with sqlite3.connect(server.folder / "stonepot.sqlite", timeout=PATIENCE) as store:
        assert store.execute("UPDATE payments SET ask_at = 1 WHERE ask_at IS NOT NULL").rowcount == 1
    store.close()
    until(lambda: paid(bill_of(server, before["orderId"])) == 249.5)
    assert counted(server) == {}


def test_a_message_that_cannot_be_read_now_comes_again(server, provider):
    before = paid_bill(server, provider)
    messages = provider.waiting
    keys = server.folder / "stonepot.sqlite.key"
    known = keys.read_text()
    keys.write_text("the keys of another server, by mistake\n")
    server.kill()
    server.start()
    assert all(status >= 400 for status in provider.deliver(messages))
    assert counted(server) == {"failed": len(messages)}
    keys.write_text(known)
    server.kill()
    server.start()
    assert set(provider.deliver()) == {204}
    assert paid(bill_of(server, before["orderId"])) == 249.5


def test_two_processes_get_the_same_message_at_the_same_moment(serve, provider, tmp_path):
    store = ["--store", f"sqlite:{tmp_path}/rooms.sqlite"]
    servers = ["--payment-servers", f"{provider.way}={provider.url}"]
    _, *gateways = start_cluster(serve, *store, nodes=1, gateways=2, gateway_options=servers)
    for gateway in gateways:
        gateway.wait_until_ready()
    before = paid_bill(gateways[0], provider)
    [message] = provider.waiting[-1:]
    count = 8
    moment = threading.Barrier(count)

    def send(number: int) -> int:
        path = provider.messages_url.removeprefix(gateways[0].url)
        client = Client(gateways[number % 2].url, timeout=PATIENCE)
        moment.wait()
        return client.send("POST", path, message.body.encode(), **message.headers).status

    with ThreadPoolExecutor(count) as senders:
        assert list(senders.map(send, range(count))) == [204] * count
    after = bill_of(gateways[1], before["orderId"])
    assert paid(after) == 249.5
    assert len([entry for entry in after["entries"] if entry["kind"] == "payment"]) == 2
    assert counted(*gateways) == {"applied": 1, "repeated": count - 1}
