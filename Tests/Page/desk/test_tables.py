"""The tables at the desk: who sits where, who wants the bill, and paying it at the till."""

import re

import pytest
from playwright.sync_api import Locator, Page, expect

from conftest import TABLET, Person, check, press, until, zone_at
from inn import Inn
from parties import Party

COUNT_TONES = """
window.tones = 0;
const start = OscillatorNode.prototype.start;
OscillatorNode.prototype.start = function (at) { window.tones++; start.call(this, at); };
"""


@pytest.fixture
def inn(serve) -> Inn:
    inn = Inn(serve)
    inn.takes("till")
    inn.ask("PUT", "/tables/10")
    return inn


@pytest.fixture
def four(inn, person) -> Party:
    return Party(person("Guests").page, inn.server, inn.ask("PUT", "/tables/4")["url"])


@pytest.fixture
def till(inn, person) -> Person:
    till = person("Till", **TABLET)
    till.context.add_init_script(COUNT_TONES)
    till.open(inn.ask("POST", "/staff", {"name": "Tara", "role": "till"})["url"])
    return till


def tile(page: Page, table: str) -> Locator:
    return page.locator(".seats li", has=page.get_by_text(f"Table {table}", exact=True))


def look_at(page: Page, table: str) -> None:
    page.get_by_role("link", name="Tables", exact=True).click()
    tile(page, table).get_by_role("link").click()
    expect(page.get_by_role("heading", name=f"Table {table}")).to_be_visible()


def test_a_table_asks_for_the_bill_and_pays_in_three_ways(inn, four, till):
    page = till.page
    page.get_by_role("link", name="Tables").click()
    expect(page.locator(".seats li")).to_have_text(["Table 4Free", "Table 10Free"])
    four.order({"Asha": "Samosa", "Bela": "Dal", "Chitra": "Samosa"})
    four.order({"Bela": "Chicken Curry", "Dev": "Lassi"})
    expect(tile(page, "4")).to_contain_text("₹640")
    expect(tile(page, "4")).to_contain_text("2 rounds4 people")
    check(page)

    # New orders ring, too.
    page.get_by_role("link", name="Orders").click()
    for number in [1, 2]:
        press(page, f"Accept #{number}")
    expect(page.locator(".card.confirmed")).to_have_count(2)
    page.evaluate("window.tones = 0")
    four.ask("Asha", "POST", "/sitting/bill-request", {})
    till.wait("window.tones > 0")
    check(page)
    page.get_by_role("link", name=re.compile("Table 4 Bill, please ₹640")).click()
    expect(page.locator(".rounds h3")).to_have_text([re.compile(f"Round {n}.*#{n} Accepted") for n in [1, 2]])

    press(page, "Split the bill")
    press(page, "Equally")
    expect(page.locator(".till-split li > span")).to_have_text(["₹160"] * 4)
    press(page, "By item")
    expect(page.locator(".till-split li > span")).to_have_text(["₹40", "₹500", "₹40", "₹60"])
    page.get_by_label("Who pays for Dev").select_option(label="Chitra pays")
    expect(page.locator(".till-split li > span")).to_have_text(["₹40", "₹500", "₹100", "₹0"])
    check(page)
    press(page, "Done")
    check(page)
    press(page, "Card ₹40 from Asha")
    expect(page.get_by_role("button", name="Split the bill")).to_be_hidden()
    press(page, "Cash ₹500 from Bela")
    press(page, "UPI ₹100 from Chitra")
    expect(page.get_by_text(re.compile("^Since .* · Paid$"))).to_be_visible()
    expect(page.locator(".bill-calls")).to_be_hidden()
    [bill] = inn.ask("GET", "/bills?status=settled")["bills"]
    assert sorted(payment["way"] for payment in bill["payments"]) == ["card", "cash", "upi"]
    page.evaluate("window.print = () => {}")
    press(page, "Print invoice")
    expect(page.locator(".paper")).to_contain_text("640.00")
    page.get_by_role("link", name="All tables").click()
    expect(tile(page, "4")).to_have_text("Table 4Free")


def test_the_till_divides_by_amounts_takes_everything_and_undoes_it(inn, four, till):
    four.order({"Asha": "Samosa", "Bela": "Dal"})
    page = till.page
    look_at(page, "4")
    press(page, "Split the bill")
    press(page, "By amount")
    page.get_by_role("textbox", name="Asha").fill("100")
    expect(page.get_by_text("₹60 too much")).to_be_visible()
    press(page, "Done")
    expect(page.get_by_role("alert")).to_contain_text("don't add up")
    page.get_by_role("textbox", name="Bela").fill("140")
    press(page, "Done")
    expect(page.locator(".shares li > span")).to_have_text(["₹100", "₹140"])
    press(page, "Card ₹240 from everybody")
    expect(page.get_by_text(re.compile("^Since .* · Paid$"))).to_be_visible()
    press(page, "Undo")
    expect(page.get_by_role("button", name="Cash ₹240 from everybody")).to_be_visible()
    assert [sitting["owed"] for sitting in inn.ask("GET", "/sittings")["sittings"]] == [240]


def test_a_part_that_everybody_has_paid_is_no_further_person(inn, four, till):
    four.order({"Asha": "Samosa", "Bela": "Dal"})
    inn.ask("POST", f"/bills/{inn.order()['sittingId']}/payments", {"all": True, "method": "cash", "part": 100})
    till.page.get_by_role("link", name="Tables").click()
    expect(tile(till.page, "4")).to_contain_text("1 round2 people")
    till.page.get_by_role("link", name="Payments").click()
    expect(till.page.get_by_role("link", name="Table 4")).to_contain_text("2 people")


def test_wrong_taps_at_the_till_are_ignored_or_taken_back_later(inn, four, till):
    four.order({"Asha": "Samosa", "Bela": "Dal"})
    page = till.page
    look_at(page, "4")
    press(page, "Cash ₹40 from Asha")
    expect(page.locator(".shares")).to_contain_text("Paid · Cash")
    page.get_by_role("button", name="Cash ₹200 from Bela").dispatch_event("click", {"detail": 2})
    page.reload()
    press(page, "Undo payment ₹40 from Asha · Cash")
    check(page)
    press(page, "Undo payment")
    press(page, "Card ₹40 from Asha")
    expect(page.locator(".shares")).to_contain_text("Paid · Card")
    [bill] = inn.ask("GET", "/bills?status=open")["bills"]
    assert [(one["way"], one["status"]) for one in bill["payments"]] == [("cash", "ended"), ("card", "paid")]


def test_a_replacement_shows_an_allergy_from_a_later_round(four, till):
    four.order({"Asha": "Samosa", "Bela": "Dal"})
    four.order({"Asha": "Lassi", "Bela": "Lassi"}, notes={"Asha": "allergic to peanuts", "Bela": "allergic to milk"})
    look_at(till.page, "4")
    expect(till.page.get_by_role("button", name="Change Lassi")).to_have_count(2)
    press(till.page, "Change Samosa")
    press(till.page, "Replace")
    expect(till.page.locator("dialog[open]").last.locator(".warning")).to_have_text("⚠ allergic to peanuts")


def test_a_served_line_is_changed_after_a_payment(inn, four, till):
    four.order({"Asha": "Samosa", "Bela": "Dal"}, notes={"Asha": "allergic to peanuts"})
    four.order({"Bela": "Lassi"})
    inn.move(inn.order(1), "confirmed", "preparing", "ready", "delivered")
    page = till.page
    look_at(page, "4")
    press(page, "Cash ₹40 from Asha")
    expect(page.locator(".shares")).to_contain_text("Paid · Cash")
    press(page, "Change Samosa")
    expect(page.locator(".effects")).to_have_text("Asha gets ₹40 back.")
    press(page, "Update order")
    expect(page.locator(".tasks")).to_contain_text("₹40 back to Asha")
    page.evaluate("window.print = () => {}")
    press(page, "Print bill")
    expect(page.locator(".paper tfoot")).to_contain_text("Total₹260.00Paid₹40.00To be refunded₹40.00To pay₹260.00")
    page.get_by_role("link", name="Payment details").click()
    expect(page.get_by_role("heading", name="#1 #2 Table 4")).to_be_visible()
    expect(page.get_by_role("button", name="Cancel this order")).to_be_hidden()


def test_a_party_that_has_left_without_paying_keeps_its_bill(four, till):
    four.order({"Asha": "Dal"})
    page = till.page
    look_at(page, "4")
    expect(page.locator(".sums")).to_contain_text("₹200")
    press(page, "Clear table")
    expect(page.get_by_text("₹200 is not paid")).to_be_visible()
    page.locator("dialog").get_by_role("button", name="Clear table").click()
    expect(page.get_by_text("Table cleared")).to_be_visible()
    page.get_by_role("link", name="All tables").click()
    expect(tile(page, "4")).to_have_text("Table 4Free")
    page.reload()
    expect(page.get_by_role("heading", name="Left without paying")).to_be_visible()
    check(page)
    page.get_by_role("link", name=re.compile("Table 4 ₹200 to pay")).click()
    expect(page.get_by_role("button", name="Cash ₹200 from Asha")).to_be_visible()
    expect(page.get_by_role("button", name="Write off")).to_be_hidden()
    press(page, "Cash ₹200 from Asha")
    page.get_by_role("link", name="All tables").click()
    expect(tile(page, "4")).to_be_visible()
    expect(page.get_by_role("heading", name="Left without paying")).to_be_hidden()


def test_a_manager_writes_off_what_was_not_paid_and_counts_the_till(inn, four, staff):
    inn.ask("PATCH", "/settings", {"timeZone": zone_at(12)})
    four.order({"Asha": "Samosa", "Bela": "Dal"})
    page = staff.page
    page.goto(inn.ask("POST", "/staff", {"name": "Meera", "role": "manager"})["url"])
    look_at(page, "4")
    press(page, "Cash ₹40 from Asha")
    expect(page.locator(".shares")).to_contain_text("Paid · Cash")
    inn.ask("POST", "/tables/4/clear")
    press(page, "Write off")
    expect(page.locator("dialog")).to_contain_text("balance of ₹200")
    press(page, "Write off")
    expect(page.locator(".bill-part > p").first).to_have_text("₹200 written off")
    page.get_by_role("link", name="Reports").click()
    sums = ["Total₹240.00", "Invoices₹240.00", "Credit notes₹0.00", "Cash₹40.00", "Written off-₹200.00"]
    expect(page.locator(".takings tr")).to_contain_text(sums)
    check(page)


def test_a_code_works_once_staff_have_opened_its_table(inn, four, till):
    page = till.page
    page.get_by_role("link", name="Tables").click()
    expect(tile(page, "4")).to_have_text("Table 4Free")
    inn.ask("PATCH", "/settings", {"service": {"staffOpenTables": True}})
    with pytest.raises(AssertionError, match="table_closed"):
        four.scan("Asha")
    press(page, "Open Table 4")
    expect(tile(page, "4")).to_contain_text("Nothing ordered yet")
    four.order({"Asha": "Dal"})
    expect(tile(page, "4")).to_contain_text("₹200")
    assert until(lambda: inn.ask("GET", "/staff-actions")["actions"])[0]["action"] == "table.opened"


def test_without_payments_a_sitting_shows_its_shares(inn, four, till):
    inn.takes()
    four.order({"Asha": "Samosa", "Bela": "Dal"})
    look_at(till.page, "4")
    expect(till.page.locator(".paying li")).to_have_text(["Asha₹40", "Bela₹200"])
    expect(till.page.get_by_role("button", name=re.compile("^Cash"))).to_have_count(0)
    check(till.page)
