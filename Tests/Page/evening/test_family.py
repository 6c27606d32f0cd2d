"""Three phones make a circle and order together, with no staff and no request but those of their pages."""

import re

import pytest
from hill_kitchen import fill, pay_by_upi
from playwright.sync_api import expect
from stage import Stage

from conftest import Person, check, more, press, until
from inn import Restaurant, payment, receipt
from push_service import PushService, allow

PRICES = {"Samosa": 45, "Dal Makhani": 249.5, "Palak Paneer": 279}


def notification(pushes: PushService, one: Person) -> str:
    """Waits for the latest push that leads into a circle, and returns its path."""

    def paths() -> list[str]:
        own = [number for number, (path, _, _) in enumerate(pushes.pushes) if path == f"/{one.name}"]
        return [path for number in own if "circle=" in (path := pushes.read(number)["path"])]

    return until(paths)[-1]


def join(one: Person, link: str) -> None:
    """A tap on the link, a name, and one more tap."""
    one.page.goto(link)
    expect(one.page.get_by_role("heading", name="Asha invites you to Family")).to_be_visible()
    one.page.get_by_label("Your name").fill(one.name)
    press(one.page, "Join group")
    expect(one.page.locator(".circles")).to_contain_text("With Asha")


@pytest.mark.long
@pytest.mark.service_worker
@pytest.mark.parametrize("setting", ["tokens", "cluster", "make run"])
def test_a_family_orders_together_and_again_a_week_later(setting, serve, person, pushes, tmp_path, monkeypatch):
    if setting == "make run":
        stage = Stage(serve, tmp_path, monkeypatch, None, access=("--sample-restaurant",))
        menu = f"{stage.server.url}/"
    else:
        stage = Stage(
            serve, tmp_path, monkeypatch, f"sqlite:{tmp_path}/cluster.sqlite" if setting == "cluster" else None
        )
        hill = Restaurant(stage.server, "/v1/tenants/hill", "Hill Kitchen", PRICES)
        hill.ask("PATCH", "/settings", {"service": {"orderTypes": ["delivery", "takeaway"]}})
        hill.takes("upi", "till", upi={"address": "hill@okbank", "name": "Hill Kitchen"})
        menu = f"{stage.server.url}/at/hill/"
    asha, ravi, nani, tablet = (stage.enter(person(name)) for name in ["Asha", "Ravi", "Nani", "Tablet"])
    allow(ravi, pushes)

    asha.page.goto(menu)
    press(asha.page, "Invite")
    press(asha.page, "New group")
    asha.page.get_by_label("Group name").fill("Family")
    asha.page.get_by_label("Your name").fill("Asha")
    press(asha.page, "Create")
    link = asha.page.locator(".link").inner_text()
    assert link.split("#")[1] in asha.page.get_by_role("link", name="WhatsApp").get_attribute("href")
    press(asha.page, "Close")
    for one in [ravi, nani]:
        join(one, link)
    check(ravi.page)
    press(ravi.page, "Notify me when my group orders")
    expect(ravi.page.get_by_role("button", name="Notifications are on")).to_be_visible()
    nani.page.get_by_role("link", name="View menu").click()

    press(asha.page, "Order with Family")
    asha.add("Samosa")
    asha.wait_for_dish("Samosa")
    # The open menu finds it out by itself.
    expect(nani.page.locator(".now p")).to_have_text("Family is ordering nowAsha")
    with stage.scene("joining"):
        ravi.page.goto(stage.server.url + notification(pushes, ravi))
        ravi.add("Dal Makhani")
        press(nani.page, "Join order")
        nani.add("Palak Paneer")
        expect(asha.cart.locator(".item")).to_have_count(3)
    ravi.page.locator(".bar .open").click()
    ravi.page.locator("button.dietary:visible").click()
    ravi.page.get_by_role("dialog").get_by_role("textbox").fill("no peanuts")
    ravi.page.get_by_role("dialog").locator(".main").click()
    asha.page.locator(".bar .open").click()
    asha.page.get_by_role("button", name=re.compile("^Split")).click()
    asha.page.get_by_role("dialog").get_by_text("Equally").click()
    asha.page.keyboard.press("Escape")
    press(asha.page, "Checkout")
    press(asha.page, "Add delivery address")
    fill(asha, {"Street address": "7 Lake View", "Phone number": "9876543210"})
    press(asha.page, "Place order")

    expect(receipt(nani)).to_contain_text("#1")
    nani.page.goto(menu)
    nani.page.get_by_role("link", name=re.compile("^Pay ₹")).click()
    expect(payment(nani)).to_contain_text("Your share")
    shares = {re.search(r"Your share\s*(₹\d+)", payment(one).inner_text())[1] for one in [asha, ravi, nani]}
    assert len(shares) == 1
    if setting != "make run":
        for number, one in enumerate([asha, ravi, nani]):
            pay_by_upi(one, f"41234567890{number}")

    stage.set_clock("19:00", days=7)
    ravi.page.goto(f"{menu}me")
    press(ravi.page, "Use on another device")
    tablet.page.goto(menu)
    more(tablet.page, "My orders")
    press(tablet.page, "Enter a code")
    tablet.page.get_by_label("Code").last.fill(ravi.page.locator(".device-code").inner_text().lower())
    press(tablet.page, "Continue")
    expect(tablet.page.get_by_role("heading", name="Hello, Ravi")).to_be_visible()
    expect(tablet.page.locator(".history > li")).to_have_count(1)
    with stage.scene("the same again"):
        press(tablet.page, "The same again")
        tablet.wait_for_dish("Dal Makhani")
        expect(tablet.page.locator(".plan-line")).to_contain_text("7 Lake View")
        expect(tablet.cart).to_contain_text("no peanuts")
        asha.page.goto(menu)
        press(asha.page, "Join order")
        expect(asha.page.locator(".toast")).to_contain_text("Last order: Samosa")
        press(asha.page, "The same again")
        expect(tablet.cart.locator(".item")).to_have_count(2)
    for one in [asha, tablet]:
        expect(one.page.locator(".bar output")).to_have_text("₹147.25")
    assert "9876543210" not in tablet.page.content()
    press(tablet.page, "Checkout")
    tablet.page.locator("dialog .main").click()
    fill(tablet, {"Phone number": "9876543211"})
    press(tablet.page, "Place order")
    expect(receipt(asha)).to_contain_text(re.compile(r"#\d"))
    stage.leave(asha, ravi, nani, tablet)
