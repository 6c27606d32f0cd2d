"""Invoices and credit notes: on paper, in the figures, in the settings, and for guests."""

import csv
import io
import sqlite3
import subprocess
import time

import pytest
from playwright.sync_api import expect
from pypdf import PdfReader

from bills import BASE, SETTINGS
from conftest import BUILT, TABLET, Person, Server, check, press, until, zone_at

HOUR = 3_600_000
RATES = [{"name": "CGST", "rate": 2.5}, {"name": "SGST", "rate": 2.5}]
PRICES = {"Mutton": 300, "Chicken": 200, "Naan": 100}
ADDRESS = {"apartment": "Flat 4", "street": "3 Church Street", "city": "Bengaluru", "pincode": "560001"}
CONTACT = {"name": "Asha", "phone": "9876543210", "deliveryAddress": ADDRESS, "note": "Ring twice"}


@pytest.fixture
def kitchen(server: Server) -> Server:
    """A restaurant where it is between midnight and one o'clock, and which is open until one."""
    settings = {
        "name": "Hill Kitchen",
        "address": "12 MG Road\nBengaluru",
        "taxNumber": "29ABCDE1234F1Z5",
        "timeZone": zone_at(0),
        "openingHours": [
            {"days": ["mon", "tue", "wed", "thu", "fri", "sat", "sun"], "opens": "18:00", "closes": "01:00"}
        ],
        "invoices": {"footer": "SAC 996331"},
    }
    server.ask("PATCH", f"{BASE}/settings", settings)
    dishes = [{"id": name, "name": name, "type": "veg", "price": price} for name, price in PRICES.items()]
    server.ask("PUT", f"{BASE}/menu", {"dishes": dishes})
    server.ask("PUT", f"{BASE}/menu/charges", {"tax": {"rates": RATES}, "delivery": 40, "discount": 50})
    server.ask("POST", f"{BASE}/customers", {"phone": "9876543210", "name": "Asha", "deliveryAddress": ADDRESS})
    return server


def order(server: Server, kind: str = "delivery", **quantities: int) -> str:
    items = [{"dishName": name, "quantity": count, "price": PRICES[name]} for name, count in quantities.items()]
    return server.ask("POST", f"{BASE}/orders", {"phone": "9876543210", "orderType": kind, "items": items})["id"]


def printed(one: Person, button: str) -> list[str]:
    """Presses a button, and returns the text of each page that is printed."""
    one.page.evaluate("() => { window.isPrinted = false; window.print = () => window.isPrinted = true; }")
    press(one.page, button)
    one.wait("window.isPrinted")
    pages = PdfReader(io.BytesIO(one.page.pdf(prefer_css_page_size=True))).pages
    one.page.evaluate("dispatchEvent(new Event('afterprint'))")
    return [" ".join(page.extract_text().split()) for page in pages]


def has_in_order(text: str, *parts: str) -> None:
    rest = text
    for part in parts:
        assert part in rest, f"{part} is not at its place in: {text}"
        rest = rest.partition(part)[2]


def test_the_bill_is_a_tax_invoice_with_one_number(kitchen, staff):
    order(kitchen, Mutton=1, Naan=2)
    staff.open(f"{kitchen.url}/at/t/desk")
    press(staff.page, "More: #1")
    [invoice] = printed(staff, "Invoice")
    has_in_order(
        invoice,
        *["Hill Kitchen", "12 MG Road", "GSTIN: 29ABCDE1234F1Z5", "Tax invoice", "/000001", "#1 · Delivery", "Asha"],
        *["Flat 4, 3 Church Street", "9876543210", "Item total ₹500.00", "Discount -₹50.00", "Taxable value ₹450.00"],
        *["CGST 2.5 % ₹11.25", "SGST 2.5 % ₹11.25", "Delivery fee ₹40.00", "Total ₹512.50", "SAC 996331", "signatory"],
    )
    assert printed(staff, "Invoice") == [invoice]


def test_taxed_and_untaxed_dishes_make_an_invoice_cum_bill_of_supply(kitchen, staff):
    classes = [{"name": "Exempt", "rates": [], "dishes": ["Naan"]}]
    kitchen.ask("PUT", f"{BASE}/menu/charges", {"tax": {"rates": RATES, "classes": classes}, "discount": 0})
    items = [{"dishName": "Mutton"}, {"dishName": "Naan"}]
    kitchen.ask("POST", f"{BASE}/counter-orders", {"orderType": "dine-in", "items": items})
    staff.open(f"{kitchen.url}/at/t/desk")
    press(staff.page, "More: #1")
    [invoice] = printed(staff, "Invoice")
    has_in_order(invoice, "Invoice-cum-bill of supply", "₹300.00", "₹100.00", "CGST 2.5 % ₹7.50")


def test_paper_says_where_when_and_what_has_changed(kitchen, staff):
    items = [{"dishName": "Mutton", "quantity": 1}, {"dishName": "Naan", "quantity": 2, "customization": "No peanuts"}]
    wanted = (int(time.time() * 1000) // HOUR + 19) * HOUR
    body = {"orderType": "delivery", "items": items, "contact": CONTACT, "wantedAt": wanted}
    path = f"{BASE}/orders/{kitchen.ask('POST', f'{BASE}/counter-orders', body)['id']}"
    kitchen.ask("POST", f"{path}/invoices")
    kitchen.ask("POST", f"{path}/lines/0/change", {"reason": "Sold out", "dishName": "Chicken"})
    staff.open(f"{kitchen.url}/at/t/desk")
    press(staff.page, "Later 1")
    press(staff.page, "More: #1")
    [ticket], [label], [invoice, note] = (printed(staff, name) for name in ["Kitchen ticket", "Bag labels", "Invoice"])
    for paper in [ticket, label, invoice]:
        for part in ["Delivery", ":00 pm", "9876543210", "Flat 4, 3 Church Street"]:
            assert part in paper, paper
    has_in_order(ticket, "Start at", "Ring twice", "Changed", "1 × Mutton", "1 × Chicken", "Sold out", "No peanuts")
    has_in_order(note, "Credit note", "/C00001", "Against", "/000001", "1 × Mutton ₹300.00", "-1 × Chicken -₹200.00")
    has_in_order(note, "Total credited", "Net total")


def test_each_round_has_a_ticket_and_the_table_one_invoice(kitchen, staff):
    kitchen.ask("PUT", f"{BASE}/tables/4")
    for dish in ["Naan", "Mutton"]:
        body = {"orderType": "dine-in", "table": "4", "items": [{"dishName": dish, "quantity": 1}]}
        kitchen.ask("POST", f"{BASE}/counter-orders", body)
    staff.open(f"{kitchen.url}/at/t/desk")
    press(staff.page, "More: #2")
    [ticket], [invoice] = printed(staff, "Kitchen ticket"), printed(staff, "Invoice")
    assert "Table 4 · Round 2" in ticket
    assert "Naan" not in ticket
    has_in_order(invoice, "#1, #2 · Table 4", "1 × Naan", "1 × Mutton")


def test_after_midnight_the_figures_count_the_evening_and_agree_with_the_invoices(kitchen, staff):
    evening, night, cancelled, _ = (order(kitchen, Mutton=count) for count in [1, 2, 3, 4])
    kitchen.kill()
    with sqlite3.connect(kitchen.folder / "stonepot.sqlite") as store:
        store.execute("UPDATE orders SET created_at = created_at - ? WHERE id = ?", (4 * HOUR, evening))
    store.close()
    kitchen.start()
    page = staff.page
    page.goto(f"{kitchen.url}/at/t/desk#figures")
    expect(page.get_by_role("heading", name="Today")).to_contain_text("until 2 am")
    for one in [evening, night, cancelled]:
        kitchen.ask("POST", f"{BASE}/orders/{one}/invoices")
    kitchen.ask("PUT", f"{BASE}/orders/{cancelled}/status", {"status": "cancelled"})
    sums = ["Net sales₹1,950.00", "Taxes₹97.50", "Delivery fees₹120.00", "Tips₹0.00", "Total₹2,167.50"]
    papers = ["Invoices₹1,852.50", "Credit notes-₹932.50", "Not invoiced yet₹1,247.50"]
    expect(page.locator(".takings tr")).to_contain_text(sums + papers)
    expect(page.locator(".invoices li")).to_have_count(4)
    page.get_by_role("button", name="Credit note").click()
    check(page)
    [note] = printed(staff, "Print")
    has_in_order(note, "Credit note", "Against", "/000003", "3 × Mutton", "Total credited ₹932.50")
    press(page, "Close")
    press(page, "Export invoices")
    with page.expect_download() as download:
        press(page, "Download")
    rows = csv.DictReader(download.value.path().read_text("utf-8-sig").splitlines())
    assert sorted(float(row["Total"]) for row in rows) == [-932.5, 302.5, 617.5, 932.5]
    command = [BUILT, "records", "audit", "--store", f"sqlite:{kitchen.folder}/stonepot.sqlite", "--tenant", "t"]
    assert "invoices: 3, credit notes: 1\n" in subprocess.check_output(command, text=True)


def test_a_manager_sets_numbers_and_prices_that_include_tax(kitchen, person):
    page = person("Meera", **TABLET).page
    page.goto(f"{kitchen.url}/at/t/desk#settings")
    expect(page.get_by_label("Text at the end of invoices")).to_have_value("SAC 996331")
    page.get_by_role("checkbox", name="Menu prices include these taxes").check()
    page.get_by_label("Prefix of invoice numbers").fill("HK")
    page.get_by_label("Financial year begins in").select_option("January")
    page.get_by_label("Business day ends at").select_option("04:00")
    press(page, "Save")
    until(lambda: kitchen.ask("GET", f"{BASE}/menu").get("includedTaxes") == RATES)
    wanted = {"dayEndsAt": "04:00", "yearBeginsIn": 1, "prefix": "HK", "footer": "SAC 996331"}
    assert kitchen.ask("GET", f"{BASE}/settings")["invoices"] == wanted
    page.reload()
    expect(page.get_by_role("checkbox", name="Menu prices include these taxes")).to_be_checked()
    [invoice] = kitchen.ask("POST", f"{BASE}/orders/{order(kitchen, 'takeaway', Mutton=1, Naan=8)}/invoices")[
        "invoices"
    ]
    assert (invoice["number"][:5], invoice["taxableValue"], invoice["total"]) == ("HK/20", 1000, 1050)


def test_a_guest_who_has_paid_reads_and_prints_the_invoice(kitchen, person):
    kitchen.ask("PATCH", SETTINGS, {"ways": ["till"]})
    asha = person("Asha")
    asha.begin(kitchen, "Mutton")
    press(asha.page, "Checkout")
    press(asha.page, "Place order")
    [bill] = until(lambda: kitchen.ask("GET", f"{BASE}/bills?status=open")["bills"])
    kitchen.ask("POST", f"{BASE}/bills/{bill['orderId']}/payments", {"participantId": bill["hostId"], "method": "cash"})
    press(asha.page, "View invoice")
    expect(asha.page.get_by_role("dialog")).to_contain_text("Taxable value₹250.00")
    check(asha.page)
    [invoice] = printed(asha, "Print or save as PDF")
    assert invoice.startswith("Hill Kitchen")
    assert invoice.endswith("Total ₹262.50 SAC 996331")
