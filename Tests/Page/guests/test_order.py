"""People who order together, from the link to the receipt."""

import re

import pytest
from playwright.sync_api import expect

from conftest import meet, until


@pytest.mark.service_worker
@pytest.mark.smoke
def test_from_the_link_to_the_receipt(server, person):
    asha, ravi, mia = (person(name, reduced_motion="no-preference") for name in ["Asha", "Ravi", "Mia"])
    link = asha.invite(server.url)
    asha.add("Samosa")
    expect(asha.cart).to_contain_text("Samosa")
    for guest, dish in [(ravi, "Dal Makhani"), (mia, "Palak Paneer")]:
        guest.follow(link, dish)
        expect(asha.cart).to_contain_text(dish)
    asha.page.locator(".bar .open").click()
    asha.page.get_by_role("button", name="Split the bill").click()
    asha.page.get_by_role("button", name="I'll pay for Mia").click()
    expect(asha.page.locator(".payers")).to_contain_text("You pay")
    asha.page.get_by_role("button", name="Close").last.click()
    asha.page.locator("order-cart .closing").click()
    expect(mia.cart).to_contain_text("Asha pays")
    for guest in [ravi, mia]:
        guest.page.get_by_role("button", name="I'm done").click()
    expect(asha.page.locator("order-people li.ready")).to_have_count(2)
    expect(mia.page.locator(".bar")).to_contain_text("Waiting for Asha to place the order")
    other = asha.tab()
    other.goto(asha.page.url)
    other.get_by_role("button", name="Checkout").click()
    other.get_by_role("button", name="Place order").wait_for()
    asha.page.bring_to_front()
    asha.page.get_by_role("button", name="Checkout").click()
    asha.page.get_by_role("button", name="Place order").click()
    for one in [asha, ravi, mia]:
        expect(one.page.locator("order-receipt")).to_contain_text("Samosa")
        expect(one.page.locator("order-receipt")).to_contain_text("573.50")
    other.bring_to_front()
    expect(other.get_by_role("dialog")).to_have_count(0)
    # The restaurant's own programs report the progress.
    orders = "/v1/tenants/~sample/orders"
    [order] = until(lambda: server.ask("GET", f"{orders}?status=pending")["orders"])
    for status in ["confirmed", "preparing", "ready", "delivered"]:
        server.ask("PUT", f"{orders}/{order['id']}/status", {"status": status})
    expect(mia.page.get_by_text("Enjoy your meal")).to_be_visible()


def test_a_link_that_a_chat_has_damaged_and_one_that_is_opened_too_late(server, person):
    server.ask("PATCH", "/v1/tenants/~sample/payment-settings", {"ways": ["till"]})
    asha, ravi = person("Asha"), person("Ravi")
    link = asha.begin(server)
    asha.add("Samosa")
    ravi.expects(404)
    ravi.page.goto(link[:-8].replace("#", "#1"))
    expect(ravi.page.get_by_role("alert")).to_contain_text("This link no longer works")
    ravi.page.goto(f"{link}).")
    expect(ravi.cart).to_contain_text("Samosa")
    asha.page.get_by_role("button", name="Checkout").click()
    asha.page.get_by_role("button", name="Place order").click()
    expect(asha.page.locator("order-payment")).to_be_visible()
    expect(asha.page.get_by_text("Almost done")).to_have_count(0)
    expect(ravi.page.locator("order-receipt")).to_contain_text("This order was placed before you joined")
    expect(ravi.page.locator("order-payment")).to_have_count(0)


def test_each_tax_is_named_in_the_cart_and_on_the_receipt(server, person):
    dal = {"id": "dal", "name": "Dal", "type": "veg", "price": 299}
    server.ask("PUT", "/v1/tenants/dhaba/menu", {"dishes": [dal]})
    rates = [{"name": "CGST", "rate": 2.5}, {"name": "SGST", "rate": 2.5}]
    # A single server answers when the change applies in its rooms.
    server.ask("PUT", "/v1/tenants/dhaba/menu/charges", {"tax": {"rates": rates}})
    asha = person("Asha")
    asha.begin(server)
    asha.add("Dal")
    lines = re.compile(r"CGST 2\.5 %\s*₹7\.48\s*SGST 2\.5 %\s*₹7\.48")
    expect(asha.cart).to_contain_text(lines)
    expect(asha.cart).to_contain_text("₹313.96")
    asha.page.get_by_role("button", name="Checkout").click()
    asha.page.get_by_role("button", name="Place order").click()
    expect(asha.page.locator("order-receipt")).to_contain_text(lines)


@pytest.mark.service_worker
def test_what_is_done_without_a_network_comes_when_there_is_one(server, person):
    asha, ravi = person("Asha"), person("Ravi")
    meet(server, asha, ravi)
    for one in [asha, ravi]:
        one.wait_for_worker()
    server.kill()
    expect(ravi.page.get_by_text("Reconnecting")).to_be_visible()
    ravi.add("Palak Paneer")
    expect(ravi.cart).to_contain_text("Palak Paneer")
    # The page opens offline, with the latest changes.
    ravi.page.reload()
    expect(ravi.cart).to_contain_text("Palak Paneer")
    server.start()
    expect(asha.cart).to_contain_text("Palak Paneer")
    expect(asha.cart.get_by_text("Palak Paneer")).to_have_count(1)
    expect(ravi.page.get_by_text("Reconnecting")).to_be_hidden()


def test_what_people_write_is_text(server, person):
    name = "<img src=x onerror=alert(1)></script>"
    asha, ravi = person(name), person("Ravi")
    asked: list[str] = []
    for one in [asha, ravi]:
        one.page.on("dialog", lambda dialog: asked.append(dialog.message) or dialog.dismiss())
    link = asha.begin(server)
    asha.add("Samosa")
    ravi.page.goto(link)
    expect(ravi.page.locator("order-people")).to_contain_text(name)
    expect(ravi.cart).to_contain_text(name)
    assert asked == []


def test_a_browser_is_one_person_however_often_it_comes(server, person):
    asha, ravi = person("Asha"), person("Ravi")
    link = meet(server, asha, ravi)
    other = ravi.tab()
    other.goto(link)
    other.get_by_role("button", name="Add Palak Paneer").click()
    expect(ravi.cart).to_contain_text("Palak Paneer")
    expect(asha.page.locator("order-people li")).to_have_count(2)
    ravi.page.reload()
    expect(ravi.cart).to_contain_text("Palak Paneer")
    expect(asha.page.locator("order-people li")).to_have_count(2)
