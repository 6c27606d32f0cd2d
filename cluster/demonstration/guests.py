"""Guests who order together like people: they hesitate, change their minds, and agree on who pays."""

import contextlib
import random
import threading
import time

from demonstration.audit import Audit, Order, operation
from demonstration.phones import Phones
from demonstration.records import NoAnswer, Records, Refused, new_key
from demonstration.restaurant import DISHES, Circle

# Seconds that a circle waits for the visitor to join on the phone and be ready.
PATIENCE_FOR_VISITOR = 120
WISHES = [*[""] * 12, "please pack separately", "for the little one", "to share"]


class Over(Exception):
    """Somebody else has placed or cancelled the order."""


class Party(threading.Thread):
    """A circle that orders again and again."""

    def __init__(
        self, circle: Circle, records: Records, phones: Phones, audit: Audit, chance: random.Random, haste: float
    ) -> None:
        super().__init__(daemon=True)
        self.circle, self.records, self.audit, self.chance = circle, records, audit, chance
        self.phones, self.haste = phones, haste
        """0 for the first order without any pause, so that the kitchen has something to do from the start."""
        self.is_ready = False
        self.is_waiting = False
        """Everybody is ready but the visitor."""
        self.on_phone: Order | None = None
        """The last of its orders to which the visitor was invited."""
        self.order: Order | None = None
        self.link = ""
        """An invitation to the last order."""
        self.owner = next(iter(circle.people))

    def run(self) -> None:
        while not self.records.is_ending.is_set():
            try:
                self.order_together()
            except Over:
                pass
            except NoAnswer:
                # The demo ends, and the cluster does not answer.
                return
            if order := self.order:
                self.order = None
                self.close(order)
            self.haste = 1
            self.pause(self.chance.uniform(8, 16))

    def close(self, order: Order) -> None:
        """Lets the audit read the journal. While the program is being replaced, that fails for a moment."""
        while True:
            try:
                return self.audit.close(order)
            except (NoAnswer, OSError):
                if self.records.is_ending.wait(1):
                    return None

    def pause(self, seconds: float) -> None:
        self.records.is_ending.wait(seconds)

    def hesitate(self) -> None:
        self.pause(self.chance.uniform(1.2, 4.5) * self.haste)

    def order_together(self) -> None:
        self.start_order()
        for phone in list(self.circle.people)[1:]:
            self.hesitate()
            self.join_order(phone)
        wanted = len(self.circle.people) + 1 + self.chance.randrange(3)
        while len(self.order.dishes) < wanted and not self.records.is_ending.is_set():
            self.hesitate()
            self.choose(self.chance.choice(list(self.circle.people)))
        self.change(self.owner, "update_split", splitType=self.chance.choice(["equal", "itemized"]))
        for phone in self.circle.people:
            self.hesitate()
            self.change(phone, "ready")
            self.is_ready = True
        self.wait_for_visitor()
        if not self.records.is_ending.is_set():
            self.place()

    # --- What they do ---

    def start_order(self) -> None:
        body = {"phone": self.owner, "orderType": self.circle.order_type}
        seat = self.records.insist(f"circles/{self.circle.id}/collaborative-orders", body)
        order = Order(seat["id"], self.circle.name)
        order.people[seat["participantId"]] = seat["participantName"]
        self.phones.connect(order.id, seat["participantId"])
        with contextlib.suppress(NoAnswer, IndexError):
            order.slot = self.records.ask("GET", f"/v1/cluster/rooms?prefix={order.id}")["rooms"][0]["slot"]
        self.audit.running.append(order)
        self.audit.acknowledged += 1
        self.link = self.records.insist(f"collaborative-orders/{order.id}/invitations", {})["url"]
        self.order, self.is_ready, self.is_waiting = order, False, False

    def join_order(self, phone: str) -> None:
        with self.order.lock:
            try:
                seat = self.records.insist(f"collaborative-orders/{self.order.id}/participants", {"phone": phone})
            except Refused as refused:
                raise Over from refused
            self.order.people[seat["participantId"]] = seat["participantName"]
            self.phones.connect(self.order.id, seat["participantId"])
            self.audit.acknowledged += 1

    def choose(self, phone: str) -> None:
        """Adds a dish, or changes one that somebody has chosen."""
        dishes = self.order.dishes
        mood = self.chance.random()
        if dishes and mood < 0.15:
            self.change(phone, "remove_item", itemId=self.chance.choice(list(dishes)))
        elif dishes and mood < 0.3:
            item = self.chance.choice(list(dishes))
            self.change(phone, "update_quantity", itemId=item, quantity=dishes[item] % 3 + 1)
        else:
            dish, wish = self.chance.choice(DISHES), self.chance.choice(WISHES)
            self.change(phone, "add_item", id=new_key(), dishName=dish, quantity=1, customization=wish)

    def place(self) -> None:
        """Places the order, or gives it up if the visitor has marked one of its dishes as sold out."""
        self.order.is_placed = self.change(self.owner, "finalize")
        if not self.order.is_placed:
            self.change(self.owner, "cancel")

    def change(self, phone: str, kind: str, **data: str | int | bool) -> bool:
        """Changes the order, and returns whether the server has acknowledged it. That is noted for the audit."""
        order = self.order
        with order.lock:
            if source := self.send(order, phone, kind, data):
                self.audit.acknowledged += 1
                match kind:
                    case "add_item":
                        order.dishes[data["id"]] = data["quantity"]
                        order.sources[data["id"]] = (data["dishName"], source)
                    case "update_quantity":
                        order.dishes[data["itemId"]] = data["quantity"]
                        order.sources[data["itemId"]] = (order.sources[data["itemId"]][0], source)
                    case "remove_item":
                        del order.dishes[data["itemId"]]
        return source is not None

    def send(self, order: Order, phone: str, kind: str, data: dict) -> str | None:
        """Returns the operation if the server has acknowledged the change."""
        key = new_key()
        order.doubtful.add(operation(key))
        try:
            body = {"phone": phone, "type": kind, "data": data}
            self.records.insist(f"collaborative-orders/{order.id}/operations", body, key)
        except Refused as refused:
            if refused.code in ("dish_unavailable", "item_not_found"):
                # The visitor has marked it as sold out, or taken it away.
                return None
            raise Over from refused
        order.operations.append(operation(key))
        return operation(key)

    def wait_for_visitor(self) -> None:
        """The visitor gets time to read the menu, join and choose."""
        end = time.monotonic() + PATIENCE_FOR_VISITOR
        while time.monotonic() < end and not self.records.is_ending.is_set():
            try:
                now = self.records.ask("GET", f"collaborative-orders/{self.order.id}")
            except NoAnswer:
                continue
            others = [one for one in now["participants"] if one["id"] not in self.order.people]
            is_expected = self.on_phone is self.order and not others and now["status"] == "active"
            if not is_expected and all(one["ready"] for one in others):
                return
            self.is_waiting = True
            self.pause(1)

    def stood_still(self) -> float | None:
        """Makes a change at once, and returns how long the answer took. None if no order is running."""
        order, begin = self.order, time.monotonic()
        if not order:
            return None
        try:
            # The others see no difference, but it must be written like any other change.
            if not self.send(order, self.owner, "ready", {"ready": self.is_ready}):
                return None
        except (Over, NoAnswer):
            return None
        return time.monotonic() - begin
