"""A restaurant for one case of test_retries.py. Each property creates what it names when it is first used."""

import json
import secrets
import socket
import sqlite3
import time
from contextlib import ExitStack
from functools import cached_property
from urllib.parse import urlsplit

from blackbox import Client, until
from blackbox.client import Json
from blackbox.http_server import HTTPServer, Request, Response
from blackbox.websocket import WebSocket
from stand_in import Message, Refusal
from stand_in_stripe import StripeStandIn

ADMIN = "the operators' token of these tests"
ASHA, RAVI, MEERA = "9876543210", "9876543211", "9876543212"
ADDRESS = {"street": "12 Hill Road", "city": "Pune", "pincode": "411001"}
DISHES = [{"id": name.lower(), "name": name, "type": "veg", "price": 200} for name in ("Dal", "Naan", "Rice")]
ITEMS = [{"dishName": dish["name"], "quantity": 2} for dish in DISHES]
PUSH_KEYS = {
    "p256dh": "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4",
    "auth": "BTBZMqHH6r4Tts7J_aSIgg",
}
# Work that the server does after it has responded.
QUEUES = [
    *("outbox", "notices", "pushes"),
    "webhook_deliveries WHERE ended_at IS NULL",
    "refunds WHERE send_at IS NOT NULL",
]


def code_of(link: Json) -> str:
    return link["url"].split("#")[1]


def token_of(seat: Json) -> str:
    return seat["roomUrl"].split("token=")[1]


class Receiver(HTTPServer):
    """Stands in for the receivers of webhooks, the browsers' push service and the transcription server."""

    def __init__(self) -> None:
        self.pushes: list[str] = []
        super().__init__(self.receive)

    def receive(self, request: Request) -> Response:
        if request.path.startswith("/push/"):
            self.pushes.append(request.path)
        return Response(200, '{"text": "two dal"}')


class Scene(ExitStack):
    phone, table = ASHA, "1"

    def __init__(self, url: str, store: sqlite3.Connection, receiver: Receiver, stripe: StripeStandIn) -> None:
        super().__init__()
        self.client, self.store, self.receiver, self.stripe = Client(url, ADMIN), store, receiver, stripe
        self.name = f"inn-{secrets.token_hex(8)}"
        self.secret, self.other_secret = secrets.token_hex(16), secrets.token_hex(16)
        self.subscription = {"endpoint": f"{receiver.url}/push/{self.secret}", "keys": PUSH_KEYS}

    def api(self, method: str, path: str, /, **body: object) -> Json:
        return self.client.request(method, f"/v1/tenants/{self.tenant}{path}", body or None)

    def page(self, secret: str, method: str, path: str, /, **body: object) -> Json:
        return self.client.request(method, f"/v1/restaurants/{self.tenant}{path}", body or None, secret)

    def in_room(self, seat: Json, method: str, path: str, /, **body: object) -> Json:
        return self.client.request(method, f"/v1/rooms/{seat['sessionId']}{path}", body or None, token_of(seat))

    def settle(self) -> None:
        waiting = " UNION ".join(f"SELECT 1 FROM {queue}" for queue in QUEUES)  # noqa: S608
        until(lambda: not self.store.execute(waiting).fetchall(), "empty queues", interval=0.005)

    # The restaurant

    @cached_property
    def tenant(self) -> str:
        service = {"orderTypes": ["dine-in", "takeaway", "delivery"], "ordersPerQuarter": 5}
        for method, path, body in [
            ("PUT", "", {"name": "The Inn", "guests": "anybody"}),
            ("PUT", "/menu", {"dishes": DISHES}),
            ("PATCH", "/settings", {"timeZone": "Asia/Kolkata", "service": service}),
            ("PATCH", "/payment-settings", {"ways": ["till", "upi"], "upi": {"address": "inn@bank", "name": "Inn"}}),
            ("POST", "/customers", {"phone": ASHA, "name": "Asha"}),
            # So a notification that is sent twice is stored twice.
            ("POST", "/webhooks", {"url": self.receiver.url, "events": ["guest.notified"]}),
        ]:
            self.client.request(method, f"/v1/tenants/{self.name}{path}", body)
        return self.name

    @cached_property
    def webhook(self) -> str:
        return self.api("POST", "/webhooks", url=f"{self.receiver.url}/orders", events=["order.created"])["id"]

    @cached_property
    def delivery(self) -> str:
        path, _ = f"/webhooks/{self.webhook}/deliveries", self.order
        self.settle()
        return self.api("GET", path)["deliveries"][0]["id"]

    @cached_property
    def staff(self) -> Json:
        return self.api("POST", "/staff", name="Kiran", role="till")

    @cached_property
    def member(self) -> str:
        return self.staff["staff"]["id"]

    @cached_property
    def signed_in(self) -> Json:
        return self.client.request("POST", "/v1/staff/sessions", {"code": self.staff["code"]})

    @cached_property
    def setup_code(self) -> str:
        return self.client.request("POST", "/v1/setup-links")["code"]

    @cached_property
    def session(self) -> str:
        """A voice agent's conversation with a running order."""
        session = self.api("POST", "/assistant/sessions", phone=ASHA)["id"]
        self.api("POST", f"/assistant/sessions/{session}/tool-calls", name="start_order", args={})
        return session

    @cached_property
    def mcp_session(self) -> dict[str, str]:
        hello = {"protocolVersion": "2025-06-18", "capabilities": {}, "clientInfo": {"name": "test", "version": "1"}}
        body = {"jsonrpc": "2.0", "id": 0, "method": "initialize", "params": hello}
        response = self.client.send("POST", f"/v1/tenants/{self.tenant}/mcp", body)
        return {"Mcp-Session-Id": response.headers["Mcp-Session-Id"]}

    # Customers: Asha owns a circle and hosts its order. Ravi is invited.

    @cached_property
    def link(self) -> str:
        return code_of(self.api("POST", f"/customers/{ASHA}/links"))

    @cached_property
    def ravis_link(self) -> str:
        return self.circle and code_of(self.api("POST", f"/customers/{RAVI}/links"))

    @cached_property
    def circle(self) -> str:
        circle = self.api("POST", "/circles", name="Home", type="family", owner=ASHA)["id"]
        self.api("POST", f"/circles/{circle}/members", phone=RAVI, by=ASHA, name="Ravi")
        return circle

    @cached_property
    def ravi(self) -> str:
        """His id in the circle, which he has joined."""
        return self.api("POST", f"/circles/{self.circle}/members/{RAVI}/accept")["members"][1]["id"]

    @cached_property
    def host(self) -> Json:
        return self.api("POST", f"/circles/{self.circle}/collaborative-orders", phone=ASHA)

    @cached_property
    def ravis_seat(self) -> Json:
        return self.api("POST", f"/collaborative-orders/{self.host['id']}/participants", phone=RAVI)

    @cached_property
    def cart(self) -> str:
        """With a dish for each."""
        path = f"/collaborative-orders/{self.ravis_seat['id']}"
        for phone in ASHA, RAVI:
            self.api("POST", f"{path}/items", phone=phone, dishName="Dal")
        return self.host["id"]

    def payer(self, **settings: object) -> Json:
        """The host, once the cart is finalized under these payment settings."""
        if settings:
            self.api("PATCH", "/payment-settings", **settings)
        self.api("POST", f"/collaborative-orders/{self.cart}/finalize", phone=ASHA)
        return self.host

    # Money

    @cached_property
    def order(self) -> str:
        return self.counter_order["id"]

    @cached_property
    def counter_order(self) -> Json:
        return self.api("POST", "/counter-orders", orderType="takeaway", items=ITEMS, phone=ASHA, name="Asha")

    @cached_property
    def bill(self) -> str:
        """Paid in part."""
        bill = self.counter_order["billId"]
        self.api("POST", f"/bills/{bill}/payments", all=True, method="cash", part=100)
        return bill

    @cached_property
    def upi_payment(self) -> str:
        return self.in_room(self.payer(), "POST", "/payments", way="upi")["id"]

    @cached_property
    def payment(self) -> str:
        """One that staff must check."""
        self.in_room(self.host, "POST", f"/payments/{self.upi_payment}/reference", reference="534123456789")
        return self.upi_payment

    @cached_property
    def refund(self) -> str:
        return self.api("POST", f"/bills/{self.bill}/cancel")["refunds"][0]["id"]

    @cached_property
    def card_payer(self) -> Json:
        return self.payer(ways=["stripe"], stripe=self.stripe.keys)

    @cached_property
    def card_payment(self) -> str:
        """Paid at Stripe, which has not sent its message yet."""
        payment = self.in_room(self.card_payer, "POST", "/payments", way="stripe")
        self.stripe.pay(urlsplit(payment["url"]).path.removeprefix("/pay/"))
        return payment["id"]

    @cached_property
    def stripes_message(self) -> Message:
        return self.card_payment and self.stripe.waiting[-1]

    def deliver(self, message: Message) -> None:
        self.client.request("POST", f"/v1/payments/{self.tenant}/stripe", message.body.encode(), **message.headers)

    @cached_property
    def refused_refund(self) -> str:
        self.deliver(self.stripes_message)
        self.stripe.refund_refusals.append(Refusal(400, "Insufficient funds", "balance_insufficient"))
        self.api("POST", f"/bills/{self.cart}/cancel")
        return until(lambda: self.api("GET", f"/bills/{self.cart}").get("tasks"))[0]["id"]

    @cached_property
    def dispute(self) -> str:
        """The id of its task."""
        self.deliver(self.stripes_message)
        self.stripe.dispute(list(self.stripe.payments)[-1])
        self.deliver(self.stripe.waiting[-1])
        return self.api("GET", f"/bills/{self.cart}")["tasks"][0]["id"]

    # Guests: Gita's browser has `secret`, and Hari's `other_secret`.

    def order_together(self, **entry: str) -> list[Json]:
        """Gita starts an order, both add a dish, and she finalizes it. Returns their seats."""
        gita = self.client.request("POST", "/v1/guests", {"guest": self.secret, **entry}, "")
        self.operate(gita, "Gita", "join", tenantId=self.tenant, circleId=gita["sessionId"])
        code = entry.get("code") or code_of(gita["invitation"])
        hari = self.client.request("POST", "/v1/guests", {"guest": self.other_secret, "code": code, "name": "Hari"}, "")
        for seat, name in (gita, "Gita"), (hari, "Hari"):
            self.operate(seat, name, "add_item", dishName="Dal", quantity=1)
        if "tenantId" in entry:
            self.in_room(gita, "PUT", "/fulfilment", orderType="dine-in", contact={"name": "Gita"})
        self.operate(gita, "Gita", "finalize")
        self.settle()
        return [gita, hari]

    def operate(self, seat: Json, name: str, kind: str, **data: object) -> None:
        url = urlsplit(seat["roomUrl"])
        connection = WebSocket(socket.create_connection((url.hostname, url.port)), f"{url.path}?{url.query}&v=2")
        self.callback(connection.close)
        sender = {"participantId": seat["participantId"], "participantName": name}
        connection.request({"type": kind, "opId": secrets.token_hex(8), "data": data} | sender)

    @cached_property
    def table_code(self) -> Json:
        return self.api("PUT", "/tables/1")

    @cached_property
    def diners(self) -> list[Json]:
        return self.order_together(code=code_of(self.table_code))

    @cached_property
    def sitting(self) -> str:
        return self.in_room(self.diners[0], "GET", "/sitting")["id"]

    @cached_property
    def visit(self) -> str:
        return self.order_together(tenantId=self.tenant)[0]["sessionId"]

    @cached_property
    def saved_visit(self) -> str:
        self.page(self.secret, "PUT", f"/visits/{self.visit}/circle", name="Lunch")
        return self.visit

    @cached_property
    def club(self) -> str:
        """Gita's circle."""
        return self.page(self.secret, "POST", "/circles", name="Club", memberName="Gita")["id"]

    @cached_property
    def club_code(self) -> str:
        return code_of(self.page(self.secret, "POST", f"/circles/{self.club}/invitations"))

    @cached_property
    def hari(self) -> str:
        """His id in her circle."""
        club = self.page(
            self.other_secret, "POST", "/circle-invitations/accept", code=self.club_code, memberName="Hari"
        )
        return club["members"][1]["id"]

    @cached_property
    def club_with_address(self) -> str:
        seat = self.hari and self.page(self.secret, "POST", f"/circles/{self.club}/order")
        contact = {"name": "Gita", "phone": MEERA, "deliveryAddress": ADDRESS}
        self.in_room(seat, "PUT", "/fulfilment", orderType="delivery", contact=contact)
        self.operate(seat, "Gita", "add_item", dishName="Dal", quantity=1)
        self.operate(seat, "Gita", "finalize")
        self.settle()
        return self.club

    # Operators

    def crash(self, cause: str, rooms: int) -> str:
        """Stores what two nodes leave behind when rooms crash them, and returns a room's name."""
        for room in (names := [secrets.token_hex(8) for _ in range(rooms)]):
            for node in "one", "two":
                crash = {"room": room, "node": node, "at": int(time.time() * 1000), "kind": "trap", "cause": cause}
                row = f"crash {room} {node}", json.dumps(crash | {"build": "another"})
                self.store.execute("INSERT INTO meta (key, value) VALUES (?, ?)", row)
        return names[0]
