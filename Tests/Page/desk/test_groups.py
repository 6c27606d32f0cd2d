"""The desk's view of groups that are ordering, and the codes on the tables."""

import re
import time

import pytest
from playwright.sync_api import Page, expect

from conftest import TABLET, Server, check, press
from desks import open_view

BASE = "/v1/tenants/t"
SIZES = [{"name": "Half", "price": 299}, {"name": "Full", "price": 549}]
DISHES = [
    {"id": "biryani", "name": "Chicken Biryani", "type": "non-veg", "price": 299, "sizes": SIZES},
    {"id": "dal", "name": "Dal Makhani", "type": "veg", "price": 249.5},
]


@pytest.fixture
def desk(serve) -> Server:
    """A restaurant with a menu."""
    server = serve()
    server.ask("PUT", f"{BASE}/menu", {"dishes": DISHES})
    return server


@pytest.fixture
def order(desk) -> str:
    """The order of a circle: Asha has chosen a dish, Ravi has not."""
    asha, ravi = "9876543210", "9876543211"
    desk.ask("POST", f"{BASE}/customers", {"phone": asha, "name": "Asha"})
    circle = desk.ask("POST", f"{BASE}/circles", {"name": "Home", "type": "family", "owner": asha})["id"]
    desk.ask("POST", f"{BASE}/circles/{circle}/members", {"phone": ravi, "by": asha, "name": "Ravi"})
    order = desk.ask("POST", f"{BASE}/circles/{circle}/collaborative-orders", {"phone": asha})["id"]
    desk.ask("POST", f"{BASE}/collaborative-orders/{order}/participants", {"phone": ravi})
    desk.ask("POST", f"{BASE}/collaborative-orders/{order}/items", {"phone": asha, "dishName": "Dal Makhani"})
    return order


def open_desk(desk: Server, person, **options: object) -> Page:
    return open_view(desk, person("Staff", **TABLET | options), "groups")


def test_staff_choose_and_order_for_a_group(desk, person, order):
    page = open_desk(desk, person)
    group = page.locator(".group")
    expect(group).to_contain_text("Still choosing: Asha and Ravi")
    check(page)
    group.click()
    press(page, "Add a dish for Ravi")
    page.get_by_role("searchbox").fill("bir")
    press(page, "Non-vegetarian Chicken Biryani ₹299")
    page.get_by_label("Full").check()
    page.get_by_role("textbox", name="Add a cooking request").fill("less spicy")
    check(page)
    press(page, "Add for ₹549")
    press(page, "Close")
    ravi = page.locator(".part", has_text="Ravi")
    expect(ravi).to_contain_text("Full · less spicy")
    # A dish that was taken away by mistake comes back with its choices.
    press(page, "One less: Chicken Biryani")
    expect(ravi).not_to_contain_text("Chicken Biryani")
    press(page, "Undo")
    expect(ravi).to_contain_text("Full · less spicy")
    check(page)
    press(page, "Place the order")
    press(page, "Place order")
    expect(page.get_by_text("No group is ordering now")).to_be_visible()
    placed = desk.ask("GET", f"{BASE}/collaborative-orders/{order}/orders")["orders"]
    assert [(item["dishName"], item["addedBy"], item["price"]) for item in placed[0]["items"]] == [
        ("Dal Makhani", "Asha", 249.5),
        ("Chicken Biryani", "Ravi", 549),
    ]


def test_an_order_that_has_just_changed_is_not_placed(desk, staff, order):
    staff.expects(409)
    page = staff.page
    page.goto(f"{desk.url}/at/t/desk#groups")
    page.locator(".group").click()
    press(page, "Place the order")
    expect(page.get_by_text("1 dish for ₹249.50")).to_be_visible()
    item = {"phone": "9876543211", "dishName": "Dal Makhani"}
    desk.ask("POST", f"{BASE}/collaborative-orders/{order}/items", item)
    press(page, "Place order")
    expect(page.get_by_text("The guests have just changed something")).to_be_visible()
    expect(page.get_by_text("2 dishes · ₹499").last).to_be_visible()
    assert desk.ask("GET", f"{BASE}/collaborative-orders/{order}")["status"] == "active"


def test_groups_that_need_help_come_first(desk, person):
    now = time.time() * 1000

    def group(room: str, minutes: int, is_done: bool, **more: object) -> dict:
        host = {"id": "asha", "name": "Asha", "ready": is_done}
        item = {"id": "i", "dishName": "Dal Makhani", "quantity": 2, "addedBy": "asha", "addedByName": "Asha"}
        start = now - minutes * 60_000
        return {
            **{"id": room, "sessionId": room, "ownerId": "asha", "participants": [host], "items": [item]},
            **{"currency": "INR", "total": 499, "status": "active", "createdAt": start, "updatedAt": start, **more},
        }

    # Names of tables may have any letters; rooms have a dash instead of some.
    groups = [
        group("table-7.x", 2, False),
        group("table-12.x", 25, False),
        group("table-4.x", 3, True),
        group("circle", 1, False, deadline=now + 5.5 * 60_000),
    ]
    page = open_desk(desk, person, viewport={"width": 390, "height": 844}, color_scheme="dark")
    page.clock.set_fixed_time(now / 1000 + 1)
    page.route("**/collaborative-orders?*", lambda route: route.fulfill(json={"collaborativeOrders": groups}))
    page.reload()
    expect(page.locator(".group > b")).to_have_text(["Asha", "Table 4", "Table 12", "Table 7"])
    expect(page.locator(".group > time")).to_have_text(["5 min left", "3 min", "25 min", "2 min"])
    expect(page.locator(".group").nth(2)).to_contain_text("No activity for 25 min")
    check(page)


@pytest.mark.usefixtures("order")
def test_groups_stay_visible_without_a_connection(desk, staff):
    page = staff.page
    page.goto(f"{desk.url}/at/t/desk#groups")
    expect(page.locator(".group")).to_be_visible()
    desk.kill()
    expect(page.get_by_text("You are offline")).to_be_visible()
    expect(page.locator(".group")).to_contain_text("Asha")


def test_codes_for_tables(desk, person):
    for table in range(1, 7):
        desk.ask("PUT", f"{BASE}/tables/{table}")
    page = open_desk(desk, person)
    page.get_by_role("link", name="Tables").click()
    page.evaluate("window.print = () => {}")
    press(page, "Table codes")
    page.get_by_label("Table", exact=True).fill("12")
    press(page, "Create code")
    expect(page.get_by_label("Table", exact=True)).to_have_value("13")
    press(page, "Create code")
    press(page, "Remove Table 13")
    press(page, "Remove")
    expect(page.get_by_role("button", name="Show code")).to_have_count(7)
    press(page, "Show code Table 12")
    expect(page.get_by_role("img", name="Code of table 12")).to_be_visible()
    check(page)
    press(page, "Close")
    press(page, "Print all codes")
    expect(page.locator(".paper img")).to_have_count(7)
    # Six on a page of A4, with codes on them.
    pages = page.pdf(prefer_css_page_size=True)
    assert re.findall(rb"/MediaBox \[0 0 (\d+)\S* (\d+)", pages) == [(b"594", b"841")] * 2
    press(page, "Clear table Table 12")
    press(page, "Clear table")
    expect(page.get_by_text("The next guests start a new order")).to_be_visible()


@pytest.mark.usefixtures("order")
def test_going_back_closes_a_group(desk, person):
    page = open_desk(desk, person)
    page.get_by_role("link", name="Customers").click()
    page.get_by_role("link", name="Groups").click()
    page.locator(".group").click()
    press(page, "Add a dish for Ravi")
    expect(page.get_by_role("dialog")).to_have_count(2)
    page.go_back()
    expect(page.get_by_role("dialog")).to_have_count(1)
    page.go_back()
    expect(page.get_by_role("dialog")).to_have_count(0)
    # Or two at once.
    page.locator(".group").click()
    press(page, "Add a dish for Ravi")
    expect(page.get_by_role("dialog")).to_have_count(2)
    page.evaluate("history.go(-2)")
    expect(page.get_by_role("dialog")).to_have_count(0)
    # A sheet that was closed in another way is no extra step.
    page.locator(".group").click()
    press(page, "Close")
    page.get_by_role("link", name="Groups").click()
    expect(page.locator(".group")).to_be_visible()
    page.go_back()
    expect(page.get_by_role("searchbox", name="Name or phone number")).to_be_visible()
