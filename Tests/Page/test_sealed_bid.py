"""The example of docs/integrate/sealed-bid, on a cluster with tokens."""

import base64
import functools
import hashlib
import hmac
import json
import threading
from collections.abc import Iterator
from dataclasses import dataclass, field
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest
from playwright.sync_api import expect

from blackbox import Client, Server, free_port, start_cluster, until
from blackbox.credentials import sign_token
from conftest import check

EXAMPLE = Path(__file__).parents[2] / "docs/integrate/sealed-bid"
ROOM = "hall"
TOKEN_SECRET = "t" * 32
ADMIN_TOKEN = "a" * 32
WEBHOOK_KEY = b"w" * 32
# Nine digits that no time, id or port will contain.
BIDS = {"Asha": 731_946_285, "Ben": 864_213_597, "Chen": 652_879_314, "Eli": 597_368_142}

# Another connection of the same person, in the dialect of events. The test hears its frames.
LISTEN = """
(url) => new Promise((resolve) => {
  const socket = new WebSocket(url, "stonepot.v2");
  socket.onmessage = resolve;
  socket.onclose = resolve;
})
"""


@dataclass
class Website:
    """Serves the page, and receives webhooks."""

    url: str
    webhooks: list = field(default_factory=list)


@pytest.fixture
def website() -> Iterator[Website]:
    class Handler(SimpleHTTPRequestHandler):
        def do_POST(self) -> None:
            site.webhooks.append((self.headers, self.rfile.read(int(self.headers["content-length"]))))
            self.send_response(204)
            self.end_headers()

        def log_message(self, *_: object) -> None:
            pass

    with ThreadingHTTPServer(("127.0.0.1", free_port()), functools.partial(Handler, directory=EXAMPLE)) as server:
        site = Website(f"http://127.0.0.1:{server.server_port}")
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield site
        server.shutdown()


@pytest.fixture
def cluster(website, serve, tmp_path) -> list[Server]:
    """Three nodes and a gateway."""
    options = ["--store", f"sqlite:{tmp_path}/rooms.sqlite", "--origins", website.url]
    options += ["--auth", "token", "--token-secret", TOKEN_SECRET, "--peer-secret", "p" * 32]
    options += ["--webhook", website.url, "--webhook-secret", f"whsec_{base64.b64encode(WEBHOOK_KEY).decode()}"]
    options += ["--admin-token", ADMIN_TOKEN]
    members = start_cluster(functools.partial(serve, program="sealed-bid"), *options, nodes=3)
    members[-1].wait_until_ready()
    return members


def token(name: str) -> str:
    return sign_token(TOKEN_SECRET, ROOM, name)


class Bidder:
    """A person, and all that the cluster has sent to them."""

    def __init__(self, person, website: Website, gateway: Server) -> None:
        self.name, self.page = person.name, person.page
        self.url = f"{gateway.url}/parties/sealed-bid/{ROOM}"
        self.received: list[str] = []
        # The client asks over HTTP why it was refused.
        person.expects(403)
        self.page.on("websocket", lambda socket: socket.on("framereceived", lambda text: self.received.append(text)))
        link = f"port={gateway.port}&room={ROOM}&name={self.name}&token={token(self.name)}"
        self.page.goto(f"{website.url}/#{link}")

    def seat(self, name: str):
        return self.page.get_by_role("listitem").filter(has_text=name)

    def listen(self, query: str = "") -> None:
        self.page.evaluate(LISTEN, f"{self.url.replace('http', 'ws', 1)}?token={token(self.name)}{query}")

    def has_received(self, text: str, after: int = 0) -> bool:
        # Playwright passes on frames only during a call.
        self.page.evaluate("0")
        return any(text in one for one in self.received[after:])

    def request(self, message: dict | None = None) -> tuple[int, dict]:
        response = Client(self.url, token(self.name)).send("POST" if message else "GET", "", message)
        self.received.append(f"{response.headers}{response.text}")
        return response.status, response.json()

    def bid(self) -> None:
        self.page.get_by_label("Your bid").fill(str(BIDS[self.name]))
        self.page.get_by_role("button", name="Seal my bid").click()
        expect(self.seat(self.name)).to_contain_text(f"sealed: {BIDS[self.name]}")


def find_owner(nodes: list[Server]) -> Server | None:
    """The room's node, once the slots have stopped moving."""
    reports = [node.ask("GET", "/v1/cluster", token=ADMIN_TOKEN) for node in nodes]
    owners = [node for node, report in zip(nodes, reports, strict=True) if report["remoteSessions"]]
    is_even = sum(member["slots"] > 280 for member in reports[0]["members"]) == len(nodes)
    return owners[0] if is_even and len(owners) == 1 else None


@pytest.mark.smoke
@pytest.mark.long
@pytest.mark.cold
def test_an_auction_keeps_its_seats_and_secrets_through_a_failover(website, cluster, person):
    *nodes, gateway = cluster

    def arrive(name: str) -> Bidder:
        return Bidder(person(name), website, gateway)

    everybody = asha, ben, chen, dev = [arrive(name) for name in ("Asha", "Ben", "Chen", "Dev")]
    for one in everybody:
        expect(asha.seat(one.name)).to_be_visible()
    eli = arrive("Eli")
    expect(eli.page.get_by_role("alert")).to_have_text("All 4 seats are taken.")
    offer = {"type": "bid", "data": {"amount": BIDS["Eli"]}, "opId": "e1"}
    assert [eli.request(message)[1]["code"] for message in (None, offer)] == ["no_seat", "no_seat"]
    dev.page.goto("about:blank")
    expect(asha.seat("Free seat")).to_be_visible()
    eli.page.get_by_role("button", name="Take a seat").click()
    expect(asha.seat("Eli")).to_be_visible()
    check(asha.page)
    bidders = [asha, ben, chen, eli]
    for one in bidders:
        one.listen()
    owner = until(lambda: find_owner(nodes))

    asha.page.get_by_label("What is for sale?").fill("A copper kettle")
    asha.page.get_by_label("Seconds to bid").fill("3600")
    asha.page.get_by_role("button", name="Open the auction").click()
    ben.page.get_by_label("Your bid").fill("8")
    expect(asha.seat("Ben")).to_contain_text("typing")
    asha.bid()
    status, ack = eli.request(offer)
    assert (status, ack["type"]) == (200, "ack")

    owner.kill()
    ben.bid()
    assert until(lambda: eli.request(offer)[1].get("seq")) == ack["seq"]
    assert eli.request(offer | {"opId": "e2"})[1]["code"] == "already_bid"
    assert [one.request()[1]["state"].get("ownBid") for one in (asha, chen)] == [BIDS["Asha"], None]
    # The last bid brings the deadline forward.
    chen.bid()

    for one in bidders:
        expect(one.page.get_by_role("status")).to_have_text(f"Ben wins with {BIDS['Ben']}")
        expect(one.page.get_by_role("listitem").filter(has_text="sealed")).to_have_count(4)
        count = len(one.received)
        one.listen("&since=0")
        # Eli had no access while all seats were taken, and so gets the state in place of the events.
        until(functools.partial(one.has_received, '"sync"' if one is eli else '"closed"', after=count))
        assert one.has_received('"closed"', after=count) == (one is not eli)
        assert one.has_received('"resumed"', after=count)
        # Their own bid shows that the search finds what is there.
        assert one.has_received(str(BIDS[one.name]), after=count)
        assert one.request()[1]["state"]["winner"]["bidder"] == "Ben"
    check(asha.page)
    for one in [*bidders, dev]:
        secrets = [amount for name, amount in BIDS.items() if name not in ("Ben", one.name)]
        assert [text for text in one.received if any(str(amount) in text for amount in secrets)] == [], one.name

    ((headers, body),) = until(lambda: website.webhooks)
    signed = f"{headers['webhook-id']}.{headers['webhook-timestamp']}.".encode() + body
    signature = base64.b64encode(hmac.digest(WEBHOOK_KEY, signed, hashlib.sha256)).decode()
    assert headers["webhook-signature"] == f"v1,{signature}"
    winner = {"bidder": "Ben", "amount": BIDS["Ben"]}
    assert json.loads(body)["data"]["event"] == {"closed": {"item": "A copper kettle", "winner": winner}}
