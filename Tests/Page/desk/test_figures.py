"""The figures of the day and the week, at a restaurant's desk."""

import re
import sqlite3
import time
from operator import itemgetter

import pytest
from playwright.sync_api import expect

from conftest import TABLET
from desks import line, open_view, send_order

HOUR = 3_600_000
WEEK = 7 * 24 * HOUR


def make_it_noon(server) -> int:
    """Gives the restaurant the time zone where it is between twelve and one o'clock. Returns twelve o'clock."""
    noon = int(time.time() * 1000) // HOUR * HOUR
    ahead = 12 - noon // HOUR % 24
    zone = f"Etc/GMT{-ahead:+d}" if ahead else "Etc/GMT"
    server.ask("PATCH", "/v1/tenants/t/settings", {"name": "Spice Garden", "timeZone": zone})
    return noon


@pytest.fixture
def desk(server):
    make_it_noon(server)
    return server


def sell(server, *orders: tuple[int, int, str]) -> None:
    """Places orders of some dishes for ₹100 each, that many milliseconds after today's noon."""
    noon = make_it_noon(server)
    placed = [(noon + after, send_order(server, line(dish, count))["id"]) for after, count, dish in orders]
    server.kill()
    with sqlite3.connect(server.folder / "stonepot.sqlite") as store:
        store.executemany("UPDATE orders SET created_at = ? WHERE id = ?", placed)
    store.close()
    server.start()


def tile(page, name: str):
    return page.locator(".tile").filter(has=page.get_by_role("heading", name=name))


def test_today_beside_the_same_time_a_week_ago(desk, person):
    # Of last week's orders, the one in the evening does not count yet.
    sell(desk, (-HOUR, 3, "Dosa"), (0, 2, "Idli"), (-WEEK - HOUR, 4, "Idli"), (8 * HOUR - WEEK, 9, "Idli"))
    manager = person("Meera", **TABLET)
    open_view(desk, manager, "figures")
    expect(tile(manager.page, "Sales")).to_contain_text("₹50025% more")
    expect(tile(manager.page, "Sales")).to_contain_text(": ₹400")
    expect(tile(manager.page, "Orders")).to_contain_text("2100% more")
    expect(manager.page.locator(".dishes li").first).to_contain_text("3 ×Dosa₹300")
    rows = manager.page.get_by_role("table", name="Sales").get_by_role("row")
    expect(rows.filter(has_text="11 am")).to_have_text("11 am₹300₹400")
    expect(rows.filter(has_text="8 pm")).to_have_text("8 pm₹0₹900")
    manager.page.get_by_role("button", name="Week").click()
    expect(rows).to_have_count(8)
    manager.page.get_by_role("button", name="Earlier").click()
    expect(tile(manager.page, "Sales")).to_contain_text("₹1,300")


def test_invoices_are_listed_by_their_numbers(desk, staff):
    sell(desk, *[(-minutes * 60_000, 1, "Dosa") for minutes in range(12)])
    for order in sorted(desk.ask("GET", "/v1/tenants/t/orders?status=pending")["orders"], key=itemgetter("number")):
        desk.ask("POST", f"/v1/tenants/t/orders/{order['id']}/invoices")
    open_view(desk, staff, "figures")
    numbers = [re.compile(f"/{number:06}") for number in range(12, 0, -1)]
    expect(staff.page.locator(".invoices li")).to_have_text(numbers[:10])
    staff.page.locator(".invoices").get_by_role("button", name="Show more").click()
    expect(staff.page.locator(".invoices li")).to_have_text(numbers)


def test_new_and_cancelled_orders_appear(desk, person):
    manager = person("Meera", **TABLET)
    open_view(desk, manager, "figures")
    expect(manager.page.get_by_text("No orders yet")).to_be_visible()
    order = send_order(desk)["id"]
    desk.ask("PUT", f"/v1/tenants/t/orders/{order}/status", {"status": "cancelled"})
    expect(tile(manager.page, "Cancelled").locator("b")).to_have_text("1")


@pytest.mark.service_worker
def test_figures_stay_without_a_network(desk, person):
    manager = person("Meera", **TABLET)
    open_view(desk, manager, "figures")
    expect(tile(manager.page, "Orders")).to_be_visible()
    manager.wait_for_worker()
    manager.context.set_offline(True)
    manager.page.get_by_role("link", name="Orders").click()
    manager.page.get_by_role("link", name="Reports").click()
    expect(manager.page.get_by_text("This report is from")).to_be_visible()
    expect(tile(manager.page, "Orders")).to_be_visible()
