"""A party at a table: several rounds, and one bill."""

import re

import pytest
from playwright.sync_api import expect

from conftest import Person, check, press
from inn import Inn, payment, place, receipt, sitting


@pytest.fixture
def inn(serve) -> Inn:
    inn = Inn(serve)
    inn.takes("till")
    return inn


@pytest.fixture
def code(inn) -> str:
    return inn.ask("PUT", "/tables/4")["url"]


@pytest.fixture
def party(code, person) -> tuple[Person, Person]:
    """Two friends who have sent their starters."""
    asha, ravi = person("Asha"), person("Ravi")
    asha.follow(code, "Samosa")
    expect(asha.cart).to_contain_text("Samosa")
    ravi.follow(code, "Dal")
    expect(asha.cart).to_contain_text("Dal")
    place(asha)
    for one in [asha, ravi]:
        expect(total(one)).to_have_text("₹240")
    return asha, ravi


def total(one: Person):
    return sitting(one).locator("> header output")


def order_more(one: Person, dish: str, button: str = "Order more") -> None:
    press(one.page, button)
    expect(receipt(one)).to_have_count(0)
    one.add(dish)
    one.wait_for_dish(dish)


def test_three_rounds_have_one_total_and_nobody_is_asked_to_pay_in_between(code, party, person):
    asha, ravi = party
    expect(receipt(asha).locator("> header")).to_have_text("Order #1Table 4 · Round 1")
    check(asha.page)
    ravi.page.goto(code.split("#")[0])
    ravi.page.get_by_role("link", name="Back to table 4").click()
    order_more(ravi, "Mutton Curry")
    expect(sitting(asha)).to_contain_text("Ravi has started round 2")
    check(asha.page)
    order_more(asha, "Chicken Curry", "Join")
    expect(ravi.cart).to_contain_text("Chicken Curry")
    expect(total(ravi)).to_have_text("₹240")
    expect(sitting(ravi).get_by_role("button")).to_have_count(0)
    expect(place(ravi).locator("> header")).to_have_text("Order #2Table 4 · Round 2")

    mia = person("Mia")
    mia.page.goto(code)
    expect(total(mia)).to_have_text("₹940")
    assert sitting(mia).bounding_box()["y"] < mia.page.locator("order-menu").bounding_box()["y"]
    expect(sitting(mia).get_by_role("button")).to_have_text(["Bill, please"])
    sitting(mia).get_by_text("2 rounds · 4 items").click()
    expect(sitting(mia).get_by_text("Mutton Curry")).to_be_visible()
    check(mia.page)
    mia.add("Lassi")
    mia.introduce()
    place(mia)
    for one in [asha, ravi, mia]:
        expect(total(one)).to_have_text("₹1,000")
        expect(sitting(one).locator(".rounds > li")).to_have_count(3)
        expect(payment(one)).to_have_count(0)
        expect(one.page.locator("main")).not_to_contain_text("not paid yet")
    # Notifications and providers' pages lead to rounds in which somebody has not taken part.
    sitting(mia).get_by_role("link", name="Round 1").click()
    expect(receipt(mia).locator("> header")).to_have_text("Order #1Table 4 · Round 1")
    expect(total(mia)).to_have_text("₹1,000")


def test_the_bill_is_split_over_all_rounds_and_paying_frees_the_table(inn, code, party, person):
    asha, ravi = party
    mia = person("Mia")
    mia.follow(code, "Lassi")
    place(mia)
    # A round that reaches the records later would take the request back.
    expect(total(ravi)).to_have_text("₹300")
    press(ravi.page, "Bill, please")
    expect(sitting(ravi)).to_contain_text("The staff know you'd like the bill.")
    assert [one["status"] for one in inn.ask("GET", "/sittings")["sittings"]] == ["bill_requested"]
    expect(payment(ravi)).to_contain_text("Your share₹200Pay whenever you're ready.")
    check(ravi.page)

    press(ravi.page, "Split the bill")
    shares = ravi.page.locator(".payers output")
    ravi.page.get_by_text("Equally").click()
    expect(shares).to_have_text(["₹100", "₹100", "₹100"])
    ravi.page.get_by_text("By item").click()
    press(ravi.page, "I'll pay for Mia")
    expect(shares).to_have_text(["₹40", "₹260", "₹0"])
    check(ravi.page)
    expect(payment(mia)).to_contain_text("Ravi pays for you.")

    order = inn.order()
    press(asha.page, "Pay ₹40")
    expect(payment(asha)).to_contain_text("Pay at the counter.")
    inn.take_from(asha, order, "card")
    # His sheet is still open.
    ravi.expects(409)
    ravi.page.get_by_text("Equally").click()
    expect(ravi.page.get_by_role("alert").filter(has_text="Someone has already paid")).to_be_visible()
    press(ravi.page, "Close")
    expect(sitting(ravi).get_by_role("button", name="Split the bill")).to_be_hidden()
    inn.take_from(ravi, order, "upi")
    for one in [asha, ravi, mia]:
        expect(sitting(one)).to_contain_text("All paid. Thank you for coming!")
        expect(sitting(one).locator("> .ways").first.get_by_role("button")).to_have_text(["View invoice"])
    expect(sitting(asha).get_by_role("button", name="Save these people as a group")).to_be_visible()
    press(mia.page, "View invoice")
    expect(mia.page.locator("dialog")).to_contain_text("₹300")

    # They have paid before the food came.
    inn.move(order, "confirmed")
    expect(receipt(asha).locator(".status")).to_have_text("Order accepted")

    noor = person("Noor")
    with noor.page.expect_response(re.compile("/sitting")):
        noor.follow(code, "Dal")
    expect(noor.cart).to_contain_text("Dal")
    expect(sitting(noor)).to_be_hidden()
    place(noor)
    expect(total(noor)).to_have_text("₹200")
    expect(sitting(noor)).not_to_contain_text(re.compile("Asha|share|split", re.IGNORECASE), use_inner_text=True)


def test_a_change_shows_at_the_table_and_a_cancelled_round_is_restored(inn, party):
    asha, ravi = party
    order = inn.order()
    inn.change(order, "Dal", dishName="Lassi", reason="No dal left")
    expect(sitting(asha).locator(".changes")).to_contain_text("Reason: No dal left")
    expect(total(asha)).to_have_text("₹100")
    expect(sitting(asha).locator(".owed > li", has_text="Ravi")).to_contain_text("₹60")
    inn.move(order, "cancelled", reason="Power cut")
    for one in [asha, ravi]:
        expect(receipt(one)).to_contain_text("Reason: Power cut")
        expect(total(one)).to_have_text("₹0")
        press(one.page, "Restore cart")
        expect(receipt(one)).to_have_count(0)
    expect(ravi.cart.locator(".plate")).to_have_text([re.compile("You.*Lassi"), re.compile("Asha.*Samosa")])


def test_a_table_whose_only_round_was_cancelled_offers_no_invoice(inn, party):
    asha, _ = party
    inn.move(inn.order(), "cancelled")
    inn.ask("POST", "/tables/4/clear")
    expect(sitting(asha)).to_contain_text("This bill is closed.")
    expect(sitting(asha).get_by_role("button", name="View invoice")).to_be_hidden()


def test_a_table_that_was_discounted_to_nothing_keeps_its_invoice(inn, party):
    asha, _ = party
    inn.ask("PUT", f"/orders/{inn.order()['id']}/discount", {"amount": 240, "reason": "A long wait"})
    inn.ask("POST", "/tables/4/clear")
    press(asha.page, "View invoice")
    expect(asha.page.locator("dialog")).to_contain_text("Samosa")


def test_a_paid_table_whose_round_was_cancelled_keeps_its_invoice(inn, party):
    asha, _ = party
    order = inn.order()
    press(asha.page, "Bill, please")
    expect(sitting(asha).get_by_role("button", name="Bill, please")).to_be_hidden()
    for one in party:
        inn.take_from(one, order)
    expect(sitting(asha)).to_contain_text("All paid.")
    inn.move(order, "cancelled")
    asha.page.reload()
    expect(total(asha)).to_have_text("₹0")
    press(asha.page, "View invoice")
    expect(asha.page.locator("dialog")).to_contain_text("Credit note")


def test_who_is_looking_at_the_menu_when_the_table_is_cleared_is_told(inn, code, party, person):
    asha, _ = party
    press(asha.page, "Order more")
    expect(receipt(asha)).to_have_count(0)
    mia = person("Mia")
    mia.page.goto(code)
    expect(total(mia)).to_have_text("₹240")
    mia.expects(404)
    inn.ask("POST", "/tables/4/clear")
    for one in [asha, mia]:
        expect(sitting(one)).to_contain_text("This bill is closed. To order again, scan the table's QR code.")
        expect(one.page.locator("order-menu")).to_be_hidden()
    expect(sitting(mia)).not_to_contain_text("Samosa", use_inner_text=True)
    expect(payment(asha)).to_contain_text("Your share₹40")


def test_a_table_that_staff_must_open_says_so_and_lets_guests_in_afterwards(inn, code, person):
    inn.ask("PATCH", "/settings", {"service": {"staffOpenTables": True}})
    asha = person("Asha")
    asha.expects(409)
    asha.page.goto(code)
    expect(asha.page.get_by_role("alert")).to_contain_text("This table isn't open yet.")
    expect(asha.page.get_by_role("button", name="Add Dal")).to_be_hidden()
    check(asha.page)
    asha.page.reload()
    expect(asha.page.get_by_role("alert")).to_contain_text("This table isn't open yet.")
    inn.ask("POST", "/tables/4/open")
    asha.add("Dal")
    asha.introduce()
    expect(place(asha).locator(".place")).to_have_text("Table 4 · Round 1")


# Counts the requests about a room, and how many were under way at once.
COUNT = """
window.asked = { count: 0, open: 0, most: 0 };
const send = fetch;
window.fetch = async (path, options) => {
  if (!`${path}`.startsWith("/v1/")) return send(path, options);
  asked.count++;
  // The page asks about speech once, beside all else.
  if (`${path}`.includes("/speech")) return send(path, options);
  asked.most = Math.max(asked.most, ++asked.open);
  try {
    const answer = await send(path, options);
    const content = await answer.json();
    return Object.assign(answer, { json: async () => content });
  } finally {
    asked.open--;
  }
};
// An older server refuses the message as unknown. The clock must not run while an answer is under way.
const write = WebSocket.prototype.send;
WebSocket.prototype.send = function (text) {
  if (text.includes('"ping"')) {
    asked.isPinging = true;
    this.addEventListener("message", () => asked.isPinging = false, { once: true });
  }
  write.call(this, sessionStorage.isOldServer ? text.replace('"type":"follow"', '"type":"unknown"') : text);
};
Object.defineProperty(document, "hidden", { get: () => window.isHidden === true });
"""


def test_the_page_asks_nothing_while_its_connection_tells_and_else_one_thing_at_a_time(inn, code, person):
    asha = person("Asha")
    page = asha.page
    page.clock.install()
    page.add_init_script(COUNT)
    asha.follow(code, "Dal")
    expect(place(asha).locator("h2")).to_have_text("Order #1")
    press(page, "Bill, please")
    expect(payment(asha)).to_be_visible()

    def requests_in_a_minute() -> int:
        asha.wait("asked.open === 0")
        before = page.evaluate("asked.count")
        for _ in range(12):
            page.clock.run_for(5000)
            asha.wait("asked.open === 0 && !asked.isPinging")
        return page.evaluate("asked.count") - before

    def pause() -> None:
        # The jump would end a request that is under way, and the page would send it again.
        asha.wait("asked.open === 0 && !asked.isPinging")
        page.clock.pause_at(page.evaluate("Date.now()") / 1000 + 600)

    order = inn.order()
    pause()
    before = page.evaluate("asked.count")
    inn.move(order, "confirmed", "preparing")
    expect(receipt(asha).locator("[aria-current=step]")).to_contain_text("Preparing")
    requests_in_a_minute()
    assert page.evaluate("asked.count") == before

    page.evaluate("sessionStorage.isOldServer = true")
    page.clock.resume()
    page.reload()
    expect(payment(asha)).to_be_visible()
    pause()
    assert requests_in_a_minute() == 6
    page.evaluate("isHidden = true")
    assert requests_in_a_minute() == 0
    inn.move(order, "ready", "delivered")
    inn.take_from(asha, order)
    page.evaluate("isHidden = false; document.dispatchEvent(new Event('visibilitychange'))")
    expect(payment(asha)).to_contain_text("You have paid.")
    expect(receipt(asha)).to_contain_text("Enjoy your meal!")
    assert requests_in_a_minute() == 0
    assert page.evaluate("asked.most") == 1
