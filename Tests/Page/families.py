"""A family's circle at the inn, and what its orders contain."""

from playwright.sync_api import expect

from conftest import Person, press, until
from inn import Inn, entry

VISITOR = "/v1/restaurants/t"


class Family:
    """Asha's circle, which she uses over the API."""

    def __init__(self, inn: Inn, *members: Person) -> None:
        self.inn, self.menu = inn, f"{inn.server.url}/at/t/"
        self.id = self.ask("/circles", {"name": "Family", "memberName": "Asha"})["id"]
        self.link = self.ask(f"/circles/{self.id}/invitations", {})["url"]
        for one in members:
            one.open(self.link)
            one.page.get_by_label("Your name").fill(one.name)
            press(one.page, "Join group")
            expect(one.page.locator(".circles h4")).to_have_text("Family")

    def ask(self, path: str, body: dict | None = None) -> dict:
        return self.inn.server.ask("POST", VISITOR + path, body, "the secret of Asha's browser")

    def order(self) -> str:
        """Asha starts the order with a Dal. Returns its room."""
        self.seat = self.ask(f"/circles/{self.id}/order")
        self.do("add_item", dishName="Dal", quantity=1)
        return self.seat["sessionId"]

    def do(self, kind: str, **data: object) -> None:
        operate(self.inn, self.seat, self.seat["sessionId"], kind, **data)


def operate(inn: Inn, seat: dict, order: str, kind: str, **data: object) -> None:
    """Sends an operation over HTTP, as the participant with that seat."""
    body = {"participantId": seat["participantId"], "type": kind, "data": data}
    inn.ask("POST", f"/collaborative-orders/{order}/operations", body)


def invitation_url(inn: Inn, order: str) -> str:
    return inn.ask("POST", f"/collaborative-orders/{order}/invitations", {})["url"]


def read_order(inn: Inn, order: str) -> dict:
    return inn.ask("GET", f"/collaborative-orders/{order}")


def state(inn: Inn, order: str) -> tuple[str, list[str]]:
    found = read_order(inn, order)
    return found["status"], sorted(f"{item['addedByName']}: {item['dishName']}" for item in found["items"])


def order_id(inn: Inn, one: Person) -> str:
    """That of the running order on somebody's page."""
    room = entry(one)["sessionId"]

    def find() -> list[str]:
        running = inn.ask("GET", "/collaborative-orders")["collaborativeOrders"]
        return [order["id"] for order in running if order["sessionId"] == room]

    return until(find)[0]
