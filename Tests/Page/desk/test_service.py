"""Which orders a restaurant takes, where to and when, in the settings of its desk."""

import pytest
from playwright.sync_api import expect

from conftest import TABLET, check, press
from desks import open_view

SETTINGS = "/v1/tenants/t/settings"
EVENINGS = [{"days": ["sat"], "opens": "18:00", "closes": "01:00"}]


@pytest.fixture
def meera(server, person):
    """A manager in India who has the settings open."""
    server.ask("PATCH", SETTINGS, {"name": "Hill Kitchen"})
    server.ask("PUT", "/v1/tenants/t/menu", {"dishes": [{"id": "dal", "name": "Dal", "type": "veg", "price": 100}]})
    meera = person("Meera", **TABLET, timezone_id="Asia/Kolkata")
    open_view(server, meera, "settings")
    expect(meera.page.get_by_label("Name", exact=True)).to_have_value("Hill Kitchen")
    return meera


def save(page) -> None:
    press(page, "Save")
    expect(page.locator(".unsaved")).to_be_hidden()


def test_a_restaurant_begins_to_deliver(server, meera):
    server.ask("PATCH", SETTINGS, {"openingHours": EVENINGS, "guests": "invited"})
    page = meera.page
    press(page, "Ordering")
    expect(page.get_by_label("Preparation time")).to_have_value("20")
    expect(page.locator(".unsaved")).to_be_hidden()
    page.get_by_role("checkbox", name="Delivery").check()
    expect(page.get_by_text("Guests at home cannot start an order yet")).to_be_visible()
    expect(page.get_by_label("Time zone")).to_have_value("Asia/Kolkata")
    press(page, "Add an area")
    page.keyboard.type("560001 560002, 560 003")
    page.get_by_label("Delivery fee").fill("40")
    page.get_by_label("Minimum order").fill("400")
    page.get_by_label("Orders per 15 minutes").fill("12")
    page.get_by_label("Scheduled orders").select_option(label="Today only")
    page.get_by_label("Staff open each table").check()
    page.get_by_label("With each round").check()
    check(page)
    save(page)
    settings = server.ask("GET", SETTINGS)
    assert settings["timeZone"] == "Asia/Kolkata"
    assert settings["service"] == {
        "orderTypes": ["dine-in", "delivery"],
        "deliveryAreas": [{"pincodes": ["560001", "560002", "560 003"], "fee": 40, "minimum": 400}],
        "ordersPerQuarter": 12,
        "preparationMinutes": 20,
        "deliveryMinutes": 20,
        "daysAhead": 0,
        "refusesWhileClosed": False,
        "staffOpenTables": True,
        "tablesPay": "eachRound",
    }
    page.reload()
    press(page, "Ordering")
    expect(page.get_by_label("Minimum order")).to_have_value("400")
    expect(page.locator(".unsaved")).to_be_hidden()


def test_a_refusal_names_its_field(meera):
    meera.expects(422)
    page = meera.page
    press(page, "Ordering")
    page.get_by_label("Preparation time").fill("500")
    press(page, "Save")
    expect(page.get_by_role("alert").filter(has_text="Preparation time")).to_contain_text("from 1 to 240")
    expect(page.get_by_label("Preparation time")).to_be_focused()
    expect(page.get_by_label("Preparation time")).to_be_in_viewport()
    expect(page.get_by_role("alert").filter(has_text="Preparation time")).to_be_in_viewport()


def test_the_first_opening_hours_propose_to_stop_orders_outside_them(server, meera):
    meera.expects(412)
    page, stop = meera.page, meera.page.get_by_label("Stop orders outside these hours")
    expect(stop).to_be_hidden()
    press(page, "Add hours")
    expect(stop).to_be_checked()
    expect(page.get_by_label("Time zone")).to_have_value("Asia/Kolkata")
    # What a colleague changes meanwhile stays.
    server.ask("PATCH", SETTINGS, {"service": {"ordersPerQuarter": 7}})
    press(page, "Save")
    expect(page.get_by_text("Somebody else has just changed this")).to_be_visible()
    save(page)
    service = server.ask("GET", SETTINGS)["service"]
    assert (service["refusesWhileClosed"], service["ordersPerQuarter"]) == (True, 7)

    press(page, "Ordering")
    page.get_by_label("Orders per 15 minutes").fill("")
    save(page)
    service = server.ask("GET", SETTINGS)["service"]
    assert service["refusesWhileClosed"]
    assert "ordersPerQuarter" not in service

    press(page, "Restaurant")
    stop.uncheck()
    page.get_by_label("Closes").fill("23:00")
    expect(stop).not_to_be_checked()
    save(page)
    assert "service" not in server.ask("GET", SETTINGS)
