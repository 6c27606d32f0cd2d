"""The desk's view of customers."""

import json
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from conftest import Server, check, press

BASE = "/v1/tenants/t"


@pytest.fixture
def desk(serve) -> Server:
    """A restaurant with two customers."""
    server = serve()
    server.ask("PUT", f"{BASE}/menu", {"dishes": [{"id": "samosa", "name": "Samosa", "type": "veg", "price": 45}]})
    address = {"street": "3 Church Street", "city": "Bengaluru"}
    asha = {"phone": "9876543210", "name": "Asha", "deliveryAddress": address, "addressLabel": "work"}
    server.ask("POST", f"{BASE}/customers", asha)
    server.ask("POST", f"{BASE}/customers", {"phone": "9876543211", "name": "Ravi"})
    items = [{"dishName": "Samosa", "quantity": 2, "price": 45}]
    server.ask("POST", f"{BASE}/orders", {"phone": "9876543210", "orderType": "delivery", "items": items})
    return server


@pytest.fixture
def page(desk, staff) -> Page:
    """The desk with Asha's data open."""
    page = staff.page
    page.goto(f"{desk.url}/at/t/desk#customers")
    page.get_by_role("searchbox").fill("ash")
    page.get_by_role("button", name="Asha").click()
    return page


def test_a_customer_is_found_and_corrected(desk, page):
    page.get_by_text("₹90").click()
    expect(page.get_by_text("Samosa")).to_be_visible()
    check(page)
    press(page, "Edit")
    page.get_by_label("Name", exact=True).fill("Asha Rao")
    page.get_by_label("Street").fill("5 Church Street")
    check(page)
    press(page, "Save")
    expect(page.get_by_role("heading", name="Asha Rao")).to_be_visible()
    expect(page.get_by_role("dialog")).to_contain_text("5 Church Street, Bengaluru")
    [address] = desk.ask("GET", f"{BASE}/customers/9876543210")["addresses"]
    assert (address["label"], address["address"]["street"]) == ("work", "5 Church Street")
    press(page, "Link to their orders")
    link = page.locator(".link").inner_text()
    page.goto(link)
    expect(page.get_by_text("Hello, Asha Rao")).to_be_visible()


def test_a_number_that_somebody_else_has(desk, staff, page):
    staff.expects(422)
    press(page, "New phone number")
    number = page.get_by_label("New phone number").last
    number.fill("12")
    press(page, "Save")
    expect(page.get_by_role("alert")).to_contain_text("phone")
    number.fill("98765 43211")
    press(page, "Save")
    expect(page.get_by_text("Ravi has the number 9876543211 already")).to_be_visible()
    check(page)
    assert desk.ask("GET", f"{BASE}/customers/9876543210")["name"] == "Asha"
    press(page, "Merge")
    expect(page.get_by_role("heading", name="Ravi")).to_be_visible()
    expect(page.get_by_text("₹90")).to_be_visible()


def test_a_customers_data_are_exported_and_erased(desk, page):
    with page.expect_download() as download:
        press(page, "Export their data")
    exported = json.loads(Path(download.value.path()).read_text())
    assert exported["customer"]["name"] == "Asha"
    press(page, "Erase this customer")
    expect(page.get_by_text("The orders stay for your accounts")).to_be_visible()
    press(page, "Go back")
    assert desk.ask("GET", f"{BASE}/customers/9876543210")["name"] == "Asha"
    press(page, "Erase this customer")
    press(page, "Erase")
    expect(page.get_by_text("No customers found")).to_be_visible()


def test_a_manager_sees_a_circle_removes_a_member_and_closes_it(desk, staff):
    visitor, secret = "/v1/restaurants/t", "the secret of Nani's browser"
    circle = desk.ask("POST", f"{visitor}/circles", {"name": "<i>Home</i>", "memberName": "Nani"}, secret)["id"]
    desk.ask("POST", f"{visitor}/circles/{circle}/invitations", {"phone": "9876543211"}, secret)
    place = desk.ask("POST", f"{visitor}/circles/{circle}/order", None, secret)
    for kind, data in [("add_item", {"dishName": "Samosa", "quantity": 1}), ("finalize", {})]:
        operation = {"participantId": place["participantId"], "type": kind, "data": data}
        desk.ask("POST", f"{BASE}/collaborative-orders/{place['sessionId']}/operations", operation)
    page = staff.page
    page.goto(f"{desk.url}/at/t/desk#customers")
    press(page, "Family and friends groups")
    page.get_by_role("button", name="<i>Home</i>").click()
    expect(page.locator(".circle-members li")).to_contain_text(["Guest · owner", "9876543211 · invited by a guest"])
    expect(page.locator(".past")).to_contain_text("₹45")
    check(page)
    press(page, "Remove: Ravi")
    press(page, "Remove")
    expect(page.locator(".circle-members li")).to_have_count(1)
    press(page, "Close group")
    expect(page.get_by_role("dialog").last).to_contain_text("This cannot be undone")
    press(page, "Close group")
    expect(page.locator(".warning", has_text="Closed")).to_be_visible()
    assert desk.ask("POST", f"{visitor}/circles/search", {"sessionIds": []}, secret)["circles"] == []
