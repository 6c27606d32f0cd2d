"""What guests read after their order is placed: how far it is, and what the restaurant has changed."""

import re
import time
from urllib.parse import parse_qs, urlparse

import pytest
from playwright.sync_api import expect

from bills import UPI
from conftest import Person, check, idle, meet, press
from inn import Inn, entry, payment, place, receipt

TIME = r"\d+:\d\d\s?[ap]m"
GROUP_WORDS = re.compile(r"group|host|share|split|every(one|body)|others|invite|people", re.IGNORECASE)
ADDRESS = {"street": "12 Mall Road", "apartment": "Flat 3", "city": "Shimla", "pincode": "171001"}


@pytest.fixture
def inn(serve) -> Inn:
    inn = Inn(serve)
    inn.ask("PATCH", "/settings", {"address": "1 The Ridge", "timeZone": "UTC"})
    return inn


def want(inn: Inn, host: Person, kind: str, **more: object) -> None:
    """The restaurant begins to offer this type of order, and the host chooses it."""
    inn.ask("PATCH", "/settings", {"service": {"orderTypes": [kind]}})
    own = entry(host)
    [token] = parse_qs(urlparse(own["roomUrl"]).query)["token"]
    contact = {"name": host.name, "phone": "9876543210"} | ({"deliveryAddress": ADDRESS} if kind == "delivery" else {})
    wanted = {"orderType": kind, "contact": contact, **more}
    inn.server.ask("PUT", f"/v1/rooms/{own['sessionId']}/fulfilment", wanted, token)
    host.page.reload()


def test_one_who_takes_away_gets_a_number_a_time_and_no_word_about_groups(inn, person):
    inn.takes("till")
    kabir = person("Kabir")
    kabir.follow(inn.server.url, "Dal")
    want(inn, kabir, "takeaway")
    shown = place(kabir)
    expect(shown.locator("> header")).to_have_text("Order #1Takeaway")
    expect(shown.locator(".estimate")).to_have_text(re.compile(f"^Ready for pickup by .*{TIME}"))
    expect(shown.locator(".steps li")).to_have_text(
        [re.compile(f"^Placed.*{TIME}"), "Accepted", "Preparing", "Ready for pickup", "Picked up"]
    )
    assert shown.bounding_box()["y"] < kabir.page.locator("address").bounding_box()["y"]
    expect(payment(kabir)).to_contain_text("Your bill₹200")
    expect(kabir.page.locator("body")).not_to_contain_text(GROUP_WORDS, use_inner_text=True)
    check(kabir.page)
    press(kabir.page, "Pay ₹200")
    expect(payment(kabir).locator("[role=status]")).to_have_text("Pay at the counter.")

    order = inn.order()
    inn.move(order, "confirmed", "preparing", "ready")
    expect(shown.locator(".status")).to_have_text("Your order is ready for pickup")
    expect(shown.locator("[aria-current=step]")).to_have_text(re.compile(f"^Ready for pickup.*{TIME}"))
    expect(shown.locator(".estimate")).to_be_hidden()
    expect(shown.get_by_role("button", name="View invoice")).to_be_hidden()
    inn.take_from(kabir, order)
    inn.move(order, "delivered")
    expect(shown.locator(".steps .reached")).to_have_count(5)
    expect(kabir.page.locator("body")).not_to_contain_text(GROUP_WORDS, use_inner_text=True)
    press(kabir.page, "View invoice")
    expect(kabir.page.locator("dialog")).to_contain_text("Dal")


def test_a_later_delivery_says_for_when_and_shows_the_address_only_to_who_entered_it(inn, person):
    inn.takes("till", kitchenBegins="vouched")
    asha, ravi = person("Asha"), person("Ravi")
    meet(inn.server, asha, ravi, ("Samosa", "Dal"))
    later = (int(time.time()) // 900 + 12) * 900_000
    want(inn, asha, "delivery", wantedAt=later)
    place(asha)
    address = "Flat 3, 12 Mall Road, Shimla, 171001"
    expect(receipt(asha).locator("> header")).to_contain_text(f"Almost doneDelivery{address}Scheduled for")
    expect(receipt(asha).locator(".steps")).to_be_hidden()
    press(asha.page, "Start cooking now")
    press(asha.page, "I guarantee it")
    expect(receipt(asha).locator("> header")).to_contain_text(f"Order #1Delivery{address}Scheduled for")
    expect(receipt(ravi).locator("> header")).to_contain_text("Order #1DeliveryScheduled for")
    assert "Mall Road" not in ravi.page.content()
    expect(receipt(ravi).locator(".estimate")).to_be_hidden()
    inn.ask("PUT", f"/orders/{inn.order()['id']}/estimate", {"expectedAt": later + 600_000})
    expect(receipt(ravi).locator(".estimate")).to_contain_text("Arriving by")
    expect(receipt(ravi).locator(".steps li").last).to_have_text("Delivered")
    press(ravi.page, "Pay ₹200")
    expect(payment(ravi)).to_contain_text("Pay when your order arrives.")


def test_a_payment_that_is_being_checked_is_not_demanded_again(inn, person, staff):
    inn.takes("till", "upi", upi=UPI)
    asha, ravi = person("Asha"), person("Ravi")
    meet(inn.server, asha, ravi, ("Samosa", "Dal"))
    want(inn, asha, "delivery")
    place(asha)
    press(ravi.page, "Pay ₹200")
    press(ravi.page, "UPI With any UPI app")
    ravi.page.get_by_label("Paid? Enter the UPI reference number").fill("412345678901")
    press(ravi.page, "I have paid")
    expect(payment(ravi)).to_contain_text("The restaurant is checking your payment.")

    expect(receipt(asha).locator(".owed")).to_contain_text("₹200 is being checked")
    expect(receipt(asha).get_by_role("button", name=re.compile("reminder|Pay the rest|pay for"))).to_have_count(0)
    ravi.open(inn.server.url)
    expect(ravi.page.locator(".now")).to_contain_text("₹200 is being checked")
    expect(ravi.page.locator(".now a")).to_have_text("Track order")

    staff.open(inn.ask("POST", "/staff", {"name": "Kabir", "role": "kitchen"})["url"])
    staff.page.evaluate("window.print = () => {}")
    press(staff.page, "More: #1")
    press(staff.page, "Kitchen ticket")
    expect(staff.page.locator(".paper")).to_contain_text("Collect ₹40₹200 by UPI is being checked: ask the till")


def test_a_group_that_can_only_pay_at_the_door_has_no_deadline(inn, person):
    inn.takes("till")
    asha, ravi = person("Asha"), person("Ravi")
    meet(inn.server, asha, ravi, ("Samosa", "Dal"))
    want(inn, asha, "delivery")
    place(asha)
    expect(payment(ravi)).to_contain_text("Pay when your order arrives.")
    assert [bill["hasDeadline"] for bill in inn.ask("GET", "/bills?status=open")["bills"]] == [False]


def test_a_changed_line_has_its_reason_and_who_has_paid_for_it_gets_the_difference(inn, person):
    inn.takes("till")
    asha, ravi = person("Asha"), person("Ravi")
    meet(inn.server, asha, ravi, ("Samosa", "Mutton Curry"))
    place(asha)
    order = inn.order()
    inn.take_from(ravi, order)
    inn.change(order, "Mutton Curry", dishName="Chicken Curry", reason="Out of mutton")
    for one in [asha, ravi]:
        expect(receipt(one).locator(".changes li")).to_have_text(
            "1 × Mutton Curry was replaced with 1 × Chicken CurryRavi · Reason: Out of mutton"
        )
        expect(receipt(one).locator(".bill")).to_have_text("Total₹340")
        expect(receipt(one).locator(".owed")).not_to_contain_text("Mutton")
    expect(payment(ravi)).to_contain_text("Your share₹300")
    expect(payment(ravi)).to_contain_text("The restaurant will refund you ₹100.")
    expect(receipt(asha).locator(".owed > li", has_text="Ravi")).to_contain_text("paid · ₹100 to be refunded")
    check(ravi.page)
    inn.change(order, "Samosa", quantity=0, reason="Burnt")
    expect(receipt(asha).locator(".changes li").last).to_contain_text("Samosa was removed")
    expect(payment(asha)).to_contain_text("You have nothing to pay.")


def test_a_refused_group_hears_why_and_each_gets_their_dishes_into_one_new_cart(inn, person):
    inn.takes("till")
    asha, ravi = person("Asha"), person("Ravi")
    meet(inn.server, asha, ravi, ("Samosa", "Dal"))
    place(asha)
    order = inn.order()
    expect(receipt(asha).get_by_role("button", name="Restore cart")).to_be_hidden()
    inn.take_from(ravi, order)
    inn.move(order, "cancelled", reason="The kitchen is full")
    for one in [asha, ravi]:
        expect(receipt(one).locator(".progress")).to_contain_text("Reason: The kitchen is full")
        expect(receipt(one).locator(".total")).to_have_text("Total₹0")
    expect(payment(ravi)).to_contain_text("The restaurant will refund you ₹200.")
    check(asha.page)
    for one in [asha, ravi]:
        press(one.page, "Restore cart")
        expect(receipt(one)).to_have_count(0)
    expect(ravi.cart.locator(".plate")).to_have_text([re.compile("You.*Dal"), re.compile("Asha.*Samosa")])
    place(asha)
    expect(payment(ravi)).to_contain_text("Your share₹200")


def test_a_host_restores_the_dishes_of_all_and_hears_what_is_gone(inn, person):
    asha, ravi = person("Asha"), person("Ravi")
    meet(inn.server, asha, ravi, ("Mutton Curry", "Dal"))
    place(asha)
    inn.move(inn.order(), "cancelled")
    inn.ask("PATCH", "/menu/dishes/Mutton%20Curry", {"available": False})
    press(asha.page, "Restore everyone's items")
    expect(asha.page.get_by_text("Not available right now: Mutton Curry")).to_be_visible()
    expect(asha.cart.locator(".item")).to_have_text([re.compile("Dal")])


def test_a_dish_is_restored_once_and_with_its_eaters_allergy(inn, person):
    asha, ravi = person("Asha"), person("Ravi")
    meet(inn.server, asha, ravi, ("Samosa", "Dal"))
    ravi.page.locator(".bar .open").click()
    press(ravi.page, "Any allergies, or a diet?")
    ravi.page.get_by_label("What must the kitchen know?").fill("No peanuts")
    press(ravi.page, "Save")
    expect(idle(ravi.page).locator("order-cart")).to_contain_text("No peanuts")
    place(asha)
    inn.move(inn.order(), "cancelled")
    ended = asha.page.url
    for one, label in [(asha, "Restore everyone's items"), (ravi, "Restore cart"), (asha, "Restore cart")]:
        one.open(ended)
        press(one.page, label)
        expect(receipt(one)).to_have_count(0)
        one.wait_for_dish("Dal")
    place(asha)
    items = inn.order(2)["items"]
    assert [(item["dishName"], item["quantity"]) for item in items] == [("Samosa", 1), ("Dal", 1)]
    assert items[1]["customization"] == "⚠ No peanuts"
    assert "peanuts" not in asha.page.evaluate("localStorage['stonepot:dietary:t'] ?? ''")
    assert "peanuts" in ravi.page.evaluate("localStorage['stonepot:dietary:t']")


def test_one_who_ordered_alone_restores_the_cart_unless_the_cancellation_is_taken_back(inn, person):
    kabir = person("Kabir")
    kabir.follow(inn.server.url, "Dal")
    shown = place(kabir)
    order = inn.order()
    inn.move(order, "cancelled", reason="Closing early")
    expect(shown).to_contain_text("Reason: Closing early")
    expect(shown).not_to_contain_text(GROUP_WORDS, use_inner_text=True)
    inn.move(order, "pending", takeBack=True)
    expect(shown.locator(".total")).to_have_text("Total₹200")
    expect(shown.get_by_role("button", name="Restore cart")).to_be_hidden()
    inn.move(order, "cancelled")
    press(kabir.page, "Restore cart")
    expect(shown).to_have_count(0)
    expect(kabir.cart).to_contain_text("Dal")
    expect(place(kabir).locator("h2")).to_have_text("Order #2")
