"""A restaurant that asks for tokens, what its staff do over HTTP, and the parts of a guest's receipt."""

import re
from collections.abc import Callable

from playwright.sync_api import Locator, expect

from bills import BASE
from conftest import Person, Server, until

OPERATOR = "the operators' token of these tests"
PRICES = {"Samosa": 40, "Dal": 200, "Mutton Curry": 400, "Chicken Curry": 300, "Lassi": 60}
CALM = {"reduced_motion": "reduce"}


class Restaurant:
    """Anybody may order there. The server must know `OPERATOR`."""

    def __init__(
        self, server: Server, base: str, name: str, prices: dict[str, int], meat: tuple[str, ...] = ()
    ) -> None:
        self.server, self.base = server, base
        dishes = [
            {"id": dish, "name": dish, "type": "non-veg" if dish in meat else "veg", "price": price}
            for dish, price in prices.items()
        ]
        self.ask("PUT", "", {"name": name, "guests": "anybody"})
        self.ask("PUT", "/menu", {"dishes": dishes})

    def ask(self, method: str, path: str, body: dict | None = None) -> dict:
        return self.server.ask(method, self.base + path, body, OPERATOR)

    def takes(self, *ways: str, **rules: object) -> None:
        self.ask("PATCH", "/payment-settings", {"ways": ways, **rules})

    def order(self, number: int = 1) -> dict:
        """Waits until the kitchen has the order with this number."""

        def find() -> list[dict]:
            return [one for one in self.ask("GET", "/orders?status=pending")["orders"] if one["number"] == number]

        return until(find)[0]

    def move(self, order: dict, *statuses: str, **more: object) -> None:
        for status in statuses:
            self.ask("PUT", f"/orders/{order['id']}/status", {"status": status, **more})

    def change(self, order: dict, dish: str, **change: object) -> None:
        items = self.ask("GET", f"/orders/{order['id']}")["items"]
        index = [item["dishName"] for item in items].index(dish)
        self.ask("POST", f"/orders/{order['id']}/lines/{index}/change", change)

    def take_from(self, one: Person, order: dict, method: str = "cash") -> None:
        """Somebody pays at the till."""
        path = f"/bills/{order.get('sittingId', order['collaborativeOrderId'])}"
        self.ask("POST", f"{path}/payments", {"participantId": entry(one)["participantId"], "method": method})


class Inn(Restaurant):
    def __init__(self, serve: Callable[..., Server], *options: str) -> None:
        server = serve("--auth", "token", "--token-secret", "x" * 32, "--admin-token", OPERATOR, *options)
        super().__init__(server, BASE, "The Inn", PRICES)


def entry(one: Person) -> dict:
    """Somebody's place in the order that their page shows."""
    room = "decodeURIComponent(location.pathname.split('/').pop())"
    return one.page.evaluate(f"JSON.parse(localStorage[`stonepot:entry:${{{room}}}`])")


def place(host: Person) -> Locator:
    """Places the order, and returns its receipt."""
    host.page.get_by_role("button", name=re.compile("^(Send to kitchen|Checkout)$")).click()
    host.page.get_by_role("button", name=re.compile("^(Send now|Place order|Order for )")).click()
    expect(receipt(host)).to_be_visible()
    return receipt(host)


def receipt(one: Person) -> Locator:
    return one.page.locator("order-receipt")


def sitting(one: Person) -> Locator:
    return one.page.locator("table-sitting")


def payment(one: Person) -> Locator:
    return one.page.locator("order-payment")
