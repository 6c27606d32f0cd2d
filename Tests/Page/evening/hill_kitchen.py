"""A restaurant with tables, takeaway and delivery, and what its guests and staff do again and again."""

import re
from collections.abc import Callable

from playwright.sync_api import Locator, Page, expect
from stage import Stage

from conftest import TABLET, Person, press, until
from inn import Restaurant

BASE = "/v1/tenants/hill"
PRICES = {"Samosa": 40, "Soup": 100, "Dal": 200, "Biryani": 300, "Mutton": 400, "Chicken": 300, "Naan": 40, "Lassi": 60}
SETTINGS = {
    "address": "12 Hill Road, Bengaluru",
    "taxNumber": "29ABCDE1234F1Z5",
    "timeZone": "Asia/Kolkata",
    "openingHours": [{"days": ["mon", "tue", "wed", "thu", "fri", "sat", "sun"], "opens": "18:00", "closes": "01:00"}],
    "service": {
        "orderTypes": ["delivery", "takeaway"],
        "deliveryAreas": [{"pincodes": ["560001"], "fee": 40, "minimum": 400}, {"pincodes": ["560002"], "fee": 60}],
        "ordersPerQuarter": 4,
        "refusesWhileClosed": True,
    },
}
STATUSES = ["pending", "confirmed", "preparing", "ready", "delivered"]


class HillKitchen(Restaurant):
    def __init__(self, stage: Stage, person: Callable[..., Person]) -> None:
        self.stage, self.person = stage, person
        super().__init__(stage.server, BASE, "Hill Kitchen", PRICES, meat=("Biryani", "Mutton", "Chicken"))
        self.ask("PATCH", "/settings", SETTINGS)
        rates = [{"name": name, "rate": 2.5} for name in ["CGST", "SGST"]]
        self.ask("PUT", "/menu/charges", {"tax": {"rates": rates}})
        self.takes("upi", "till", upi={"address": "hill@okbank", "name": "Hill Kitchen"})
        self.tables = {number: self.ask("PUT", f"/tables/{number}")["url"] for number in range(1, 9)}
        self.url = f"{stage.server.url}/at/hill/"
        self.kitchen = self.sign_in("Kabir", "kitchen")
        self.till = self.sign_in("Meera", "manager", viewport={"width": 1366, "height": 768})

    def sign_in(self, name: str, role: str, **options: object) -> Page:
        page = self.guest(name, **TABLET | options).page
        page.goto(self.ask("POST", "/staff", {"name": name, "role": role})["url"])
        expect(page.get_by_role("button", name="History")).to_be_visible()
        return page

    def guest(self, name: str, **options: object) -> Person:
        return self.stage.enter(self.person(name, **{"timezone_id": "Asia/Kolkata"} | options))

    def orders(self, *statuses: str) -> list[dict]:
        pages = [self.ask("GET", f"/orders?status={status}&page_size=200") for status in statuses or STATUSES]
        return sorted((order for page in pages for order in page["orders"]), key=lambda order: order["number"])

    def order_of(self, one: Person) -> dict:
        """The order that somebody's receipt shows, as the restaurant has it."""
        title = one.page.locator("order-receipt h2").first
        expect(title).to_contain_text("#")
        number = int(title.inner_text().split("#")[1])
        return next(order for order in self.orders() if order["number"] == number)

    def card(self, order: dict, page: Page | None = None) -> Locator:
        page = page or self.kitchen
        return page.locator(".card", has=page.get_by_role("heading", name=re.compile(rf"#{order['number']}$")))

    def tab(self, name: str) -> Page:
        self.till.get_by_role("navigation").get_by_role("link", name=re.compile(f"^{name}")).click()
        return self.till

    def tasks(self, button: str, count: int) -> None:
        """The till ends this many tasks about payments."""
        listed = self.tab("Payments").get_by_role("region", name="To do").get_by_role("listitem")
        for left in range(count, 0, -1):
            expect(listed).to_have_count(left)
            listed.first.get_by_role("button", name=button, exact=True).click()
            if button == "Refunded":
                self.till.get_by_role("dialog").get_by_role("button", name=button, exact=True).click()
        until(lambda: not self.ask("GET", "/bills?status=attention")["bills"])

    def serve_all(self) -> None:
        for order in self.orders(*STATUSES[:-1]):
            self.move(order, *STATUSES[STATUSES.index(order["status"]) + 1 :])


def choose(one: Person, dish: str) -> None:
    """Adds somebody's first dish, for which the page asks their name."""
    one.add(dish)
    one.introduce()
    one.wait_for_dish(dish)


def fill(one: Person, fields: dict[str, str], button: str = "Save and continue") -> None:
    for label, text in fields.items():
        one.page.locator("form.details").get_by_label(label, exact=True).fill(text)
    press(one.page, button)


def pay_by_upi(one: Person, reference: str) -> None:
    """Works in any language."""
    payment = one.page.locator("order-payment")
    payment.locator("button.main:visible").click()
    one.page.get_by_role("dialog").get_by_role("button", name=re.compile("^UPI")).click()
    field = one.page.get_by_role("dialog").get_by_role("textbox")
    field.fill(reference)
    field.press("Enter")
    expect(field).to_be_hidden()
