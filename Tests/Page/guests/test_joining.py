"""The ways into the family's order."""

import pytest
from playwright.sync_api import expect

from blackbox.clock import clock_ahead
from conftest import check, press, until
from families import Family, order_id, state
from inn import Inn
from push_service import allow


def test_add_asks_also_if_the_family_has_begun_since_the_menu_was_opened(serve, person):
    inn, ravi = Inn(serve), person("Ravi")
    family = Family(inn, ravi)
    ravi.open(family.menu)
    room = family.order()
    ravi.add("Lassi")
    expect(ravi.page.get_by_role("dialog")).to_contain_text("Family is ordering now")
    check(ravi.page)
    press(ravi.page, "Close")
    ravi.add("Samosa")
    press(ravi.page, "Order with Family")
    ravi.wait_for_dish("Samosa")
    assert state(inn, room) == ("active", ["Asha: Dal", "Ravi: Samosa"])


def test_a_locked_cart_is_not_offered_for_a_dish(serve, person):
    inn, ravi = Inn(serve), person("Ravi")
    family = Family(inn, ravi)
    family.order()
    family.do("lock")
    ravi.open(family.menu)
    ravi.add("Lassi")
    expect(ravi.page.locator("dialog .inside > :not(header)")).to_have_text(
        ["In the order: Asha · Cart locked", "Order on my own"]
    )


@pytest.mark.service_worker
def test_the_host_sees_who_has_not_come_and_reminds_them(serve, person, pushes):
    inn, ravi, nani = Inn(serve, "--webhook-private-addresses"), person("Ravi"), person("Nani")
    allow(nani, pushes)
    family = Family(inn, ravi, nani)
    press(nani.page, "Notify me when my group orders")
    expect(nani.page.get_by_text("Notifications are on")).to_be_visible()
    press(ravi.page, "Order with Family")
    absent = ravi.page.locator(".absent")
    expect(absent).to_contain_text("Asha and Nani")
    family.order()
    expect(absent.locator(".who")).to_have_text("Nani")
    until(lambda: len(pushes.pushes) == 1)
    press(ravi.page, "Checkout")
    expect(ravi.page.get_by_role("alert").first).to_contain_text("Not here yet: Nani")
    press(ravi.page, "Close")
    absent.click()
    expect(ravi.page.locator(".toast")).to_have_text("Reminder sent to Nani")
    until(lambda: len(pushes.pushes) == 2)


@pytest.mark.parametrize(
    ("answer", "dishes"),
    [("Discard it and start a new order", []), ("Continue with that cart", ["Asha: Dal"])],
)
def test_an_abandoned_cart_is_not_ordering_now(serve, person, monkeypatch, answer, dishes):
    inn, ravi = Inn(serve), person("Ravi")
    family = Family(inn, ravi)
    family.order()
    inn.server.kill()
    with monkeypatch.context() as later:
        for name, value in clock_ahead("11h").items():
            later.setenv(name, value)
        inn.server.start()
    ravi.open(family.menu)
    expect(ravi.page.locator(".now")).to_have_text("With AshaOrder with Family")
    press(ravi.page, "Order with Family")
    expect(ravi.page.get_by_role("dialog")).to_contain_text("1 item · Asha")
    check(ravi.page)
    press(ravi.page, answer)
    expect(ravi.page.get_by_text("Ordering with Family")).to_be_visible()
    assert state(inn, order_id(inn, ravi)) == ("active", dishes)
