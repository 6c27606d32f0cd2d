"""A restaurant's settings and staff, at its desk."""

import json
import random
import struct
import zlib
from datetime import UTC, datetime, timedelta

import pytest
from playwright.sync_api import expect

from conftest import TABLET, check, press
from desks import open_view

SETTINGS = "/v1/tenants/t/settings"
CHARGES = "/v1/tenants/t/menu/charges"
MENU = {"currency": "INR", "dishes": [{"id": "dosa", "name": "Dosa", "type": "veg", "price": 100}]}


@pytest.fixture
def desk(serve):
    server = serve()
    server.ask("PATCH", SETTINGS, {"name": "Spice Garden", "phone": "080 1"})
    server.ask("PUT", "/v1/tenants/t/menu", MENU)
    return server


@pytest.fixture
def meera(person):
    return person("Meera", **TABLET)


@pytest.fixture
def manager(desk, meera):
    """The settings, opened by Meera."""
    open_view(desk, meera, "settings")
    expect(meera.page.get_by_label("Phone")).to_have_value("080 1")
    expect(meera.page.get_by_label("Delivery charge")).to_be_visible()
    return meera.page


def save(page) -> None:
    page.get_by_role("button", name="Save", exact=True).click()


def noise(side: int) -> bytes:
    """A PNG that cannot be compressed."""
    rows = b"".join(b"\0" + random.Random(row).randbytes(side * 3) for row in range(side))  # noqa: S311

    def part(kind: bytes, data: bytes) -> bytes:
        return struct.pack(">I", len(data)) + kind + data + struct.pack(">I", zlib.crc32(kind + data))

    header = struct.pack(">IIBBBBB", side, side, 8, 2, 0, 0, 0)
    return b"\x89PNG\r\n\x1a\n" + part(b"IHDR", header) + part(b"IDAT", zlib.compress(rows, 1)) + part(b"IEND", b"")


def test_retention_is_switched_on_and_off(desk, manager):
    desk.ask("PATCH", SETTINGS, {"retention": {"addressDays": 45}})
    manager.reload()
    addresses = manager.get_by_label("Delete where guests had food delivered")
    expect(addresses).to_have_value("45")
    addresses.select_option(label="Never")
    manager.get_by_label("Delete carts that were never ordered").select_option(label="After 30 days")
    save(manager)
    expect(manager.get_by_text("Saved: Deleting old data")).to_be_visible()
    assert desk.ask("GET", SETTINGS)["retention"] == {"abandonedCartDays": 30}


def test_everything_is_saved_at_once(desk, manager):
    manager.get_by_label("Address").fill("12 MG Road\nBengaluru")
    manager.get_by_label("Phone").fill("")
    manager.get_by_label("Colour", exact=True).fill("#0b6e4f")
    manager.get_by_label("Time zone").select_option("Asia/Kolkata")
    manager.get_by_role("button", name="Add hours").click()
    check(manager)
    manager.get_by_label("Sunday").uncheck()
    manager.get_by_label("Closes").fill("01:30")
    expect(manager.get_by_text("Closes on the next day")).to_be_visible()
    manager.get_by_label("Guests with a link").check()
    manager.get_by_label("Delivery charge").fill("1,200.50")
    save(manager)
    expect(manager.get_by_text("Saved: Address, Phone, Colour,")).to_be_visible()
    expect(manager.get_by_text("Not saved yet")).to_be_hidden()
    settings = desk.ask("GET", SETTINGS)
    assert settings["address"] == "12 MG Road\nBengaluru"
    assert "phone" not in settings
    assert (settings["colour"], settings["timeZone"], settings["guests"]) == ("#0b6e4f", "Asia/Kolkata", "invited")
    assert settings["openingHours"] == [
        {"days": ["mon", "tue", "wed", "thu", "fri", "sat"], "opens": "12:00", "closes": "01:30"}
    ]
    assert desk.ask("GET", CHARGES)["delivery"]["amount"] == 1200.5


def test_a_refusal_that_stays_ends_saving(manager, meera):
    meera.expects(412)
    refusal = {"code": "version_mismatch", "detail": "There is another version"}

    def refuse(route) -> None:
        route.fulfill(status=412, json=refusal) if route.request.method == "PATCH" else route.continue_()

    manager.route(f"**{SETTINGS}", refuse)
    manager.get_by_label("Phone").fill("080 2")
    save(manager)
    expect(manager.get_by_role("alert").filter(has_text="Someone else has just changed this")).to_be_in_viewport()


def test_two_managers_do_not_overwrite_each_other(desk, meera, manager):
    meera.expects(412)
    manager.get_by_label("Phone").fill("080 2")
    desk.ask("PATCH", SETTINGS, {"address": "1 Church Street"})
    save(manager)
    expect(manager.get_by_text("Saved: Phone")).to_be_visible()
    expect(manager.get_by_label("Address")).to_have_value("1 Church Street")
    assert desk.ask("GET", SETTINGS)["phone"] == "080 2"
    # The same field is only replaced by somebody who knows.
    manager.get_by_label("Phone").fill("080 3")
    desk.ask("PATCH", SETTINGS, {"phone": "080 4"})
    save(manager)
    expect(manager.get_by_role("alert")).to_contain_text("Somebody else has just changed this, too: Phone")
    assert desk.ask("GET", SETTINGS)["phone"] == "080 4"
    save(manager)
    expect(manager.get_by_text("Saved: Phone")).to_be_visible()
    assert desk.ask("GET", SETTINGS)["phone"] == "080 3"


def test_leaving_asks_about_changes(desk, manager):
    orders = manager.get_by_role("link", name="Orders")
    manager.get_by_label("Phone").fill("080 2")
    orders.click()
    manager.get_by_role("button", name="Close").click()
    assert manager.url.endswith("#settings")
    expect(manager.get_by_label("Phone")).to_have_value("080 2")
    orders.click()
    manager.get_by_role("button", name="Leave without saving").click()
    expect(manager.locator(".board")).to_be_visible()
    manager.get_by_role("link", name="Settings").click()
    expect(manager.get_by_label("Phone")).to_have_value("080 1")
    assert desk.ask("GET", SETTINGS)["phone"] == "080 1"


def test_a_large_picture_becomes_a_small_logo(desk, manager):
    chosen = manager.locator("input[type=file]")
    chosen.set_input_files({"name": "logo.txt", "mimeType": "text/plain", "buffer": b"no picture"})
    expect(manager.get_by_text("This file is not a supported picture")).to_be_visible()
    chosen.set_input_files({"name": "logo.png", "mimeType": "image/png", "buffer": noise(700)})
    expect(manager.get_by_role("img", name="Logo")).to_be_visible()
    save(manager)
    expect(manager.get_by_text("Saved: Logo")).to_be_visible()
    assert len(desk.ask("GET", SETTINGS)["logo"]) <= 128 * 1024


def test_taxes_by_rate(manager):
    stored = {"currency": "INR", "tax": {"rates": [{"name": "CGST", "rate": 2.5}]}}

    def answer(route) -> None:
        if route.request.method == "PUT":
            stored.update(route.request.post_data_json)
        route.fulfill(body=json.dumps(stored), content_type="application/json")

    manager.route(f"**{CHARGES}", answer)
    manager.reload()
    expect(manager.get_by_label("Rate")).to_have_value("2.5")
    manager.get_by_role("button", name="Add a tax").click()
    manager.keyboard.type("SGST")
    check(manager)
    manager.get_by_label("Rate").last.fill("a lot")
    save(manager)
    manager.get_by_label("Rate").last.fill("2,5")
    save(manager)
    expect(manager.get_by_text("Saved: Tax")).to_be_visible()
    assert stored["tax"] == {"rates": [{"name": "CGST", "rate": 2.5}, {"name": "SGST", "rate": 2.5}]}


def test_the_currency_can_be_changed_and_decides_the_ways_to_pay(desk, meera):
    desk.ask("PATCH", SETTINGS, {"currency": "INR"})
    page = meera.page
    page.goto(f"{desk.url}/at/t/desk#settings")
    expect(page.get_by_label("Currency")).to_have_value("INR")
    page.get_by_label("Currency").select_option("EUR")
    save(page)
    expect(page.locator("label", has_text="Delivery charge")).to_contain_text("€")
    assert desk.ask("GET", "/v1/tenants/t/menu")["currency"] == "EUR"
    press(page, "Payments")
    ways = page.locator(".pay-ways > li:visible")
    expect(ways).to_have_count(2)
    expect(ways.last).to_contain_text("Stripe")


def test_staff_sign_in_with_a_code(desk, manager, person):
    manager.get_by_role("button", name="Staff").click()
    manager.get_by_role("button", name="Add staff member").click()
    manager.get_by_label("Name").last.fill("Ravi")
    manager.get_by_label("Kitchen").check()
    manager.get_by_role("button", name="Create their code").click()
    expect(manager.get_by_role("img", name="QR code")).to_be_visible()
    ravi = person("Ravi")
    ravi.expects(401)
    ravi.page.goto(manager.locator(".link").inner_text())
    expect(ravi.page.get_by_role("button", name="Signed in as Ravi")).to_be_visible()
    manager.get_by_role("button", name="Close").click()
    expect(manager.locator(".log li")).to_contain_text("Ravi signed in on Chrome")
    manager.get_by_role("button", name="Ravi").click()
    manager.get_by_role("button", name="Remove from staff").click()
    expect(manager.get_by_text("Ravi is signed out on all devices")).to_be_visible()
    manager.get_by_role("button", name="Remove from staff").click()
    expect(manager.get_by_text("Nobody has been added yet")).to_be_visible()
    assert desk.ask("GET", "/v1/tenants/t/staff")["staff"] == []
    # His desk learns it by itself.
    expect(ravi.page.get_by_label("Code")).to_be_visible()


def test_an_amount_is_asked_about_until_the_country_says_how_to_read_it(desk, manager):
    charge = manager.get_by_label("Delivery charge")
    charge.fill("15.000")
    assert "two ways" in charge.evaluate("(input) => input.validationMessage")
    charge.fill("")
    manager.get_by_label("Country").select_option(label="Indonesia")
    save(manager)
    expect(manager.get_by_text("Saved: Country")).to_be_visible()
    charge.fill("15.000")
    save(manager)
    expect(manager.get_by_text("Saved: Delivery charge")).to_be_visible()
    assert desk.ask("GET", CHARGES)["delivery"]["amount"] == 15000


def test_closed_dates_are_saved_and_shown_to_guests(desk, manager, person):
    first, last = (f"{datetime.now(UTC) + timedelta(days):%F}" for days in (-1, 20))
    press(manager, "Add dates")
    manager.get_by_label("First day").fill(first)
    manager.get_by_label("Last day").fill(last)
    check(manager)
    save(manager)
    expect(manager.get_by_text("Saved: Closed dates")).to_be_visible()
    assert desk.ask("GET", SETTINGS)["closedDates"] == [{"from": first, "to": last}]
    guest = person("Asha").page
    guest.goto(f"{desk.url}/at/t/")
    expect(guest.locator("p.closed")).to_contain_text("Closed: ")
