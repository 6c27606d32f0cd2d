"""The kitchen's board: ticks, times, changes, orders for later, and pausing."""

import os
import re
import shutil
import time

import pytest
from playwright.sync_api import Locator, Page, expect

from conftest import TABLET, Person, check, press, settle, until
from inn import Inn

MINUTE = 60_000
DISHES = ["Dal Makhani", "Butter Naan", "Chicken Biryani", "Mutton Curry", "Paneer Tikka", "Mango Lassi"]
DAL, NAAN, BIRYANI, MUTTON, *_ = DISHES
ADDRESS = {"apartment": "Flat 4B", "street": "12 Church Street", "city": "Bengaluru", "pincode": "560001"}

# Notes the pitch of each tone that the bell plays.
TONES = """
window.tones = [];
const start = OscillatorNode.prototype.start;
OscillatorNode.prototype.start = function (at) { tones.push(this.frequency.value); start.call(this, at); };
"""
NEW_ORDER, CHANGE = 1319, 988


class Kitchen(Inn):
    """An inn that delivers, and whose till takes the orders."""

    def __init__(self, serve, *options: str) -> None:
        super().__init__(serve, *options)
        dishes = [{"id": f"d{index}", "name": name, "type": "veg", "price": 100} for index, name in enumerate(DISHES)]
        self.ask("PUT", "/menu", {"dishes": dishes})
        service = {"orderTypes": ["dine-in", "takeaway", "delivery"]}
        self.ask("PATCH", "/settings", {"service": service, "timeZone": "Asia/Kolkata"})

    def take(self, kind: str, *lines: tuple, **more: object) -> dict:
        """Places an order of a type or for a table. A line has a dish, a quantity and perhaps a note."""
        items = [dict(zip(["dishName", "quantity", "customization"], line, strict=False)) for line in lines]
        if kind.isdecimal():
            self.ask("PUT", f"/tables/{kind}")
            return self.ask("POST", "/counter-orders", {"orderType": "dine-in", "table": kind, "items": items})
        contact = {"name": "Asha Rao", "phone": "9876543210"}
        contact |= {"deliveryAddress": ADDRESS} if kind == "delivery" else {}
        return self.ask("POST", "/counter-orders", {"orderType": kind, "items": items, "contact": contact, **more})

    def read(self, order: dict) -> dict:
        return self.ask("GET", f"/orders/{order['id']}")

    def sign_in(self, member: Person, role: str) -> Page:
        member.context.add_init_script(TONES)
        member.open(self.ask("POST", "/staff", {"name": member.name, "role": role})["url"])
        # The first tap allows sound.
        member.page.locator(".find input").click()
        expect(member.page.locator(".sound")).to_have_attribute("aria-pressed", "true")
        return member.page


@pytest.fixture
def hill(serve) -> Kitchen:
    return Kitchen(serve)


def card(page: Page, number: int) -> Locator:
    return page.locator(".card", has=page.get_by_role("heading", name=re.compile(rf"#{number}$")))


def rush(hill: Kitchen, count: int) -> None:
    """Orders of all types with two or three lines. Every fourth has a note."""
    for index in range(count):
        lines = [(DISHES[(index + step) % len(DISHES)], step + 1) for step in range(2 + index % 2)]
        if index % 4 == 0:
            lines[0] += ("less spicy",)
        order = hill.take(["delivery", f"{index + 1}", "takeaway"][index % 3], *lines)
        hill.move(order, "confirmed", "preparing")


@pytest.mark.parametrize("options", [{}, {"locale": "hi-IN"}], ids=["en", "hi"])
def test_a_tablet_shows_twelve_whole_orders(hill, person, options):
    rush(hill, 15)
    page = hill.sign_in(person("Meera", **TABLET | options), "manager")
    expect(page.locator(".card")).to_have_count(15)
    for width, height in [(1180, 820), (1024, 768)]:
        page.set_viewport_size({"width": width, "height": height})
        settle(page)
        boxes = page.locator(".card").evaluate_all("all => all.map(one => one.getBoundingClientRect().toJSON())")
        assert all(box["height"] > 0 for box in boxes)
        assert len([box for box in boxes if box["bottom"] <= height and box["right"] <= width]) >= 12
        for index, box in enumerate(boxes):
            assert all(other["bottom"] < box["top"] for other in boxes[:index] if other["left"] == box["left"])
        # Capitals of 27 pixels are 3.7 mm high on a tablet, which normal eyes read from two metres.
        sizes = page.locator(".card h3 b").evaluate_all(
            "all => all.map(one => parseFloat(getComputedStyle(one).fontSize))"
        )
        assert min(sizes) >= 27
        check(page)


def test_a_card_says_where_its_order_goes(hill, staff):
    hill.take("delivery", (DAL, 1))
    hill.take("4", (DAL, 1, "No peanuts, allergy."))
    hill.take("4", (NAAN, 1))
    page = hill.sign_in(staff, "kitchen")
    for text in ["Delivery", "Asha Rao", "9876543210", "Flat 4B, 12 Church Street, 560001"]:
        expect(card(page, 1)).to_contain_text(text)
    # The allergy was told in the first round.
    for text in ["Table 4", "Round 2", "No peanuts, allergy."]:
        expect(card(page, 3)).to_contain_text(text)


def test_a_desk_in_berlin_writes_as_germany_does_whatever_its_tablet_is_set_to(hill, person):
    hill.ask("PATCH", "/settings", {"currency": "EUR", "timeZone": "Europe/Berlin"})
    hill.ask("PUT", "/menu", {"dishes": [{"id": "dal", "name": DAL, "type": "veg", "price": 7.5}]})
    hill.take("takeaway", (DAL, 1))
    page = hill.sign_in(person("Staff", **TABLET, locale="en-US"), "manager")
    expect(card(page, 1)).to_be_visible()
    expect(page.get_by_role("button", name="हिन्दी")).to_have_count(0)
    expect(page.locator("html")).to_have_attribute("lang", "en-GB")
    page.evaluate("location.hash = 'menu'")
    expect(page.get_by_label(f"Price · {DAL}")).to_have_value("7,50")


def test_no_allergy_is_missed_in_a_rush(hill, staff):
    rush(hill, 20)
    note = "No peanuts, allergy. " + "Please use a clean pan and fresh oil. " * 4 + "मूंगफली से एलर्जी है"
    hill.take("takeaway", (BIRYANI, 1, note))
    page = hill.sign_in(staff, "kitchen")
    page.get_by_role("button", name=re.compile(r"\d+ more Allergy")).click()
    wish = card(page, 21).get_by_text(note)
    expect(wish).to_be_in_viewport(ratio=1)
    expect(page.locator(".card .allergy:visible")).to_have_text(["Allergy/diet"])
    card(page, 21).get_by_role("checkbox").check()
    expect(wish).to_have_css("background-color", "rgb(196, 16, 26)")
    expect(wish).to_have_css("text-decoration-line", "none")
    assert wish.evaluate("one => one.scrollHeight <= one.clientHeight && one.scrollWidth <= one.clientWidth")
    check(page)


def test_an_earlier_rounds_allergy_is_on_ticket_and_labels(hill, staff):
    hill.take("7", (DAL, 1, "peanut allergy"))
    hill.take("7", (NAAN, 1))
    page = hill.sign_in(staff, "kitchen")
    page.evaluate("() => { window.print = () => {}; }")
    card(page, 2).get_by_role("button", name="More").click()
    for kind in ["ticket", "label"]:
        page.get_by_role("button", name=kind).click()
        expect(page.locator(f".paper .{kind}")).to_contain_text("peanut allergy")


def test_the_desk_rings_or_says_that_it_cannot(hill, staff):
    staff.context.add_init_script(
        """navigator.audioSession = {};
        navigator.wakeLock.request = async () => window.lock = Object.assign(new EventTarget(), { released: false });
        window.AudioContext = class extends AudioContext {
          resume() { window.audio = this; return window.isInterrupted ? Promise.reject() : super.resume(); }
        };"""
    )
    page = hill.sign_in(staff, "kitchen")
    assert page.evaluate("navigator.audioSession.type") == "playback"
    page.evaluate("isInterrupted = lock.released = true, lock.dispatchEvent(new Event('release')), audio.suspend()")
    expect(page.locator(".sound")).to_have_text("Sound is off")
    expect(page.get_by_text("This screen may lock")).to_be_visible()
    page.evaluate("isInterrupted = false, document.dispatchEvent(new Event('visibilitychange'))")
    expect(page.locator(".sound")).to_have_text("Sound is on")
    expect(page.locator(".awake")).to_be_hidden()
    hill.take("takeaway", (DAL, 1))
    staff.wait(f"tones.includes({NEW_ORDER})")


def test_ticks_reach_all_devices_and_leave_the_count(hill, staff, person):
    order = hill.take("takeaway", (DAL, 2), (NAAN, 3))
    hill.take("7", (NAAN, 4))
    page, other = hill.sign_in(staff, "kitchen"), hill.sign_in(person("Mia", **TABLET), "kitchen")
    count = other.get_by_role("list", name="Still to make").get_by_role("listitem")
    expect(count).to_have_text([f"7 {NAAN}", f"2 {DAL}"])
    # Quicker than any answer.
    card(page, 1).evaluate(
        """card => {
          const [dal, naan] = card.querySelectorAll("input");
          for (const one of [dal, naan, dal, card.querySelector(".main")]) one.click();
        }"""
    )
    expect(other.get_by_role("button", name="Cook #1")).to_be_visible()
    expect(count).to_have_text([f"4 {NAAN}", f"2 {DAL}"])
    assert [line.get("isDone") for line in hill.read(order)["items"]] == [None, True]
    other.reload()
    expect(card(other, 1).get_by_role("checkbox", name=NAAN)).to_be_checked()


def test_a_tick_that_does_not_arrive_is_taken_off_again(hill, staff):
    hill.take("takeaway", (DAL, 2))
    page = hill.sign_in(staff, "kitchen")
    staff.context.route("**/done", lambda route: route.abort())
    page.get_by_role("checkbox", name=DAL).click()
    expect(page.locator(".toast")).to_contain_text("cannot be reached")
    expect(page.get_by_role("checkbox", name=DAL)).not_to_be_checked()


def test_a_late_order_stands_out_until_its_guests_are_told_a_new_time(hill, staff):
    order = hill.take("takeaway", (DAL, 1))
    staff.context.clock.install()
    page = hill.sign_in(staff, "kitchen")
    more = card(page, 1).get_by_role("button", name="+5 min")
    more.dblclick()
    until(lambda: hill.read(order)["expectedAt"] == order["expectedAt"] + 10 * MINUTE)
    expect(page.locator(".card.late")).to_have_count(0)
    staff.context.clock.fast_forward(45 * MINUTE)
    expect(page.locator(".card.late")).to_contain_text(re.compile(r"\d+ min late"))
    check(page)
    more.click()
    expect(page.locator(".card.late")).to_have_count(0)
    assert hill.read(order)["expectedAt"] >= order["createdAt"] + 50 * MINUTE


def test_an_order_for_later_waits_apart_and_comes_up_ringing(hill, staff):
    wanted = (int(time.time() * 1000) // (15 * MINUTE) + 12) * 15 * MINUTE
    staff.context.clock.install()
    page = hill.sign_in(staff, "kitchen")
    order = hill.take("delivery", (DAL, 1), wantedAt=wanted)
    press(page, "Later 1")
    staff.context.clock.fast_forward(MINUTE)
    expect(card(page, 1)).to_contain_text(re.compile(r"Start .*\d:\d\d.*For .*\d:\d\d"))
    press(page, "Accept #1")
    expect(page.get_by_role("button", name="Cook #1")).to_be_visible()
    press(page, "Open")
    expect(page.locator(".card, .tally li")).to_have_count(0)
    # It has rung once, when it came.
    assert page.evaluate("tones.splice(0)").count(NEW_ORDER) == 1
    staff.context.clock.fast_forward(order["startAt"] - order["createdAt"] + MINUTE)
    expect(card(page, 1)).to_contain_text("Start now")
    staff.wait(f"tones.includes({NEW_ORDER})")
    press(page, "Cook #1")
    expect(card(page, 1)).to_contain_text("Cooking")
    page.evaluate("tones = []")
    staff.context.clock.fast_forward(MINUTE)
    assert page.evaluate("tones") == []


def test_a_served_order_leaves_the_board_and_can_be_found_and_recalled(hill, staff):
    hill.move(hill.take("takeaway", (DAL, 1)), "confirmed", "preparing", "ready")
    hill.move(hill.take("7", (NAAN, 1)), "confirmed", "preparing", "ready")
    page = hill.sign_in(staff, "kitchen")
    press(page, "Served #1")
    expect(page.locator(".card h3")).to_have_text(["Table 7 #2"])
    press(page, "History")
    expect(page.locator(".card h3")).to_have_text(["Takeaway #1"])
    check(page)
    press(page, "Open 1")
    page.get_by_role("searchbox").fill("98765")
    press(page, "Recall #1")
    expect(page.locator(".card.ready h3")).to_have_text(["Takeaway #1", "Table 7 #2"])


def test_a_cook_cannot_miss_a_changed_line(hill, staff, person):
    order = hill.take("4", (MUTTON, 2, "no nuts"), (NAAN, 3))
    hill.move(order, "confirmed", "preparing")
    page, till = hill.sign_in(staff, "kitchen"), hill.sign_in(person("Mia", **TABLET), "till")
    expect(card(page, 1)).to_be_visible()
    change = {"reason": "Mutton is finished", "dishName": BIRYANI, "customization": ""}
    hill.ask("POST", f"/orders/{order['id']}/lines/0/change", change)
    news = page.locator(".card.surprise .news")
    expect(news.locator("del")).to_have_text(f"2 × {MUTTON}")
    expect(news.locator("ins")).to_contain_text(f"2 × {BIRYANI}")
    expect(news).to_contain_text("Mutton is finished")
    expect(card(page, 1).locator(".allergy")).to_contain_text("no nuts")
    staff.wait(f"tones.includes({CHANGE})")
    check(page)
    # That the till has seen it says nothing about the cook.
    press(till, "Got it #1")
    page.reload()
    press(page, "Got it #1")
    page.reload()
    expect(page.locator(".card:not(.surprise) del")).to_have_text(f"2 × {MUTTON}")


def test_an_order_that_is_cancelled_while_it_cooks_stays_until_the_cook_has_seen_why(hill, staff, person):
    hill.move(hill.take("takeaway", (DAL, 1)), "confirmed", "preparing")
    page, till = hill.sign_in(staff, "kitchen"), hill.sign_in(person("Mia", **TABLET), "till")
    press(till, "More: #1")
    check(till)
    press(till, "Cancel this order")
    till.locator("dialog input[name=reason]").fill("The guest has left")
    press(till, "Cancel this order")
    expect(page.locator(".card.cancelled")).to_contain_text("The guest has left")
    expect(page.locator(".tally li")).to_have_count(0)
    expect(till.locator(".card")).to_have_count(0)
    press(page, "Got it #1")
    expect(page.locator(".card")).to_have_count(0)
    press(page, "History")
    expect(card(page, 1)).to_contain_text("The guest has left")


def test_one_tap_pauses_online_orders(hill, staff, person):
    def closure() -> dict:
        return hill.server.ask("GET", "/v1/restaurants/t/times?orderType=takeaway").get("closure", {})

    staff.context.clock.install()
    page, cook = hill.sign_in(staff, "till"), hill.sign_in(person("Kabir", **TABLET), "kitchen")
    before = time.time() * 1000
    press(page, "Pause orders")
    expect(cook.get_by_text("Paused until")).to_be_visible()
    assert until(closure)["reason"] == "paused"
    assert before <= hill.ask("GET", "/settings")["pausedUntil"] - 20 * MINUTE + 1 <= time.time() * 1000 + 1
    expect(cook.get_by_role("button", name="Resume")).to_have_count(0)
    check(page)
    press(page, "Resume")
    expect(cook.get_by_text("Paused until")).to_be_hidden()
    until(lambda: not closure())
    press(page, "Pause orders")
    press(page, "+20 min")
    until(lambda: hill.ask("GET", "/settings")["pausedUntil"] > before + 30 * MINUTE)
    page.reload()
    expect(page.get_by_text("Paused until")).to_be_visible()
    staff.context.clock.fast_forward(60 * MINUTE)
    expect(page.get_by_role("button", name="Pause orders")).to_be_visible()


def test_a_cook_switches_the_desk_to_hindi(hill, staff):
    hill.take("4", (DAL, 1))
    page = hill.sign_in(staff, "kitchen")
    press(page, "हिन्दी")
    expect(card(page, 1)).to_contain_text("टेबल 4")
    press(page, "English")
    expect(card(page, 1)).to_contain_text("Table 4")


def test_texts_from_an_earlier_release_leave_the_board_its_new_ones(serve, staff, tmp_path):
    if changed := os.environ.get("STONEPOT_PAGE"):
        shutil.copytree(changed, tmp_path, dirs_exist_ok=True)
    own = tmp_path / "desk/words/en.js"
    own.parent.mkdir(parents=True, exist_ok=True)
    own.write_text('export default { next_pending: "Take it", sitting: {} };')
    hill = Kitchen(serve, "--page", str(tmp_path))
    hill.take("4", (DAL, 1))
    page = hill.sign_in(staff, "till")
    expect(card(page, 1).locator("footer")).to_contain_text("+5 minTake it")
    page.get_by_role("link", name="Tables").click()
    expect(page.get_by_role("link", name="Table 4")).to_contain_text("₹100")
