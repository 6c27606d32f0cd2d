"""Payments at a restaurant's desk."""

import re

import pytest
from playwright.sync_api import expect

from bills import BASE, SETTINGS, UPI, bill_of, claim, finish
from conftest import TABLET, Server, check, press
from desks import open_view

OPERATOR = "the operator's token of the tests"
# Each has to pay ₹150.
GUESTS = {"Asha": "Dosa", "Ravi": "Dal"}
DISHES = [{"id": name, "name": name, "type": "veg", "price": price} for name, price in [("Dosa", 100), ("Dal", 200)]]

HOLD_BILLS = """{
  const send = fetch;
  const released = new Promise((resolve) => window.releaseBills = resolve);
  window.fetch = (path, options) =>
    `${path}`.includes("/bills") ? released.then(() => send(path, options)) : send(path, options);
}"""


@pytest.fixture
def desk(serve) -> Server:
    """A restaurant that takes money at the till and by UPI."""
    server = serve()
    server.ask("PUT", f"{BASE}/menu", {"dishes": DISHES})
    server.ask("PATCH", SETTINGS, {"ways": ["till", "upi"], "upi": UPI})
    return server


def test_the_till_takes_money(desk, person, staff):
    finish(desk, GUESTS)
    page, other = open_view(desk, staff, "orders"), open_view(desk, person("Meera", **TABLET), "orders")
    expect(page.locator(".card")).to_contain_text("₹300 to pay")
    press(page, "More: #1")
    check(page)
    press(page, "Card ₹150 from Asha")
    press(page, "Undo")
    press(page, "Cash ₹150 from Asha")
    expect(page.locator(".shares li", has_text="Asha")).to_contain_text("Paid · Cash")
    # Others see it at once.
    expect(other.locator(".card")).to_contain_text("₹150 to pay")
    press(page, "Card ₹150 from Ravi")
    expect(other.locator(".card .paid")).to_have_text("Paid")
    check(page)


def test_an_open_order_gets_its_bill_when_that_arrives(desk, staff):
    finish(desk, GUESTS)
    staff.page.add_init_script(HOLD_BILLS)
    page = staff.page
    page.goto(f"{desk.url}/at/t/desk")
    page.get_by_role("button", name="More: #1").click()
    sheet = page.get_by_role("dialog")
    expect(sheet).to_contain_text("Dosa")
    expect(sheet.locator(".bill-part")).to_have_count(0)
    page.evaluate("releaseBills()")
    expect(sheet.locator(".bill-part")).to_contain_text("₹300 to pay")
    expect(sheet.locator("a[href^='#payments/']")).to_have_count(1)


def test_a_kitchen_that_waits_gets_the_order_when_it_is_paid(desk, staff):
    desk.ask("PATCH", SETTINGS, {"kitchenBegins": "paid"})
    finish(desk, GUESTS)
    page = open_view(desk, staff, "orders")
    waiting = page.get_by_role("region", name="Waiting for payment")
    expect(waiting).to_contain_text("Asha")
    expect(page.locator(".card")).to_have_count(0)
    check(page)
    waiting.get_by_role("button").click()
    press(page, "Cash ₹150 from Asha")
    press(page, "Cash ₹150 from Ravi")
    expect(page.locator(".card")).to_contain_text("Paid")
    expect(waiting).to_be_hidden()


def test_staff_compare_references_with_the_bank(desk, staff):
    bill = finish(desk, GUESTS)
    page = open_view(desk, staff, "payments")
    tab = page.get_by_role("link", name="Payments")
    expect(page.get_by_role("link", name="#1 Asha")).to_be_visible()
    claim(desk, bill, "Ravi", "412345678901")
    expect(tab).to_have_text("Payments1")
    task = page.get_by_role("region", name="To do").get_by_role("listitem")
    expect(task).to_contain_text("412345678901")
    check(page)
    press(page, "Not received")
    expect(page.get_by_text("Ravi will see that the payment was not received")).to_be_visible()
    press(page, "Not received")
    expect(task).to_have_count(0)
    claim(desk, bill, "Ravi", "412345678902")
    expect(task).to_contain_text("412345678902")
    press(page, "Received")
    expect(tab).to_have_text("Payments")
    shares = bill_of(desk, bill["orderId"])["shares"]
    assert {share["participantName"]: share["owed"] for share in shares} == {"Asha": 150, "Ravi": 0}


def test_a_cancelled_order_is_paid_back_by_hand(desk, staff):
    bill = finish(desk, GUESTS)
    body = {"participantId": bill["hostId"], "method": "cash"}
    desk.ask("POST", f"{BASE}/bills/{bill['orderId']}/payments", body)
    page = open_view(desk, staff, "payments")
    page.get_by_role("link", name="#1 Asha").click()
    expect(page.get_by_text("Asha has paid")).to_be_visible()
    check(page)
    press(page, "Cancel this order")
    expect(page.get_by_text("Asha gets ₹150 back.")).to_be_visible()
    press(page, "Cancel this order")
    press(page, "Refunded")
    press(page, "Refunded")
    expect(page.get_by_text("Refund to Asha")).to_be_visible()
    page.get_by_role("link", name="All payments").click()
    press(page, "Cancelled")
    expect(page.locator(".bills")).to_contain_text("Asha")
    bill = bill_of(desk, bill["orderId"])
    assert [refund["status"] for refund in bill["refunds"]] == ["done"]
    assert sum(entry["amount"] for entry in bill["entries"]) == 0


def test_staff_pay_back_the_amount_that_they_see(desk, staff):
    bill = finish(desk, GUESTS)
    body = {"participantId": bill["hostId"], "method": "cash"}
    desk.ask("POST", f"{BASE}/bills/{bill['orderId']}/payments", body)
    [refund] = desk.ask("POST", f"{BASE}/bills/{bill['orderId']}/cancel")["refunds"]
    done = f"{BASE}/refunds/{refund['id']}/done"
    with pytest.raises(AssertionError, match="amount_changed"):
        desk.ask("POST", done, {"amount": 100})
    page = open_view(desk, staff, "payments")
    press(page, "Refunded")
    with page.expect_request(f"{desk.url}{done}") as sent:
        press(page, "Refunded")
    assert sent.value.post_data_json == {"amount": 150}
    expect(page.get_by_role("region", name="To do")).to_be_hidden()


def test_a_manager_chooses_how_guests_pay(desk, staff):
    staff.expects(422)
    page = open_view(desk, staff, "settings")
    press(page, "Payments")
    expect(page.get_by_label("Your UPI ID")).to_have_value(UPI["address"])
    check(page)
    press(page, "Move up: UPI")
    page.get_by_label("Your UPI ID").fill("spice garden")
    page.get_by_label("When everybody has paid", exact=False).first.check()
    page.get_by_label("The order is cancelled").check()
    page.get_by_label("Time to pay").fill("20")
    press(page, "Save")
    expect(page.get_by_role("alert").filter(has_text="Enter a UPI ID")).to_be_visible()
    expect(page.get_by_label("Your UPI ID")).to_be_focused()
    page.get_by_label("Your UPI ID").fill("spice@okbank")
    press(page, "Save")
    expect(page.get_by_text(re.compile("Saved: Payment methods, UPI"))).to_be_visible()
    settings = desk.ask("GET", SETTINGS)
    assert settings["ways"] == ["upi", "till"]
    assert settings["upi"]["address"] == "spice@okbank"
    assert [settings[name] for name in ["kitchenBegins", "unpaid", "minutes"]] == ["paid", "cancel", 20]


def test_keys_are_checked_and_never_shown_again(serve, staff, stripe):
    # There is no menu, and the first key is wrong.
    staff.expects(404, 409)
    desk = serve("--payment-servers", f"stripe={stripe.url}")
    page = open_view(desk, staff, "settings")
    press(page, "Payments")
    page.get_by_role("checkbox", name="Stripe").check()
    expect(page.get_by_text("/v1/payments/t/stripe")).to_be_visible()
    check(page)
    page.get_by_label("Signing secret").fill(stripe.keys["webhookSecret"])
    page.get_by_label("Secret key").fill("sk_wrong")
    press(page, "Save")
    expect(page.get_by_role("alert").filter(has_text="does not accept the keys")).to_be_visible()
    page.get_by_label("Secret key").fill(stripe.keys["secretKey"])
    press(page, "Save")
    expect(page.get_by_text(f"Your key …{stripe.keys['secretKey'][-4:]} is stored")).to_be_visible()
    expect(page.get_by_label("Secret key")).to_be_hidden()
    expect(page.get_by_text("Test mode: no real money").locator("visible=true")).to_have_count(1)
    settings = desk.ask("GET", SETTINGS)
    assert settings["ways"] == ["stripe"]
    assert stripe.keys["secretKey"] not in f"{settings}"


def test_a_cook_sees_no_payments(serve, person):
    server = serve("--auth", "token", "--token-secret", OPERATOR, "--admin-token", OPERATOR)
    server.ask("PUT", BASE, {"name": "Spice Garden"}, OPERATOR)
    server.ask("PUT", f"{BASE}/menu", {"dishes": DISHES}, OPERATOR)
    server.ask("PATCH", SETTINGS, {"ways": ["till"]}, OPERATOR)
    bill = finish(server, GUESTS, token=OPERATOR)
    ravi = person("Ravi", **TABLET).page
    ravi.goto(server.ask("POST", f"{BASE}/staff", {"name": "Ravi", "role": "kitchen"}, OPERATOR)["url"])
    expect(ravi.locator(".card")).to_contain_text("Dosa")
    expect(ravi.get_by_role("link", name="Payments")).to_have_count(0)
    # Events come in order, so he would have heard of the payment.
    body = {"participantId": bill["hostId"], "method": "cash"}
    server.ask("POST", f"{BASE}/bills/{bill['orderId']}/payments", body, OPERATOR)
    [order] = server.ask("GET", f"{BASE}/orders?status=pending", None, OPERATOR)["orders"]
    server.ask("PUT", f"{BASE}/orders/{order['id']}/status", {"status": "confirmed"}, OPERATOR)
    expect(ravi.locator(".card.confirmed")).to_be_visible()
    expect(ravi.get_by_text("to pay")).to_have_count(0)
