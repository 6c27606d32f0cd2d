"""Changing, cancelling and taking orders at a restaurant's desk."""

import re

import pytest
from playwright.sync_api import Page, expect

from bills import BASE, SETTINGS, bill_of, finish
from conftest import TABLET, Server, check, press
from desks import open_view

PRICES = {"Dal": 100, "Soup": 80, "Mutton": 420, "Chicken": 340, "Prawns": 500}
MEERA = {"phone": "9845012345", "name": "Meera", "deliveryAddress": {"street": "12 Lake Road", "pincode": "560001"}}


@pytest.fixture
def desk(serve) -> Server:
    """A restaurant that takes money at the till."""
    server = serve()
    dishes = [{"id": name, "name": name, "type": "veg", "price": price} for name, price in PRICES.items()]
    dishes[list(PRICES).index("Chicken")]["allergens"] = ["cashew", "milk"]
    server.ask("PUT", f"{BASE}/menu", {"dishes": dishes})
    server.ask("PATCH", SETTINGS, {"ways": ["till"]})
    return server


def take(desk: Server, *dishes: tuple[str, int], **more: object) -> dict:
    items = [{"dishName": name, "quantity": quantity} for name, quantity in dishes]
    return desk.ask("POST", f"{BASE}/counter-orders", {"orderType": "takeaway", "items": items, **more})


def read(desk: Server, order: dict) -> dict:
    return desk.ask("GET", f"{BASE}/orders/{order['id']}")


def newest(desk: Server) -> dict:
    return desk.ask("GET", f"{BASE}/orders?status=pending")["orders"][0]


def pay(desk: Server, bill: dict, name: str) -> None:
    [guest] = [share["participantId"] for share in bill["shares"] if share["participantName"] == name]
    desk.ask("POST", f"{BASE}/bills/{bill['orderId']}/payments", {"participantId": guest, "method": "cash"})


def pick(page: Page, dish: str) -> None:
    page.locator(".pick").get_by_role("button", name=dish).click()


def test_the_till_replaces_what_the_cook_marks_as_sold_out(desk, staff, person):
    bill = finish(desk, {"Asha": "Dal", "Ravi": "Mutton"})
    pay(desk, bill, "Ravi")
    till = open_view(desk, staff)
    expect(till.locator(".card")).to_contain_text("Mutton")
    open_view(desk, person("Cook", **TABLET), "menu").get_by_role("switch", name="Mutton").click()
    expect(till.locator(".sold-out")).to_contain_text("Sold out, but in 1 open order: Mutton")
    press(till, "Show orders")
    check(till)
    press(till, "Change #1 · Ravi")
    press(till, "Replace")
    pick(till, "Chicken")
    expect(till.locator(".effects li")).to_have_text(["Asha pays ₹40 less.", "Ravi gets ₹40 back."])
    check(till)
    press(till, "Update order")
    expect(till.locator(".sold-out")).to_be_hidden()
    expect(till.locator("dialog")).to_have_count(0)
    expect(till.locator(".card")).to_contain_text("Chicken")
    assert [refund["amount"] for refund in bill_of(desk, bill["orderId"])["refunds"]] == [40]
    assert [change["reason"] for change in newest(desk)["changes"]] == ["Sold out"]


def test_the_bar_goes_if_the_kitchen_has_enough_for_the_open_orders(desk, staff):
    take(desk, ("Mutton", 1))
    page = open_view(desk, staff, "menu")
    page.get_by_role("switch", name="Mutton").click()
    expect(page.locator(".sold-out")).to_be_visible()
    page.reload()
    press(page, "We have enough")
    expect(page.locator(".sold-out")).to_be_hidden()
    page.reload()
    take(desk, ("Dal", 1))
    desk.ask("PATCH", f"{BASE}/menu/dishes/Dal", {"available": False})
    expect(page.locator(".sold-out p")).to_have_text("Sold out, but in 1 open order: Dal")


def test_a_line_is_reduced_although_a_cook_has_ticked_another_meanwhile(desk, staff):
    order = take(desk, ("Dal", 3), ("Soup", 1), name="Meera")
    page = open_view(desk, staff)
    press(page, "More: #1")
    press(page, "Change Dal")
    press(page, "One less")
    expect(page.locator(".effects")).to_have_text("Meera pays ₹200 less.")
    press(page, "The guest asked for it")
    desk.ask("PUT", f"{BASE}/orders/{order['id']}/lines/1/done", {"isDone": True})
    staff.expects(412)
    press(page, "Update order")
    expect(page.locator(".toast")).to_contain_text("#1 · Changed")
    changed = read(desk, order)
    assert [(item["quantity"], "isDone" in item) for item in changed["items"]] == [(1, False), (1, True)]
    assert changed["changes"][0]["reason"] == "The guest asked for it"


def test_a_line_that_somebody_else_has_removed_is_not_mistaken_for_the_next(desk, staff):
    order = take(desk, ("Dal", 1), ("Soup", 1), ("Mutton", 1))
    page = open_view(desk, staff)
    press(page, "More: #1")
    press(page, "Change Dal")
    expect(page.locator(".effects")).to_contain_text("₹100 less")
    desk.ask("POST", f"{BASE}/orders/{order['id']}/lines/0/change", {"reason": "Sold out", "quantity": 0})
    staff.expects(412)
    press(page, "Update order")
    expect(page.locator(".toast")).to_contain_text("just changed #1")
    assert [item["dishName"] for item in read(desk, order)["items"]] == ["Soup", "Mutton"]


def test_a_dearer_dish_costs_more_only_if_the_guest_agrees(desk, staff):
    desk.ask("PUT", f"{BASE}/menu/charges", {"tax": {"rates": [{"name": "GST", "rate": 5}]}})
    order = take(desk, ("Mutton", 1), name="Meera")
    page = open_view(desk, staff)
    press(page, "More: #1")
    press(page, "Change Mutton")
    expect(page.locator(".effects")).to_contain_text("the order will be cancelled")
    press(page, "Replace")
    pick(page, "Prawns")
    expect(page.locator(".effects")).to_have_text("The total stays the same.")
    page.get_by_role("switch", name="The guest agrees to pay ₹84 more").check()
    expect(page.locator(".effects")).to_have_text("Meera pays ₹84 more.")
    press(page, "Update order")
    expect(page.locator(".card")).to_contain_text("Prawns")
    assert read(desk, order)["total"] == 525


def test_a_replacement_shows_its_allergens_beside_the_guests_note(desk, staff):
    take(desk, items=[{"dishName": "Mutton", "customization": "allergic to cashew"}])
    page = open_view(desk, staff)
    press(page, "More: #1")
    press(page, "Change Mutton")
    press(page, "Replace")
    both = re.compile("allergic to cashew.*Chicken.*Allergens: cashew, milk")
    expect(page.get_by_role("dialog", name="Instead of Mutton")).to_contain_text(both)
    check(page)
    pick(page, "Chicken")
    expect(page.locator(".becomes")).to_contain_text("1 × Chicken · allergic to cashewAllergens: cashew, milk")
    check(page)
    press(page, "Remove")
    expect(page.locator(".change-line")).not_to_contain_text("Allergens")


@pytest.mark.parametrize("begins", ["finalized", "paid"])
def test_an_order_is_refused_with_a_reason(desk, staff, begins):
    desk.ask("PATCH", SETTINGS, {"kitchenBegins": begins})
    bill = finish(desk, {"Asha": "Dal", "Ravi": "Mutton"})
    pay(desk, bill, "Ravi")
    page = open_view(desk, staff)
    page.get_by_role("button", name="More: #1" if begins == "finalized" else "Asha").click()
    press(page, "Cancel this order")
    expect(page.locator(".effects")).to_contain_text("Ravi gets ₹260 back.")
    press(page, "The kitchen is too busy")
    check(page)
    press(page, "Cancel this order")
    expect(page.locator(".toast")).to_contain_text("Cancelled")
    outcome = desk.ask("GET", f"/v1/rooms/{bill['sessionId']}/orders")
    assert (outcome["status"], outcome["reason"]) == ("cancelled", "The kitchen is too busy")


def test_a_common_reason_is_stored_in_english_and_read_in_hindi(desk, person):
    order = take(desk, ("Dal", 1), ("Soup", 1))
    page = open_view(desk, person("Meera", **TABLET, locale="hi-IN"))
    page.locator(".card footer .round").click()
    press(page, "बदलें Soup")
    press(page, "हमारी ग़लती")
    page.locator(".change-line > .main").click()
    expect(page.locator(".card .news")).to_contain_text("हमारी ग़लती")
    assert read(desk, order)["changes"][0]["reason"] == "Our mistake"


def test_a_caller_gets_her_last_order_again_without_the_soup(desk, staff):
    desk.ask("POST", f"{BASE}/customers", MEERA)
    take(desk, ("Dal", 2), ("Soup", 1), ("Mutton", 1), orderType="delivery", phone=MEERA["phone"])
    desk.ask("PATCH", f"{BASE}/menu/dishes/Mutton", {"available": False})
    page = open_view(desk, staff)
    press(page, "New order")
    form = page.locator("form.counter")
    form.get_by_label("Phone").fill("12345")
    form.get_by_role("button", name="Meera").click()
    form.get_by_role("button", name="Repeat last order").click()
    expect(form.locator(".warning").first).to_contain_text("Mutton")
    press(page, "One less: Soup")
    expect(form.get_by_label("Street")).to_have_value("12 Lake Road")
    check(page)
    press(page, "Place order")
    expect(page.get_by_role("dialog", name="Order #2 is placed")).to_contain_text("Arrives at about")
    check(page)
    press(page, "Cash ₹200 from Meera")
    expect(page.locator("dialog .shares")).to_contain_text("Paid")
    order = newest(desk)
    assert [(item["dishName"], item["quantity"]) for item in order["items"]] == [("Dal", 2)]
    assert (order["customerId"], order["contact"]["deliveryAddress"]) == ("t_9845012345", MEERA["deliveryAddress"])


def test_a_new_caller_is_added_and_orders_for_later(desk, staff):
    desk.ask("PATCH", f"{BASE}/settings", {"service": {"deliveryAreas": [{"pincodes": ["560001"], "fee": 40}]}})
    page = open_view(desk, staff)
    press(page, "New order")
    form = page.locator("form.counter")
    press(page, "Place order")
    expect(form.get_by_role("alert")).to_have_text("Add at least one item.")
    form.get_by_label("Phone").fill("98450 12345")
    expect(form).to_contain_text("New customer")
    press(page, "Add items")
    for dish in ["Dal", "Dal", "Soup"]:
        pick(page, dish)
    press(page, "Done")
    form.get_by_role("button", name=re.compile("^Dal")).click()
    page.locator("form.choice textarea").fill("no peanuts")
    page.locator("form.choice button.main").click()
    press(page, "Delivery")
    form.get_by_label("Street").fill("3 Hill Road")
    for code, terms in [("560099", "outside your delivery areas"), ("560 001", "Delivery fee ₹40")]:
        form.get_by_label("Postal code").fill(code)
        expect(form).to_contain_text(terms)
    [time] = form.get_by_label("Time").select_option(index=120)
    day = form.get_by_label("Time").locator(":checked").text_content()
    page.keyboard.press("Escape")
    press(page, "Reopen")
    staff.expects(422)
    press(page, "Place order")
    expect(form.get_by_label("Name")).to_be_focused()
    form.get_by_label("Name").fill("Meera")
    press(page, "Place order")
    expect(page.get_by_role("dialog", name="Order #1 is placed")).to_contain_text(f"₹320Arrives at about {day}")
    order = newest(desk)
    assert (order["wantedAt"], order["items"][0]["customization"]) == (int(time), "no peanuts")
    assert desk.ask("GET", f"{BASE}/customers/9845012345")["deliveryAddress"]["street"] == "3 Hill Road"


@pytest.mark.parametrize("saves", [False, True])
def test_another_address_is_stored_only_if_staff_say_so(desk, staff, saves):
    desk.ask("POST", f"{BASE}/customers", MEERA)
    page = open_view(desk, staff, "customers")
    page.get_by_role("searchbox").fill("Meera")
    page.get_by_role("button", name="Meera").click()
    press(page, "New order")
    press(page, "Add items")
    pick(page, "Dal")
    press(page, "Done")
    press(page, "Delivery")
    page.get_by_label("Street").fill("Her office")
    page.get_by_label("Save as this customer").set_checked(saves)
    press(page, "Place order")
    expect(page.get_by_role("dialog", name="Order #1 is placed")).to_be_visible()
    assert newest(desk)["contact"]["deliveryAddress"]["street"] == "Her office"
    stored = desk.ask("GET", f"{BASE}/customers/9845012345")["deliveryAddress"]["street"]
    assert stored == ("Her office" if saves else "12 Lake Road")


def test_an_order_whose_answer_was_lost_is_placed_once_at_its_table(desk, staff):
    desk.ask("PUT", f"{BASE}/tables/4")
    page = open_view(desk, staff)
    press(page, "New order")
    press(page, "Add items")
    pick(page, "Dal")
    press(page, "Done")
    press(page, "Dine-in")
    page.locator("form.counter").get_by_label("Table").select_option("4")
    page.route("**/counter-orders", lambda route: (route.fetch(), route.abort()), times=1)
    press(page, "Place order")
    expect(page.locator("form.counter").get_by_role("alert")).not_to_be_empty()
    press(page, "Place order")
    expect(page.get_by_role("dialog", name="Order #1 is placed")).to_contain_text("on the table’s bill")
    assert [sitting["total"] for sitting in desk.ask("GET", f"{BASE}/sittings")["sittings"]] == [100]
