"""From a set-up link to a trial order, with nothing but a browser."""

import re

import pytest
from playwright.sync_api import Page, expect

from conftest import TABLET, Person, Server, check, press
from inn import place

OPERATOR = "the operator's token of the tests"
MENU = b"Section,Dish,Price\nStarters,Samosa,40\nMains,Dal,200\n"


@pytest.fixture
def server(serve) -> Server:
    return serve("--auth", "token", "--token-secret", OPERATOR, "--admin-token", OPERATOR)


def open_link(server: Server, owner: Person) -> str:
    link = server.ask("POST", "/v1/setup-links", {}, OPERATOR)["url"]
    owner.page.goto(link)
    expect(owner.page.get_by_label("Your name")).to_be_visible()
    return link


def start(page: Page) -> None:
    page.get_by_label("Restaurant\u2019s name").fill("Spice Garden")
    page.get_by_label("Your name").fill("Meera")
    press(page, "Start")
    expect(page.get_by_label("Name", exact=True)).to_have_value("Spice Garden")


def go_on(page: Page, title: str, button: str = "Continue") -> None:
    press(page, button)
    expect(page.locator(".stage > header h2")).to_have_text(title)


def test_an_owner_gets_from_the_link_to_a_trial_order_that_leaves_no_trace(server, person):
    def ask(path: str) -> dict:
        return server.ask("GET", f"/v1/tenants/spice-garden{path}", None, OPERATOR)

    # The place says more than the language.
    meera = person("Meera", **TABLET, locale="en-US", timezone_id="Asia/Kolkata")
    page = meera.page
    open_link(server, meera)
    assert page.url == f"{server.url}/setup"
    page.reload()
    expect(page.get_by_label("Currency")).to_have_value("INR")
    expect(page.get_by_label("Time zone")).to_have_value("Asia/Kolkata")
    expect(page.get_by_label("Country")).to_have_value("IN")
    start(page)
    page.get_by_label("Address").fill("12 Hill Road")
    go_on(page, "Your menu")

    with page.expect_file_chooser() as chooser:
        press(page, "Choose a file")
    chooser.value.set_files({"name": "menu.csv", "mimeType": "text/csv", "buffer": MENU})
    page.locator(".takeover .end .main").click()
    expect(page.locator(".carte .sections")).to_contain_text("Samosa")
    go_on(page, "Tax on your dishes")
    press(page, "Use 5 % GST (CGST and SGST)")
    go_on(page, "When are you open?")
    press(page, "Add hours")
    go_on(page, "What do you offer?")
    expect(page.locator("nav a[data-step=service]")).to_have_class("open")
    page.get_by_role("checkbox", name="Takeaway").check()
    expect(page.get_by_text("Guests at home cannot order")).to_be_visible()
    page.get_by_role("radio", name="Everybody").check()
    go_on(page, "How do guests pay?")
    page.get_by_role("checkbox", name="At the restaurant").check()
    go_on(page, "Codes for your tables")
    page.get_by_label("How many tables").fill("7")
    press(page, "Create the codes")
    page.evaluate("window.print = () => {}")
    press(page, "Print all codes")
    expect(page.locator(".paper img")).to_have_count(7)
    go_on(page, "Who works with you?")

    phone = person("Meera")
    press(page, "Continue on my phone")
    phone.page.goto(page.locator("dialog .link").inner_text())
    expect(phone.page.get_by_role("region", name="Finish setting up")).to_contain_text("7 of 9 steps done")
    press(page, "Close")
    go_on(page, "Try it as a guest")

    press(page, "Start the trial")
    phone.follow(page.get_by_role("link", name="open it on this device").get_attribute("href"), "Samosa")
    expect(phone.cart).to_contain_text("Samosa")
    place(phone)
    expect(page.get_by_text("Your order has arrived")).to_be_visible()
    expect(page.get_by_role("link", name="Trial order Done")).to_be_visible()
    # She tries the board, where the order has all the room, to its last button.
    page.get_by_role("link", name="See it under Orders").click()
    for step in ["Accept", "Cook", "Ready", "Served"]:
        expect(page.locator(".reminder")).to_be_hidden()
        page.get_by_role("button", name=re.compile(f"^{step}")).click()
    page.get_by_role("link", name="Trial order Done").click()
    go_on(page, "You are ready for guests", "Finish")
    expect(page.get_by_text("has taken no invoice number")).to_be_visible()
    press(page, "Go to the orders")
    expect(page.get_by_role("link", name="Set-up")).to_be_hidden()

    settings = ask("/settings")
    assert (settings["address"], settings["guests"], len(settings["openingHours"])) == ("12 Hill Road", "anybody", 1)
    assert (settings["service"]["orderTypes"], settings["service"]["refusesWhileClosed"]) == (
        ["dine-in", "takeaway"],
        True,
    )
    assert [rate["name"] for rate in ask("/menu/charges")["tax"]["rates"]] == ["CGST", "SGST"]
    assert sorted(code["table"] for code in ask("/tables")["invitations"]) == list("1234567")
    [order] = ask("/orders?status=cancelled")["orders"]
    assert ask(f"/orders/{order['id']}/invoices")["invoices"] == []
    figures = ask(f"/figures?from={order['createdAt'] - 1}&to={order['createdAt'] + 59_999}&step=60000")
    assert (sum(step["total"] for step in figures["steps"]), figures["dishes"]) == (0, [])


@pytest.mark.smoke
def test_a_used_link_says_what_to_do_and_skipped_steps_stay_on_the_desk(server, person):
    meera = person("Meera", timezone_id="Europe/Berlin")
    # There is no menu, and the link is opened twice.
    meera.expects(404, 410)
    page = meera.page
    link = open_link(server, meera)
    expect(page.get_by_label("Currency")).to_have_value("EUR")
    check(page)
    start(page)
    page.get_by_label("Phone").fill("030 1")
    go_on(page, "Your menu", "Skip")
    press(page, "Continue")
    expect(page.get_by_role("alert").filter(has_text="There is no menu yet")).to_be_in_viewport()
    for step in range(3, 10):
        press(page, "Skip")
        expect(page.get_by_text(f"Step {step} of 9")).to_be_visible()
    check(page)
    go_on(page, "Almost ready", "Skip")
    assert "phone" not in server.ask("GET", "/v1/tenants/spice-garden/settings", None, OPERATOR)

    page.goto(link)
    expect(page.get_by_role("heading", name="This link has been used")).to_be_visible()
    page.get_by_role("link", name="Open the desk").click()
    expect(page.locator(".reminder a.skipped")).to_have_count(8)
    page.get_by_role("link", name="Skip the rest").click()
    press(page, "Remove the checklist")
    expect(page.get_by_role("link", name="Set-up")).to_be_hidden()
    expect(page.locator(".reminder")).to_be_hidden()


def test_the_country_suggests_currency_and_time_zone(server, person):
    meera = person("Meera", **TABLET, timezone_id="Asia/Kolkata")
    open_link(server, meera)
    meera.page.get_by_label("Country").select_option(label="Germany")
    start(meera.page)
    settings = server.ask("GET", "/v1/tenants/spice-garden/settings", None, OPERATOR)
    assert [settings[name] for name in ("country", "currency", "timeZone")] == ["DE", "EUR", "Europe/Berlin"]
