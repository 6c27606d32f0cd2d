"""Money that is in doubt is a task at the desk."""

import subprocess

from playwright.sync_api import expect

from bills import BASE, bill_of
from conftest import BUILT, Server, check, press, until
from payers import pay, place, take_payments
from stand_in import Refusal


def audit(server: Server) -> str:
    command = [BUILT, "records", "audit", "--store", f"sqlite:{server.folder}/stonepot.sqlite"]
    return subprocess.run(command, capture_output=True, text=True).stdout


def test_staff_deal_with_a_refused_refund_one_that_went_twice_and_a_dispute(serve, staff, stripe):
    server = serve("--payment-servers", f"stripe={stripe.url}")
    stripe.messages_url = take_payments(server, stripe)
    bill = place(server)
    payment = pay(server, stripe, bill)
    stripe.refund_refusals = [Refusal(400, f"The balance is too low ({number})") for number in (1, 2)]
    server.ask("POST", f"{BASE}/bills/{bill['orderId']}/cancel")
    page = staff.page
    page.goto(f"{server.url}/at/t/desk#payments")
    task = page.get_by_role("region", name="To do").get_by_role("listitem")
    expect(task).to_contain_text("The balance is too low (1)")
    expect(task).to_contain_text("Test mode: no real money")
    press(page, "Send again")
    expect(task).to_contain_text("The balance is too low (2)")
    press(page, "Refunded in cash")
    press(page, "Refunded in cash")
    expect(task).to_have_count(0)

    stripe.refund(payment, 24950)
    expect(task).to_contain_text("Asha was refunded ₹249.50 twice")
    assert "has got 249.50 INR back twice" in audit(server)
    press(page, "It is back in the till")
    press(page, "It is back in the till")
    expect(task).to_have_count(0)

    other = place(server)
    paid = stripe.checkout(pay(server, stripe, other))["payment_intent"]
    stripe.dispute(paid)
    server.ask("POST", f"{BASE}/bills/{other['orderId']}/cancel")
    expect(task).to_contain_text("Do not refund it.")
    check(page)
    assert f"payment {paid} is disputed" in audit(server)
    stripe.dispute(paid, "won")
    expect(task).to_have_count(0)
    until(lambda: [refund["status"] for refund in bill_of(server, other["orderId"])["refunds"]] == ["done"])
    assert "findings: 0" in audit(server)
