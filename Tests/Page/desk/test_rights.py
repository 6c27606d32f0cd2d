"""Taking back what has got out, and who may cancel an order, at the desk."""

import re

import pytest
from playwright.sync_api import Page, expect

from bills import BASE, SETTINGS, bill_of
from conftest import TABLET, Person, Server, check, idle, press
from desks import line

OPERATOR = "the operator's token of the tests"
ASHA, RAVI = "9876543210", "9876543211"


@pytest.fixture
def desk(serve) -> Server:
    server = serve("--auth", "token", "--token-secret", OPERATOR, "--admin-token", OPERATOR)
    server.ask("PUT", BASE, {"name": "Spice Garden"}, OPERATOR)
    post(server, "/customers", {"phone": ASHA, "name": "Asha"})
    return server


def post(desk: Server, path: str, body: dict | None = None) -> dict:
    return desk.ask("POST", BASE + path, body, OPERATOR)


def sign_in(desk: Server, member: Person, role: str) -> Page:
    member.open(post(desk, "/staff", {"name": member.name, "role": role})["url"])
    return member.page


def test_a_manager_replaces_a_code_and_ends_links(desk, staff):
    code = desk.ask("PUT", f"{BASE}/tables/12", None, OPERATOR)["url"].split("#")[1]
    link = post(desk, f"/customers/{ASHA}/links")["url"].split("#")[1]
    page = sign_in(desk, staff, "manager")
    page.get_by_role("link", name="Tables").click()
    press(page, "Table codes")
    press(page, "Replace code Table 12")
    expect(page.get_by_text("The printed code stops working")).to_be_visible()
    press(page, "Replace code")
    picture = page.get_by_role("img", name="Code of table 12")
    new = picture.get_attribute("src")
    with pytest.raises(AssertionError, match="invitation_ended"):
        desk.ask("POST", "/v1/guests", {"guest": "a secret of a stranger", "code": code})
    press(page, "Close")
    check(page)
    press(page, "Show code Table 12")
    expect(picture).to_have_attribute("src", new)
    press(page, "Close")
    press(page, "Close")

    page.get_by_role("link", name="Customers").click()
    page.get_by_role("searchbox").fill("ash")
    page.get_by_role("button", name="Asha").click()
    press(page, "Revoke their links")
    expect(page.get_by_text("All links that were sent")).to_be_visible()
    assert desk.ask("GET", "/v1/me", None, link)["name"] == "Asha"
    press(page, "Revoke their links")
    expect(page.get_by_text("Their links no longer work")).to_be_visible()
    with pytest.raises(AssertionError, match="unauthorized"):
        desk.ask("GET", "/v1/me", None, link)


def test_the_till_cancels_one_persons_order_and_is_told_their_refund(desk, staff, person):
    desk.ask("PATCH", SETTINGS, {"ways": ["till"]}, OPERATOR)
    circle = post(desk, "/circles", {"name": "Home", "type": "family", "owner": ASHA})["id"]
    post(desk, f"/circles/{circle}/members", {"phone": RAVI, "by": ASHA, "name": "Ravi"})
    group = post(desk, f"/circles/{circle}/collaborative-orders", {"phone": ASHA})["id"]
    path = f"/collaborative-orders/{group}"
    for phone, price in [(ASHA, 100), (RAVI, 200)]:
        post(desk, f"{path}/participants", {"phone": phone})
        post(desk, f"{path}/items", {"phone": phone, "dishName": "Dal", "dishType": "veg", "price": price})
    post(desk, f"{path}/operations", {"phone": ASHA, "type": "update_split", "data": {"splitType": "itemized"}})
    post(desk, f"{path}/finalize", {"phone": ASHA, "orders": "individual"})
    for share in bill_of(desk, group, OPERATOR)["shares"]:
        post(desk, f"/bills/{group}/payments", {"participantId": share["participantId"], "method": "cash"})

    post(desk, "/orders", {"phone": ASHA, "orderType": "takeaway", "items": [line("Dal")]})
    page = sign_in(desk, person("Kabir", **TABLET), "kitchen")
    changes = page.get_by_role("button", name=re.compile("Change Dal|Cancel this order"))
    press(page, "More: #3")
    expect(idle(page).locator(changes)).to_have_count(2)
    press(page, "Close")
    press(page, "More: #2")
    expect(page.get_by_text("Only the till or a manager can change or cancel it")).to_be_visible()
    expect(changes).to_have_count(0)

    page = sign_in(desk, staff, "till")
    press(page, "More: #2")
    press(page, "Cancel this order")
    expect(page.get_by_text("Ravi gets ₹200 back.")).to_be_visible()
    press(page, "Cancel this order")
    expect(page.get_by_role("button", name="Undo")).to_be_visible()
    assert [refund["amount"] for refund in bill_of(desk, group, OPERATOR)["refunds"]] == [200]
