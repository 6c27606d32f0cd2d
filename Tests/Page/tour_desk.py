"""Goes through all views of the desk of a restaurant on a busy evening."""

import base64
import json
import sqlite3
import time
from collections.abc import Callable, Iterator
from pathlib import Path

from playwright.sync_api import Page

from bills import SETTINGS, UPI, claim, finish
from conftest import ENTER, Server, idle, zone_at
from tour import FRIENDS, GUESTS
from tour_tables import tables_tour

MENU = Path(__file__).parents[2] / "Sources/Page/menu/sample.json"
BASE = "/v1/tenants/t"
LOGO = b"""<svg xmlns="http://www.w3.org/2000/svg" width="64" height="64">
<circle cx="32" cy="32" r="32" fill="#0b6e4f"/>
<path d="M22 46c-6-20 8-30 24-30 0 18-8 32-24 30z" fill="#f6c453"/></svg>"""
PEOPLE = ["Asha Rao", "Ravi Kumar", "Meera Iyer", "Sam Lobo", "Farah Khan", "Arjun Nair", "Priya Sharma", "आशा वर्मा"]
STATUSES = ["pending", "confirmed", "preparing", "ready", "delivered"]
# Minutes ago, place in the list of statuses, type or table, and dishes with their quantity, a wish, and who chose them.
ORDERS = [
    (1, 0, "delivery", [("Chicken Biryani", 2, "less spicy"), ("Mango Lassi", 2)]),
    (2, 0, "7", [("Samosa", 4, "", "Ravi"), ("Dal Makhani", 1, "", "Meera"), ("Butter Naan", 3, "", "Meera")]),
    (6, 1, "takeaway", [("Palak Paneer", 1), ("Tandoori Roti", 4, "no butter")]),
    (9, 1, "dine-in", [("Egg Curry", 1), ("Vegetable Pulao", 1)]),
    (
        14,
        2,
        "4",
        [("Paneer Tikka", 1, "", "Farah"), ("Chicken 65", 2, "well done", "Arjun"), ("Garlic Naan", 2, "", "Sam")],
    ),
    (24, 2, "delivery", [("Dal Makhani", 2), ("Butter Naan", 6), ("Gulab Jamun", 4)]),
    (43, 2, "takeaway", [("Chicken Biryani", 5, "one without egg")]),
    (27, 3, "12", [("Butter Chicken", 1, "", "Priya"), ("Garlic Naan", 2, "", "Sam")]),
    (31, 3, "delivery", [("Samosa", 6), ("Pistachio Kulfi", 2)]),
    (52, 4, "dine-in", [("Dal Makhani", 1), ("Tandoori Roti", 2)]),
    (68, 4, "takeaway", [("Palak Paneer", 2), ("Butter Naan", 4)]),
]
DAY = 24 * 60


def order(server: Server, number: int, kind: str, dishes: list) -> str:
    """Places an order. Returns its id."""
    menu = {dish["name"]: dish for dish in json.loads(MENU.read_text())["dishes"]}
    items = []
    for name, quantity, *more in dishes:
        wish, by = [*more, "", ""][:2]
        item = {"dishName": name, "quantity": quantity, "price": menu[name]["price"], "dishType": menu[name]["type"]}
        items.append(item | ({"customization": wish} if wish else {}) | ({"addedBy": by} if by else {}))
    body = {"phone": f"98765432{number % len(PEOPLE):02}", "orderType": kind, "items": items}
    if kind.isdecimal():
        body |= {"orderType": "dine-in", "sessionId": f"table-{kind}.{number}"}
    return server.ask("POST", f"{BASE}/orders", body)["id"]


def busy_evening(server: Server) -> None:
    """A restaurant where it is eight o'clock in the evening, with its orders of today and a week ago."""
    hours = [{"days": ["mon", "tue", "wed", "thu", "fri", "sat"], "opens": "12:00", "closes": "23:30"}]
    settings = {
        "name": "Spice Garden",
        "address": "12 MG Road\nBengaluru 560001",
        "phone": "080 4123 4567",
        "taxNumber": "29ABCDE1234F1Z5",
        "logo": f"data:image/svg+xml;base64,{base64.b64encode(LOGO).decode()}",
        "timeZone": zone_at(20),
        "openingHours": hours,
    }
    server.ask("PATCH", f"{BASE}/settings", settings)
    server.ask("PUT", f"{BASE}/menu", json.loads(MENU.read_text()))
    for number, name in enumerate(PEOPLE):
        address = {"street": f"{number + 3} Church Street", "city": "Bengaluru", "pincode": "560001"}
        server.ask(
            "POST", f"{BASE}/customers", {"phone": f"98765432{number:02}", "name": name, "deliveryAddress": address}
        )
    # The same dishes earlier, so that there is something to compare with.
    earlier = [
        (ago + shift, 4, kind, dishes)
        for shift in [120, 400, 7 * DAY, 7 * DAY + 300]
        for ago, _, kind, dishes in ORDERS
    ]
    placed = []
    for number, (ago, status, kind, dishes) in enumerate(sorted([*ORDERS, *earlier], key=lambda one: -one[0])):
        start = int(time.time() - ago * 60) * 1000
        end = start + (18 + number % 5 * 4) * 60_000
        placed.append((start, end, STATUSES[status], order(server, number, kind, dishes)))
    # The server would say that all of them are new.
    server.kill()
    with sqlite3.connect(server.folder / "stonepot.sqlite") as store:
        store.executemany("UPDATE orders SET created_at = ?, updated_at = ?, status = ? WHERE id = ?", placed)
        store.execute(
            "UPDATE orders SET expected_at = NULL, "
            "timeline = json_array(json_object('status', status, 'at', created_at))"
        )
    store.close()
    server.start()
    for table in [4, 7, 12]:
        server.ask("PUT", f"{BASE}/tables/{table}")
    for name, role in [("Meera", "manager"), ("Ravi", "kitchen")]:
        server.ask("POST", f"{BASE}/staff", {"name": name, "role": role})


def surprises(server: Server) -> None:
    """An allergy, a changed line, and an order for later."""
    pulao = {"dishName": "Vegetable Pulao", "quantity": 1, "customization": "No peanuts, allergy."}
    body = {"orderType": "takeaway", "items": [pulao], "contact": {"name": "Sam Lobo", "phone": "9876543203"}}
    server.ask("POST", f"{BASE}/counter-orders", body)
    server.ask("POST", f"{BASE}/counter-orders", body | {"wantedAt": (int(time.time()) // 900 + 6) * 900_000})
    cooking = server.ask("GET", f"{BASE}/orders?status=preparing")["orders"][1]
    server.ask("POST", f"{BASE}/orders/{cooking['id']}/lines/1/change", {"reason": "Sold out", "quantity": 4})


def changes_tour(page: Page, server: Server, press: Callable[[str], None], close: Callable[[], None]) -> Iterator[str]:
    """A dish runs out, and a customer calls."""
    [dal] = [dish["id"] for dish in server.ask("GET", f"{BASE}/menu")["dishes"] if dish["name"] == "Dal Makhani"]
    server.ask("PATCH", f"{BASE}/menu/dishes/{dal}", {"available": False})
    page.locator(".sold-out").wait_for()
    yield "sold-out"
    press("showOrders")
    yield "affected"
    page.locator(".affected button").last.click()
    press("replaceLine")
    page.locator(".pick").wait_for()
    yield "replacing"
    page.locator(".pick button", has_text="Paneer Tikka").click()
    page.locator("form.choice").wait_for()
    yield "options"
    page.locator("form.choice button.main").click()
    page.locator(".change-line [role=switch]").check()
    page.locator(".effects li").first.wait_for()
    yield "changing"
    close()
    close()
    server.ask("PATCH", f"{BASE}/menu/dishes/{dal}", {"available": True})
    press("counterOrder")
    page.locator(".counter [name=phone]").fill("9876543205")
    page.locator(".offers button").wait_for()
    yield "caller"
    page.locator(".offers button").click()
    page.locator(".spoken textarea").fill("two butter naan and one half paneer tikka no onion")
    page.keyboard.press("Enter")
    page.locator(".proposed li").first.wait_for()
    yield "proposal"
    page.locator(".dictation .end button").click()
    press("type_delivery")
    yield "counter"
    press("sendOrder")
    page.locator("dialog .shares li").wait_for()
    yield "taken"
    close()


def desk_tour(page: Page, server: Server) -> Iterator[str]:
    """Yields the name of each view when it is visible."""

    def press(name: str) -> None:
        """Presses the last button with a text of the desk, in the page's language."""
        text = page.evaluate(
            "async name => (await import(new URL('data/words.js', document.querySelector('script').src))).words[name]",
            name,
        )
        idle(page).get_by_role("button", name=text, exact=True).last.click()

    def close() -> None:
        page.locator(".inside > header > button").last.click()

    busy_evening(server)
    guests = page.context.new_page()
    guests.goto(f"{server.url}/healthz")
    guests.evaluate(ENTER)
    for table, people in [("7", GUESTS), ("12", [["Priya", [["Dal Makhani", 249.5]], True]])]:
        link = server.ask("PUT", f"{BASE}/tables/{table}")["url"]
        guests.evaluate(FRIENDS, [link.split("#")[1], people])
    # The kitchen waits for the second group.
    server.ask("PATCH", SETTINGS, {"ways": ["upi", "till"], "upi": UPI})
    bill = finish(server, {"Asha Rao": "Samosa", "Ravi Kumar": "Dal Makhani"}, 9876543200)
    by_card = {"participantId": bill["hostId"], "method": "card"}
    server.ask("POST", f"{BASE}/bills/{bill['orderId']}/payments", by_card)
    claim(server, bill, "Ravi Kumar", "412345678901")
    server.ask("PATCH", SETTINGS, {"kitchenBegins": "paid"})
    finish(server, {"Meera Iyer": "Palak Paneer", "Sam Lobo": "Samosa"}, 9876543202)
    surprises(server)
    page.bring_to_front()
    page.goto(f"{server.url}/at/t/desk")
    page.locator(".card").nth(10).wait_for()
    yield "orders"
    page.locator(".pause button").last.click()
    page.locator(".paused").wait_for()
    page.locator(".overview .round").click()
    page.locator(".piles button").nth(1).click()
    yield "later"
    page.locator(".pause button").last.click()
    page.locator(".overview .round").click()
    page.locator(".piles button").last.click()
    yield "history"
    page.locator(".piles button").first.click()
    page.locator(".waiting button").click()
    page.locator(".shares li").nth(1).wait_for()
    yield "waiting"
    close()
    page.locator(".card.pending").first.locator("footer button").last.click()
    page.locator("dl.customer dd").nth(1).wait_for()
    yield "order"
    press("cancelOrder")
    page.locator(".reason").wait_for()
    yield "cancelling"
    press("leaveIt")
    yield from changes_tour(page, server, press, close)
    page.locator("[data-view=groups]").click()
    page.locator(".group").nth(1).wait_for()
    yield "groups"
    page.locator(".group").last.click()
    page.locator("dialog .part").nth(2).wait_for()
    yield "group"
    close()
    page.locator("[data-view=payments]").click()
    page.locator(".tasks li").wait_for()
    yield "payments"
    page.locator(".tasks a").click()
    page.locator("table").nth(1).wait_for()
    yield "bill"
    yield from tables_tour(page, server, press)
    page.locator("[data-view=menu]").click()
    page.locator(".carte li").first.wait_for()
    yield "menu"
    page.locator("[data-view=customers]").click()
    page.locator(".customers input").fill("a")
    page.locator(".customers li").nth(3).wait_for()
    yield "customers"
    page.locator(".customers li button").first.click()
    page.locator("dialog summary").first.wait_for()
    yield "customer"
    press("correct")
    page.locator("dialog input").first.wait_for()
    yield "correcting"
    close()
    close()
    circle = server.ask("POST", f"{BASE}/circles", {"name": "Rao family", "type": "family", "owner": "9876543200"})
    server.ask("POST", f"{BASE}/circles/{circle['id']}/members", {"phone": "9876543201", "by": "9876543200"})
    page.locator("div.customers > button").click()
    page.locator("dialog li button").first.wait_for()
    yield "circles"
    page.locator("dialog li button").first.click()
    page.locator(".circle-members").wait_for()
    yield "circle"
    close()
    close()
    for served in server.ask("GET", f"{BASE}/orders?status=delivered&page_size=12")["orders"]:
        server.ask("POST", f"{BASE}/orders/{served['id']}/invoices")
    page.locator("[data-view=figures]").click()
    page.locator(".tile").first.wait_for()
    yield "day"
    page.locator(".invoices li button").first.click()
    page.locator("dialog .invoice").wait_for()
    yield "invoice"
    close()
    page.locator(".invoices .ways button").last.click()
    page.locator("dialog form").wait_for()
    yield "accountant"
    close()
    press("week")
    page.locator(".tile").first.wait_for()
    yield "week"
    page.locator("[data-view=settings]").click()
    page.locator(".parts").wait_for()
    yield "settings"
    area = {"pincodes": ["560001", "560002"], "fee": 40, "minimum": 400}
    server.ask("PATCH", f"{BASE}/settings", {"service": {"orderTypes": ["delivery"], "deliveryAreas": [area]}})
    page.locator(".settings .choice button").nth(1).click()
    page.locator(".service .rate").wait_for()
    yield "ordering"
    press("payments")
    page.locator(".pay-ways").wait_for()
    yield "paying"
    press("staff")
    page.locator(".staff li").nth(1).wait_for()
    yield "staff"
    page.locator(".staff li button").first.click()
    page.locator("dialog[open]").wait_for()
    yield "colleague"
    press("anotherDevice")
    page.locator("dialog img").wait_for()
    yield "code"
