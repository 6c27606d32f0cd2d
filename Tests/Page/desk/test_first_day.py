"""What an owner does on a new server, and what she sees if it goes wrong."""

import pytest
from playwright.sync_api import expect

from conftest import check, press

OPERATOR = "the operator's token of the tests"
QR = "upi://pay?pa=q123@ybl&pn=Spice%20Garden&mc=5812&mode=02"


@pytest.mark.parametrize("has_tokens", [False, True])
def test_the_first_save_of_each_form_works(serve, person, has_tokens):
    meera = person("Meera")
    # There is no session and no menu yet.
    meera.expects(401, 404)
    page = meera.page
    if has_tokens:
        server, base = serve("--auth", "token", "--token-secret", OPERATOR, "--admin-token", OPERATOR), "/v1/tenants/t"
        server.ask("PUT", base, {"name": "Spice"}, OPERATOR)
        code = server.ask("POST", f"{base}/staff", {"name": "Meera", "role": "manager"}, OPERATOR)["code"]
        # Without a menu, this is the sample's desk.
        page.goto(f"{server.url}/desk")
        page.get_by_label("Code").fill(code)
        press(page, "Continue")
    else:
        server, base = serve(), "/v1/tenants/~sample"
        page.goto(f"{server.url}/desk")
    token = OPERATOR if has_tokens else ""
    page.get_by_role("link", name="Settings").click()
    page.get_by_label("Name", exact=True).fill("Spice Garden")
    press(page, "Save")
    expect(page.get_by_text("Saved: Name")).to_be_visible()
    assert server.ask("GET", f"{base}/settings", None, token)["name"] == "Spice Garden"
    press(page, "Payments")
    page.get_by_role("checkbox", name="From their UPI app").check()
    page.get_by_label("Your UPI ID").fill(QR)
    press(page, "Save")
    expect(page.get_by_label("Your UPI ID")).to_have_value("q123@ybl")
    expect(page.get_by_text("guests open their UPI app with one tap")).to_be_visible()
    expect(page.get_by_text("Not saved yet")).to_be_hidden()
    assert server.ask("GET", f"{base}/payment-settings", None, token)["upi"]["merchantCode"] == "5812"


def test_the_first_menu_replaces_the_sample_from_which_somebody_has_ordered(server, person):
    meera = person("Meera")
    meera.begin(server)
    dish = {"id": "thali", "name": "Meera's Thali", "type": "veg", "price": 100}
    server.ask("PUT", "/v1/tenants/~sample/menu", {"dishes": [dish]})
    meera.add("Meera's Thali")
    room = f"/parties/main/{meera.page.url.rsplit('/', 1)[1]}"
    expect(meera.cart).to_contain_text("Meera's Thali")
    expect(meera.cart.locator(".pending")).to_have_count(0)
    assert [item["price"] for item in server.ask("GET", room)["data"]["items"]] == [100]


@pytest.mark.parametrize(("address", "way"), [("q123@ybl", "Copy UPI ID"), (QR, "Open your UPI app")])
def test_a_guest_gets_the_way_that_works_for_the_upi_address(server, person, address, way):
    base = "/v1/tenants/~sample"
    server.ask("PATCH", f"{base}/payment-settings", {"ways": ["upi"], "upi": {"address": address, "name": "Spice"}})
    asha = person("Asha", permissions=["clipboard-read", "clipboard-write"])
    page = asha.page
    asha.begin(server, "Samosa")
    press(page, "Checkout")
    press(page, "Place order")
    page.get_by_role("button", name="Pay ₹").click()
    expect(page.locator(".upi .main")).to_have_text(way)
    link = page.get_by_role("link", name="Open your UPI app").get_attribute("href")
    assert ("&mc=5812" in link) == (address == QR)
    press(page, "Copy UPI ID")
    expect(page.get_by_role("button", name="Copied")).to_be_visible()
    assert page.evaluate("navigator.clipboard.readText()") == "q123@ybl"


def test_a_tables_code_outlives_a_limit(server, person):
    asha = person("Asha")
    asha.expects(429)
    page = asha.page
    page.route("**/v1/guests*", lambda route: route.fulfill(status=429, json={"code": "rate_limited"}), times=1)
    page.goto(server.ask("PUT", "/v1/tenants/~sample/tables/7")["url"])
    expect(page.get_by_role("alert").filter(has_text="Wait a moment")).to_be_in_viewport()
    page.reload()
    page.wait_for_url("**/order/*")


def test_why_a_form_was_not_saved_is_on_the_screen(server, person):
    meera = person("Meera")
    # The sample has no stored menu.
    meera.expects(404, 422, 502, 503)
    page = meera.page
    meera.open(f"{server.url}/desk#settings")
    page.get_by_label("Phone").fill("080 1")
    for answer, text in [
        ({"status": 502, "body": "<h1>Bad Gateway</h1>"}, "may not have gone through"),
        ({"status": 503, "json": {"code": "store_unavailable", "detail": "SQLITE_IOERR"}}, "unavailable right now"),
        ({"status": 422, "json": {"code": "invalid_field", "detail": "timeZone must be a name"}}, "Choose a time zone"),
        ({"status": 422, "json": {"code": "invalid_field", "detail": "taxNumber is too long"}}, "Tax number is too"),
    ]:
        page.route("**/settings", lambda route, _, answer=answer: route.fulfill(**answer))
        press(page, "Save")
        expect(page.get_by_role("alert").filter(has_text=text)).to_be_in_viewport(ratio=1)


def test_a_lost_stream_does_not_cover_the_button_that_saves(server, person):
    meera = person("Meera")
    meera.expects(404)
    meera.page.route("**/events", lambda route: route.abort())
    meera.page.route("**/orders?*", lambda route: route.abort())
    meera.open(f"{server.url}/desk#settings")
    meera.page.get_by_label("Phone").fill("080 4123 4567")
    expect(meera.page.get_by_text("No connection since")).to_be_visible()
    press(meera.page, "Save")
    expect(meera.page.locator(".toast")).to_contain_text("Phone")


def test_a_wrong_address_leads_back_to_the_menu(server, person):
    asha = person("Asha")
    asha.expects(404)
    asha.page.goto(f"{server.url}/menu.pdf")
    expect(asha.page.get_by_role("heading")).to_have_text("There is no page at this address")
    check(asha.page)
    asha.page.get_by_role("link", name="To the menu").click()
    expect(asha.page.get_by_role("button", name="Invite")).to_be_visible()
