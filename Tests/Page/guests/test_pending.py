"""What a page does while it waits, and when others change it."""

import pytest
from playwright.sync_api import expect

from blackbox import Tunnel
from conftest import idle
from inn import Inn, sitting


def test_the_page_is_pending_until_an_operation_is_acknowledged(server, person):
    asha, tunnel = person("Asha"), Tunnel(server.port)
    asha.follow(tunnel.url, "Samosa")
    tunnel.is_open.clear()
    asha.add("Dal Makhani")
    expect(asha.cart).to_contain_text("Dal Makhani")
    assert idle(asha.page).count() == 0
    tunnel.is_open.set()
    assert idle(asha.page).evaluate("root => root.querySelectorAll('.item:not(.pending)').length") == 2


@pytest.mark.parametrize("height", [500, 1400])
def test_a_pressed_button_stays_in_place_while_a_round_appears_above_it(serve, person, height):
    inn, asha = Inn(serve), person("Asha", viewport={"width": 390, "height": height})
    asha.follow(inn.ask("PUT", "/tables/4")["url"], "Lassi")
    asha.page.evaluate("scrollTo(0, 0)")
    button = asha.page.get_by_role("button", name="Add Samosa")
    button.hover()
    asha.page.mouse.down()
    top = button.bounding_box()["y"]
    inn.ask("POST", "/counter-orders", {"orderType": "dine-in", "table": "4", "items": [{"dishName": "Dal"}]})
    expect(sitting(asha)).to_contain_text("₹200")
    assert button.bounding_box()["y"] == pytest.approx(top, abs=2)
    asha.page.mouse.up()
    asha.wait_for_dish("Samosa")
    expect(asha.page.locator("main")).to_have_css("margin-top", "0px")


def test_a_tap_in_the_last_moment_before_the_order_opens_is_not_lost(server, person):
    asha = person("Asha")
    asha.open(server.url)
    last = asha.page.get_by_role("button", name="Add Dal Makhani")
    last.evaluate("(button) => addEventListener('pagehide', () => button.click())")
    asha.add("Samosa")
    asha.introduce()
    asha.wait_for_dish("Samosa")
    asha.wait_for_dish("Dal Makhani")


def test_a_tap_is_not_lost_when_the_bar_covers_the_pressed_button(server, person):
    asha = person("Asha")
    asha.begin(server, "Samosa")
    asha.page.get_by_role("button", name="Add Dal Makhani").hover()
    asha.page.mouse.down()
    # The bar appears with the first dish, and grows with a hint.
    asha.page.locator(".bar").evaluate("(bar) => bar.style.top = '0'")
    asha.page.mouse.up()
    asha.wait_for_dish("Dal Makhani")
