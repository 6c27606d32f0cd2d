"""Orders between guests, the desk and the kitchen."""

import io
import re
import sqlite3
import subprocess
from contextlib import closing

import pytest
from playwright.sync_api import expect
from pypdf import PdfReader

from conftest import BUILT, TABLET, Person, Server, check, meet
from desks import line, send_order

OPERATOR = "the operator's token of the tests"


def at_desk(person, server: Server, name: str = "Ravi", tenant: str = "t") -> Person:
    one = person(name, **TABLET)
    one.page.goto(f"{server.url}/at/{tenant}/desk")
    return one


def cards(one: Person, status: str):
    return one.page.locator(f".card.{status}")


def test_from_the_guests_tap_to_the_kitchen_and_back(server, person):
    asha, mia = person("Asha"), person("Mia")
    meet(server, asha, mia)
    kitchen = person("Ravi", **TABLET)
    kitchen.page.goto(f"{server.url}/desk")
    asha.page.get_by_role("button", name="Checkout").click()
    asha.page.get_by_role("button", name="Place order").click()
    new = cards(kitchen, "pending")
    expect(new.get_by_role("heading", name="#1")).to_be_visible()
    # Who gets what.
    kitchen.page.get_by_role("button", name="More: #1").click()
    expect(kitchen.page.locator("dialog section", has_text="Mia")).to_contain_text("Dal Makhani")
    kitchen.page.keyboard.press("Escape")
    for step in ["Accept", "Cook", "Ready"]:
        kitchen.page.get_by_role("button", name=f"{step} #1").click()
    expect(cards(kitchen, "ready")).to_contain_text("Asha")
    for guest in [asha, mia]:
        expect(guest.page.get_by_text("Your order is ready")).to_be_visible()


def test_a_step_can_be_taken_back(server, person):
    send_order(server)
    ravi = at_desk(person, server)
    ravi.page.get_by_role("button", name="Accept #1").click()
    ravi.page.get_by_role("button", name="Undo").click()
    expect(cards(ravi, "pending")).to_contain_text("Asha")
    ravi.page.get_by_role("button", name="Accept #1").click()
    expect(cards(ravi, "confirmed")).to_be_visible()
    ravi.page.get_by_role("button", name="More: #1").click()
    ravi.page.get_by_role("button", name="Move back").click()
    expect(cards(ravi, "pending")).to_contain_text("Asha")


def test_two_desks_change_one_order_at_the_same_moment(server, person):
    send_order(server)
    ravi, mia = at_desk(person, server), at_desk(person, server, "Mia")
    mia.expects(412)
    for one in [ravi, mia]:
        expect(cards(one, "pending")).to_contain_text("Asha")
    # Mia's tap reaches the server after Ravi's, before she could see his. It has no time limit.
    mia.page.evaluate(
        """() => {
          const send = fetch;
          window.fetch = async (path, options) => {
            if (options?.method === "PUT") await new Promise((resolve) => window.go = resolve);
            return send(path, { ...options, signal: null });
          };
        }"""
    )
    mia.page.get_by_role("button", name="Accept #1").click()
    mia.wait("window.go !== undefined")
    ravi.page.get_by_role("button", name="Accept #1").click()
    expect(cards(ravi, "confirmed")).to_contain_text("Asha")
    mia.page.evaluate("go()")
    expect(mia.page.get_by_text("Somebody else has just changed #1")).to_be_visible()
    expect(cards(mia, "confirmed")).to_contain_text("Asha")
    [order] = server.ask("GET", "/v1/tenants/t/orders?status=confirmed")["orders"]
    assert order["version"] == 2


def copy_store(source: str, target: str) -> None:
    with closing(sqlite3.connect(source)) as one, closing(sqlite3.connect(target)) as other:
        one.backup(other)


@pytest.mark.service_worker
def test_a_desk_without_a_network_shows_what_it_knew_and_names_what_the_store_has_lost(server, person):
    first = send_order(server)
    ravi = at_desk(person, server)
    expect(cards(ravi, "pending")).to_contain_text("Asha")
    ravi.wait_for_worker()
    ravi.wait("Object.keys(localStorage).some(key => key.startsWith('stonepot:desk:'))")
    server.kill()
    expect(ravi.page.get_by_text("No connection since")).to_be_visible()
    ravi.page.get_by_role("button", name="Accept #1").click()
    expect(ravi.page.get_by_text("Nothing has changed")).to_be_visible()
    ravi.page.reload()
    expect(cards(ravi, "pending")).to_contain_text("Asha")
    server.start()
    send_order(server, line("Naan", price=50))
    expect(cards(ravi, "pending").last).to_contain_text("Naan")
    expect(ravi.page.get_by_text("No connection since")).to_be_hidden()

    def move(order: dict, status: str) -> None:
        server.ask("PUT", f"/v1/tenants/t/orders/{order['id']}/status", {"status": status})

    store, backup = f"{server.folder}/stonepot.sqlite", f"{server.folder}/backup.sqlite"
    ending = send_order(server, line("Roti"))
    copy_store(store, backup)
    move(first, "confirmed")
    send_order(server, line("Lassi", 3), sessionId="table-7.x")
    expect(cards(ravi, "pending").last).to_contain_text("Lassi")
    server.kill()
    copy_store(backup, store)
    subprocess.run([BUILT, "store", "new-history", "--store", f"sqlite:{store}"], check=True)
    ravi.expects(404)
    ravi.context.set_offline(True)
    server.start()
    move(ending, "cancelled")
    assert send_order(server, line("Chai"))["number"] == 4
    ravi.context.set_offline(False)
    lost = [re.compile("#1.*Asha.*2 × Dal.*Accepted.*back as #1, “New”"), re.compile("#4 · Table 7.*3 × Lassi.*gone")]
    notice = ravi.page.locator(".losses")
    expect(notice.locator("li")).to_have_text(lost)
    expect(cards(ravi, "pending")).to_contain_text(["Dal", "Naan", "Chai"])
    check(ravi.page)
    ravi.page.reload()
    expect(notice.locator("li")).to_have_text(lost)
    ravi.page.get_by_role("button", name="I have checked them").click()
    expect(notice).to_be_hidden()


def test_tickets_labels_and_bills_fit_on_paper_of_80_mm(server, person):
    settings = {"name": "Spice Garden", "address": "12 MG Road\nBengaluru", "taxNumber": "29ABCDE1234F1Z5"}
    server.ask("PATCH", "/v1/tenants/t/settings", settings)
    server.ask("PUT", "/v1/tenants/t/menu", {"dishes": [{"id": "dal", "name": "Dal", "type": "veg", "price": 100.1}]})
    rates = [{"name": "CGST", "rate": 2.5}, {"name": "SGST", "rate": 2.5}]
    server.ask("PUT", "/v1/tenants/t/menu/charges", {"tax": {"rates": rates}})
    dal = {"dishName": "Dal", "price": 100.1, "customization": "<b>less</b> spicy"}
    dishes = [{**dal, "quantity": 1, "addedBy": "Asha"}, {**dal, "quantity": 2, "addedBy": "Mia"}]
    send_order(server, *dishes, sessionId="table-7.x")
    ravi = at_desk(person, server)
    ravi.page.evaluate("() => { window.print = () => window.isPrinted = true; }")
    ravi.page.get_by_role("button", name="More: #1").click()
    found = {}
    for name in ["Kitchen ticket", "Bag labels", "Invoice"]:
        ravi.page.get_by_role("button", name=name, exact=True).click()
        ravi.wait("window.isPrinted")
        pages = PdfReader(io.BytesIO(ravi.page.pdf(prefer_css_page_size=True))).pages
        assert {round(float(page.mediabox.width) / 72 * 25.4) for page in pages} == {80}
        found[name] = [page.extract_text() for page in pages]
        ravi.page.evaluate("() => { window.isPrinted = false; dispatchEvent(new Event('afterprint')); }")
    [ticket], labels, [bill] = found.values()
    assert "#1" in ticket
    assert "Table 7" in ticket
    assert "<b>less</b> spicy" in ticket
    assert ["Asha" in labels[0], "Mia" in labels[1], len(labels)] == [True, True, 2]
    # 5 % of 300.30, in two equal parts.
    for text in ["Spice Garden", "29ABCDE1234F1Z5", "CGST 2.5 %", "SGST 2.5 %", "₹7.51", "₹315.32"]:
        assert text in bill, bill


def test_guests_see_at_once_what_is_sold_out(server, person):
    dishes = [{"id": name.lower(), "name": name, "type": "veg", "price": 100} for name in ["Dal", "Naan"]]
    server.ask("PUT", "/v1/tenants/t/menu", {"dishes": dishes})
    asha = person("Asha")
    asha.begin(server, "Naan")
    ravi = at_desk(person, server)
    ravi.page.get_by_role("link", name="Menu").click()
    ravi.page.get_by_role("switch", name="Dal").click()
    expect(asha.page.get_by_text("Sold out")).to_be_visible()


@pytest.fixture
def guarded(serve) -> Server:
    """A server that asks for tokens, with a restaurant and its manager's link."""
    server = serve("--auth", "token", "--token-secret", OPERATOR, "--admin-token", OPERATOR)
    server.ask("PUT", "/v1/tenants/t", {"name": "Spice Garden"}, OPERATOR)
    return server


def test_staff_sign_in_by_link_or_code_and_see_what_their_role_needs(guarded, person):
    def add(name: str, role: str) -> dict:
        return guarded.ask("POST", "/v1/tenants/t/staff", {"name": name, "role": role}, OPERATOR)

    meera, ravi = person("Meera", **TABLET), person("Ravi", **TABLET)
    ravi.expects(401)
    meera.page.goto(add("Meera", "manager")["url"])
    expect(meera.page.get_by_role("link", name="Settings")).to_be_visible()
    assert "#" not in meera.page.url
    cook = add("Ravi", "kitchen")
    ravi.page.goto(f"{guarded.url}/at/t/desk")
    ravi.page.get_by_label("Code").fill("AAAAA-AAAAA")
    ravi.page.get_by_role("button", name="Continue").click()
    expect(ravi.page.get_by_role("alert")).to_contain_text("wrong")
    ravi.page.get_by_label("Code").fill(cook["code"].lower().replace("-", " "))
    ravi.page.get_by_role("button", name="Continue").click()
    expect(ravi.page.get_by_role("link", name="Menu")).to_be_visible()
    expect(ravi.page.get_by_role("link", name="Customers")).to_have_count(0)
    guarded.ask("DELETE", f"/v1/tenants/t/staff/{cook['staff']['id']}", None, OPERATOR)
    # His desk learns it by itself.
    expect(ravi.page.get_by_label("Code")).to_be_visible()
