"""What the owner and the members of a circle do with it."""

import json

from playwright.sync_api import expect

from conftest import Person, Server, check, press, until
from inn import Inn, place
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
    expect(asha.page.get_by_role("heading", name="Ordering with Family")).to_be_visible()
    asha.wait_for_dish("Dal")
