"""What the owner and the members of a circle do with it."""

import json
import re
import sqlite3
import time
from contextlib import closing

from playwright.sync_api import expect

from conftest import Person, Server, check, plan_sheet, press, until
from inn import Inn, entry, payment, place
from push_service import PushService


def create(server: Server, owner: Person) -> str:
    """Makes the circle Family on My orders, and returns its link."""
    owner.page.goto(f"{server.url}/at/t/me")
    press(owner.page, "New group")
    owner.page.get_by_label("Group name").fill("Family")
    owner.page.get_by_label("Your name").fill(owner.name)
    press(owner.page, "Create")
    press(owner.page, "Invite")
    return shown_link(owner)


def shown_link(one: Person) -> str:
    link = one.page.locator(".link").inner_text()
    press(one.page, "Close")
    return link


def join(one: Person, link: str) -> None:
    one.page.goto(link)
    one.page.get_by_label("Your name").fill(one.name)
    press(one.page, "Join group")
    expect(one.page.locator(".circles h4")).to_have_count(1)


def test_the_owner_renames_removes_and_hands_over(serve, person):
    server = Inn(serve).server
    asha, ravi, nani = person("Asha"), person("<b>Ravi</b>"), person("Nani")
    link = create(server, asha)
    for one in [ravi, nani]:
        join(one, link)
    press(ravi.page, "Order with Family")
    ravi.add("Dal")
    ravi.wait_for_dish("Dal")
    ravi.expects(403, 404)

    press(asha.page, "Members")
    check(asha.page)
    press(asha.page, "Rename")
    asha.page.get_by_label("Group name").fill("Us")
    press(asha.page, "Save")
    press(asha.page, "Options for <b>Ravi</b>")
    press(asha.page, "Remove from group")
    expect(asha.page.get_by_role("dialog")).to_contain_text("Remove <b>Ravi</b>?")
    press(asha.page, "Remove from group")
    expect(ravi.page.locator("p.state")).to_be_visible()
    ravi.page.goto(link)
    expect(ravi.page.get_by_role("alert")).to_contain_text("This link no longer works")
    expect(ravi.page.locator(".circles")).to_have_count(0)

    press(asha.page, "Options for Nani")
    press(asha.page, "Make owner")
    expect(asha.page.get_by_role("dialog")).to_contain_text("Make Nani the owner?")
    press(asha.page, "Make owner")
    expect(asha.page.locator(".members li")).to_have_text(["AshaYou", "NaniOwner"])
    expect(asha.page.get_by_role("button", name="Rename")).to_have_count(0)
    nani.page.reload()
    expect(nani.page.locator(".circles h4")).to_have_text("Us")


def test_a_lost_phone_is_replaced_and_its_unpaid_share_is_one_tap_away(serve, person):
    inn = Inn(serve)
    inn.takes("till")
    asha, ravi, new = person("Asha"), person("Ravi"), person("Ravi")
    join(ravi, create(inn.server, asha))
    press(ravi.page, "Order with Family")
    ravi.add("Dal")
    ravi.wait_for_dish("Dal")
    place(ravi)
    inn.move(inn.order(), "confirmed", "preparing", "ready", "delivered")

    press(asha.page, "Members")
    press(asha.page, "Options for Ravi")
    press(asha.page, "Link for a new phone")
    join(new, shown_link(asha))
    new.page.get_by_role("link", name="Pay ₹200").first.click()
    expect(new.page.locator("order-payment")).to_contain_text("₹200")
    ravi.page.goto(f"{inn.server.url}/at/t/me")
    expect(ravi.page.locator(".groups")).to_contain_text("Make a group")


def test_a_new_member_sees_that_an_order_has_begun(serve, person):
    server = Inn(serve).server
    asha, ravi = person("Asha"), person("Ravi")
    ravi.context.clock.install()
    join(ravi, create(server, asha))
    press(asha.page, "Order with Family")
    expect(asha.page.get_by_role("button", name="Add Dal")).to_be_visible()
    ravi.context.clock.run_for(15_000)
    expect(ravi.page.locator(".circles")).to_contain_text("Ordering now")


def test_the_last_dishes_are_offered_until_the_reader_has_chosen(serve, person):
    inn = Inn(serve)
    asha = person("Asha", viewport={"width": 360, "height": 500})
    asha.context.clock.install()
    create(inn.server, asha)
    press(asha.page, "Order with Family")
    asha.add("Dal")
    asha.wait_for_dish("Dal")
    place(asha)
    inn.order()
    asha.open(f"{inn.server.url}/at/t/me")
    press(asha.page, "Order with Family")
    again = asha.page.locator(".toast").get_by_role("button", name="The same again")
    expect(again).to_be_visible()
    asha.context.clock.run_for(12_000)
    expect(again).to_be_visible()
    # The last dish, at the end of the page.
    asha.add("Lassi")
    expect(again).to_be_hidden()


def test_an_invitation_by_number_says_whether_a_message_is_sent(serve, person, pushes: PushService):
    inn = Inn(serve, "--webhook-private-addresses")
    asha, ravi = person("Asha"), person("Ravi")
    asha.expects(422)
    create(inn.server, asha)

    def invite(phone: str) -> None:
        asha.page.get_by_role("textbox", name="Phone number").fill(phone)
        asha.page.keyboard.press("Enter")

    press(asha.page, "Invite")
    press(asha.page, "Add by phone number")
    invite("98765")
    expect(asha.page.get_by_role("alert")).to_contain_text("The phone number")
    invite("98765 43246")
    expect(asha.page.get_by_role("dialog")).to_contain_text("No message was sent")
    join(ravi, shown_link(asha))

    inn.ask("POST", "/webhooks", {"url": f"{pushes.url}/sms", "events": ["guest.notified"]})
    press(asha.page, "Invite")
    press(asha.page, "Add by phone number")
    invite("9876543247")
    expect(asha.page.get_by_role("dialog")).to_contain_text("is sending them a message")
    press(asha.page, "Close")
    expect(asha.page.locator(".circles")).to_contain_text("With RaviNo answer yet from number …47")

    def messages() -> dict[str, dict]:
        return {(data := json.loads(body)["data"])["kind"] + data["phone"]: data for _, _, body in pushes.pushes}

    until(lambda: "invited9876543247" in messages())
    # The guest asks for the link of the customer that his invitation has made, and keeps his circle.
    ravi.page.reload()
    press(ravi.page, "Get my link by message")
    ravi.page.get_by_label("Phone number").fill("9876543246")
    press(ravi.page, "Send link")
    ravi.page.goto(until(lambda: messages().get("link9876543246"))["url"])
    expect(ravi.page.locator(".profile")).to_contain_text("9876543246")
    expect(ravi.page.locator(".circles h4")).to_have_text(["Family"])


def test_a_scanned_code_asks_first_and_brings_an_order_to_a_device_that_has_its_own(serve, person):
    inn = Inn(serve)
    phone, tablet = person("Asha"), person("Asha")
    for one, dish in [(phone, "Dal"), (tablet, "Lassi")]:
        one.begin(inn.server, dish)
        place(one)
    phone.page.goto(f"{inn.server.url}/at/t/me")
    press(phone.page, "Use on another device")
    code = phone.page.locator(".device-code").inner_text().replace(" ", "")
    tablet.page.goto(f"{inn.server.url}/at/t/me?device#{code}")
    expect(tablet.page.get_by_role("dialog")).to_contain_text("only if you made this code yourself")
    press(tablet.page, "Continue")
    expect(tablet.page.locator(".history > li")).to_have_count(2)
    tablet.page.locator(".again li", has_text="Dal").get_by_role("link").click()
    expect(tablet.page.locator("order-receipt")).to_contain_text("Order #1")


def test_a_dish_that_is_tapped_while_the_circles_order_opens_goes_into_it(serve, person):
    server = Inn(serve).server
    asha = person("Asha")
    create(server, asha)
    asha.page.goto(f"{server.url}/at/t/")
    held = []
    asha.page.route("**/circles/*/order", lambda route: held.append(route))
    press(asha.page, "Order with Family")
    asha.add("Dal")
    until(lambda: asha.page.evaluate("true") and held)[0].continue_()
    expect(asha.page.locator(".subtitle")).to_have_text("Ordering with Family")
    asha.wait_for_dish("Dal")


def wipe(one: Person, server: Server) -> None:
    """As Safari does after a week. An order's page would store something as it closes."""
    one.page.goto(f"{server.url}/healthz")
    one.page.evaluate("localStorage.clear(), sessionStorage.clear()")


def test_the_cookie_finds_a_member_again_until_they_are_forgotten(serve, person):
    server = Inn(serve).server
    asha, ravi = person("Asha"), person("Ravi")
    page, menu, link = ravi.page, f"{server.url}/at/t/", create(server, asha)
    for url in [link, menu]:
        ravi.open(url)
    assert not ravi.context.cookies()
    join(ravi, link)
    # As in a browser that has joined before there was a cookie.
    ravi.context.clear_cookies()
    ravi.open(menu)
    press(page, "Order with Family")
    expect(page.locator(".subtitle")).to_have_text("Ordering with Family")
    order, seat = page.url, entry(ravi)

    wipe(ravi, server)
    page.route("**/page/secret", lambda route: route.abort())
    ravi.open(menu)
    ravi.add("Dal")
    expect(page.locator(".toast")).to_be_visible()
    page.unroute("**/page/secret")
    for url in [order, f"{menu}me?circle={seat['circle']}"]:
        page.goto(url)
        expect(page.locator(".subtitle")).to_have_text("Ordering with Family")
        assert entry(ravi)["participantId"] == seat["participantId"]
        wipe(ravi, server)
    for url in [menu, link]:
        wipe(ravi, server)
        ravi.open(url)
        expect(page.get_by_role("button", name="Back to Family")).to_be_visible()

    requests = re.compile("/page/secret|/device$")
    page.route(requests, lambda route: route.abort())
    press(page, "Forget me on this device")
    press(page, "Forget me")
    expect(page.get_by_role("dialog")).to_contain_text("You have not left your groups")
    press(page, "Forget me")
    expect(page.locator(".groups")).to_contain_text("Make a group")
    wipe(ravi, server)
    page.unroute(requests)
    ravi.open(f"{menu}me")
    expect(page.locator(".groups")).to_contain_text("Make a group")


def test_a_second_browser_becomes_the_same_member_only_by_a_code(serve, person):
    server = Inn(serve).server
    asha, app, twin = person("Asha"), person("Asha"), person("Mum")
    asha.page.add_init_script("delete window.PushManager; navigator.standalone = false")
    link = create(server, asha)
    expect(asha.page.locator(".groups")).to_contain_text("Add to Home Screen")

    def enter(one: Person, button: str, text: str | None = None) -> None:
        if not text:
            press(asha.page, "Use on another device")
            text = asha.page.locator(".device-code").inner_text()
            press(asha.page, "Close")
        press(one.page, button)
        one.page.get_by_label("Code or link").fill(text)
        press(one.page, "Continue")

    app.open(f"{server.url}/at/t/me")
    enter(app, "Enter a code", f"Asha invites you: {link}")
    app.page.get_by_label("Your name").fill("Asha")
    press(app.page, "Join group")
    enter(app, "Yes, enter a code or link")
    expect(app.page.locator(".circles")).to_contain_text("Only you so far")

    join(twin, link)
    twin.expects(409)
    enter(twin, "Enter a code")
    press(twin.page, "Both are me")
    expect(twin.page.locator(".circles")).to_contain_text("Only you so far")
    enter(twin, "Enter a code")
    expect(twin.page.get_by_text("Nothing has changed")).to_be_visible()


def test_an_address_stays_its_authors_and_an_onlooker_pays_nothing(serve, person):
    inn = Inn(serve)
    inn.ask("PATCH", "/settings", {"service": {"orderTypes": ["delivery"]}})
    asha, ravi = person("Asha"), person("Ravi")
    link, own = create(inn.server, asha), f"{inn.server.url}/at/t/me"

    def order(one: Person, hint: str, **fields: str) -> None:
        press(one.page, "Order with Family")
        one.add("Dal")
        one.wait_for_dish("Dal")
        with plan_sheet(one.page) as plan:
            plan.locator(".where").click()
            for name, text in fields.items():
                one.page.locator(f"input[name={name}]").fill(text)
            expect(one.page.get_by_role("dialog").last).to_contain_text(hint)
            press(one.page, "Save")
        expect(one.page.get_by_role("dialog")).to_have_count(0)

    order(asha, "Only you and the restaurant", street="7 Lake View", note="Door code", phone="9000012345")
    place(asha)
    inn.order()
    join(ravi, link)
    asha.open(own)
    press(asha.page, "Members")
    asha.page.get_by_role("switch", name="Show to Ravi", checked=False).click()
    check(asha.page)
    order(ravi, "Asha shares this address", phone="9000012346")
    assert json.loads(ravi.page.evaluate("localStorage['stonepot:contact']")).keys() == {"name", "phone"}

    for replace in (lambda: press(ravi.page, "Another place"), lambda: ravi.page.fill("[name=street]", "1 Hill Road")):
        with plan_sheet(ravi.page) as plan:
            plan.locator(".where").click()
            expect(ravi.page.locator("input[name=note]")).to_have_value("Door code")
            replace()
            expect(ravi.page.locator("input[name=note]")).to_have_value("")
            press(ravi.page, "Close")
        expect(ravi.page.get_by_role("dialog")).to_have_count(0)

    press(asha.page, "Delete my address")
    press(asha.page, "Delete")
    expect(asha.page.locator(".members")).to_be_visible()
    with plan_sheet(ravi.page) as plan:
        plan.locator(".where").click()
        expect(ravi.page.locator("input[name=street]")).to_have_value("")
        expect(ravi.page.get_by_role("dialog").last).to_contain_text("Asha can see this address")
        press(ravi.page, "Close")

    asha.open(ravi.page.url)
    expect(asha.cart).to_contain_text("You have no share")
    press(ravi.page, "Checkout")
    ravi.page.get_by_role("alert").filter(has_text="Asha would pay nothing").get_by_role("button").click()
    press(ravi.page, "Same share for all")
    expect(asha.cart.locator(".share output")).to_have_text("₹100")


def test_an_old_share_is_paid_after_leaving_and_without_its_room(serve, person):
    inn = Inn(serve)
    inn.takes("till")
    server, asha, ravi = inn.server, person("Asha"), person("Ravi")
    join(ravi, create(server, asha))
    press(ravi.page, "Order with Family")
    ravi.add("Dal")
    ravi.wait_for_dish("Dal")
    asha.begin(server, "Dal")
    for number, one in enumerate([asha, ravi], 1):
        place(one)
        inn.order(number)
        one.open(f"{server.url}/at/t/me")
    press(ravi.page, "Members")
    press(ravi.page, "Leave")
    expect(ravi.page.get_by_role("dialog")).to_contain_text("Leave Family?")
    press(ravi.page, "Leave")
    expect(ravi.page.locator(".groups")).to_contain_text("Make a group")

    server.kill()
    with closing(sqlite3.connect(server.folder / "stonepot.sqlite")) as store:
        store.executescript("DELETE FROM journal; DELETE FROM snapshots; DELETE FROM timers; DELETE FROM rooms")
    server.start()
    for one in [ravi, asha]:
        one.context.clock.set_system_time(time.time() + 40 * 86400)
        one.page.reload()
        one.page.get_by_role("link", name="Pay ₹200").first.click()
        expect(one.page.get_by_role("heading", name="An earlier order")).to_be_visible()
        press(one.page, "Pay ₹200")
        expect(payment(one)).to_contain_text("counter")
