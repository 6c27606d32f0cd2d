"""Guests who order together and pay in all ways, and staff who take cash, cancel orders and pay back."""

import contextlib
import random
import threading
import time
from collections import Counter
from dataclasses import dataclass, field

from demonstration.records import NoAnswer, Records, new_key
from payments.processes import NODES, Processes
from payments.providers import Razorpay, Stripe
from tokens import room_token, secret

from blackbox import until
from stand_in import Refusal

BASE = "/v1/tenants/drill"
PRICES = {"Dal": 249.5, "Samosa": 45}
# Seconds. Only ends what hangs.
PATIENCE = 300


class Client:
    """Repeats a request until a gateway answers. With its key it is applied once."""

    def __init__(self, ports: list[int]) -> None:
        self.ports = ports

    def ask(self, method: str, path: str, body: dict | None = None, token: str = "") -> dict:
        """Asks as the operator, unless there is another token."""
        path = path if path.startswith("/") else f"{BASE}/{path}"
        headers = {"authorization": f"Bearer {token or secret('admin')}"}
        if method == "POST":
            headers["idempotency_key"] = new_key()
        end = time.monotonic() + PATIENCE
        while True:
            self.ports = self.ports[1:] + self.ports[:1]
            try:
                return Records(self.ports[0]).ask(method, path, body, timeout=20, **headers)
            except NoAnswer as error:
                if time.monotonic() > end:
                    raise TimeoutError(f"{method} {path}: {error}") from error
            time.sleep(0.1)

    def ask_as(self, guest: str, room: str, method: str, path: str, body: dict | None = None) -> dict:
        return self.ask(method, f"/v1/rooms/{room}/{path}", body, room_token(room, guest))


@dataclass
class Told:
    """What a guest was told of an order. It must stay true."""

    order: str
    guest: str
    paid: Counter[str] = field(default_factory=Counter)
    """Amounts of payments that have arrived, by id."""
    returned: Counter[str] = field(default_factory=Counter)
    """Amounts of refunds that are done, by id."""
    is_placed: bool = False
    version: int = 0

    def hear(self, bill: dict) -> None:
        self.paid |= Counter({one["id"]: minor(one["amount"]) for one in bill["payments"] if one["status"] == "paid"})
        self.returned |= Counter(
            {one["id"]: minor(one["amount"]) for one in bill["refunds"] if one["status"] == "done"}
        )
        self.is_placed = self.is_placed or bill["isPlaced"]
        self.version = max(self.version, bill["version"])


class Party(threading.Thread):
    """Two people who order again and again, until `is_over`."""

    def __init__(
        self,
        number: int,
        client: Client,
        stripe: Stripe,
        razorpay: Razorpay,
        processes: Processes,
        is_over: threading.Event,
    ) -> None:
        super().__init__(daemon=True)
        self.chance = random.Random()  # noqa: S311
        self.client, self.stripe, self.razorpay, self.processes = client, stripe, razorpay, processes
        self.is_over = is_over
        self.phones = [f"98765432{number}{guest}" for guest in range(2)]
        self.told: list[Told] = []
        self.orders: list[str] = []
        self.cash: Counter[str] = Counter()
        """What staff have taken, by order."""
        self.failure = ""

    def run(self) -> None:
        try:
            circle = self.meet()
            while not self.is_over.is_set():
                self.order(circle)
        except Exception as error:
            self.failure = f"{type(error).__name__}: {error}"

    def meet(self) -> str:
        for phone in self.phones:
            self.client.ask("POST", "customers", {"phone": phone, "name": f"Guest {phone[-2:]}"})
        circle = self.client.ask("POST", "circles", {"name": "Home", "type": "family", "owner": self.phones[0]})["id"]
        self.client.ask("POST", f"circles/{circle}/members", {"phone": self.phones[1], "by": self.phones[0]})
        return circle

    def place(self, circle: str) -> tuple[str, list[Told]]:
        """Returns the order's room, and what the host and the guest know of it."""
        host, guest = self.phones
        order = self.client.ask("POST", f"circles/{circle}/collaborative-orders", {"phone": host})["id"]
        shared = f"collaborative-orders/{order}"
        self.client.ask("POST", f"{shared}/participants", {"phone": guest})
        for phone, dish in zip(self.phones, PRICES, strict=True):
            self.client.ask("POST", f"{shared}/items", {"phone": phone, "dishName": dish})
        strike = ("a node places an order", self.chance.choice(NODES))
        threading.Timer(self.chance.uniform(0, 0.05), self.processes.strike, strike).start()
        self.client.ask("POST", f"{shared}/finalize", {"phone": host})
        self.orders.append(order)
        bill = self.client.ask("GET", f"bills/{order}")
        guests = [share["participantId"] for share in bill["shares"]]
        mine = [Told(order, guest) for guest in guests]
        self.told += mine
        return bill["sessionId"], sorted(mine, key=lambda told: told.guest != bill["hostId"])

    def order(self, circle: str) -> None:
        room, mine = self.place(circle)
        for told in mine:
            self.pay(room, told)
        if self.chance.random() < 0.4:
            self.client.ask("POST", f"bills/{mine[0].order}/cancel")
        for told in mine:
            told.hear(self.look(room, told.guest))

    def look(self, room: str, guest: str) -> dict:
        return self.client.ask_as(guest, room, "GET", "bill")

    def pay(self, room: str, told: Told) -> None:
        """In one way, or in two at once by mistake."""
        ways = self.chance.sample(["cash", "stripe", "razorpay"], self.chance.choice([1, 1, 2]))
        pages = [(way, self.begin(room, told.guest, way)) for way in ways if way != "cash"]
        if "cash" in ways:
            self.take_cash(told)
        for way, payment in pages:
            # The server closes the page of a share that is paid.
            with contextlib.suppress(Refusal):
                self.finish(way, payment)
            if self.chance.random() < 0.5:
                self.check(room, told, payment)

    def finish(self, way: str, payment: dict) -> None:
        """Pays on the provider's page."""
        page = payment["url"].rsplit("/", 1)[1].split("#")[0]
        if way == "stripe":
            self.stripe.pay(page)
        else:
            if self.chance.random() < 0.3:
                self.razorpay.pay(page, is_paid=False)
            self.razorpay.pay(page)

    def check(self, room: str, told: Told, payment: dict) -> None:
        told.hear(self.client.ask_as(told.guest, room, "POST", f"payments/{payment['id']}/check", {}))

    def begin(self, room: str, guest: str, way: str) -> dict:
        return self.client.ask_as(guest, room, "POST", "payments", {"way": way})

    def take_cash(self, told: Told) -> None:
        body = {"participantId": told.guest, "method": "cash"}
        bill = self.client.ask("POST", f"bills/{told.order}/payments", body)
        [share] = [share for share in bill["shares"] if share["participantId"] == told.guest]
        self.cash[told.order] += minor(share["share"])


class LateParty(Party):
    """Two people with one order. The guest is still on the provider's page when their share goes to the host."""

    def prepare(self) -> None:
        """Orders while the restaurant gives guests little time."""
        self.room, (self.host, self.guest) = self.place(self.meet())

    def run(self) -> None:
        try:
            self.pay_late()
        except Exception as error:
            self.failure = f"{type(error).__name__}: {error}"

    def pay_late(self) -> None:
        host, guest = self.host, self.guest
        way = self.chance.choice(["stripe", "razorpay"])
        payment = self.begin(self.room, guest.guest, way)
        # A deadline waits five minutes for a provider that does not answer.
        until(lambda: is_covered(self.look(self.room, guest.guest)), "the share to go to the host", 2 * PATIENCE, 1)
        self.finish(way, payment)
        self.check(self.room, guest, payment)
        bill = self.look(self.room, guest.guest)
        if is_covered(bill) or bill["refunds"]:
            raise ValueError(f"a late payment has not taken the share back from the host: {bill}")
        self.take_cash(host)


def is_covered(bill: dict) -> bool:
    return any("coveredBy" in share for share in bill["shares"])


def minor(amount: float) -> int:
    return round(amount * 100)
