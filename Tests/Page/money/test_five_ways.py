"""One order of five people who pay in five ways, from the link to the money that comes back."""

import re
from collections import Counter

import pytest
from playwright.sync_api import expect

from bills import BASE, SETTINGS, UPI, bill_of
from conftest import Person, Server, check, press, until
from stand_in import StandIn
from test_paying import bill, share

PRICES = {"Asha": 45, "Ravi": 249.5, "Mia": 279, "Kabir": 189, "Noor": 60}
DISHES = [{"id": name, "name": f"{name}'s thali", "type": "veg", "price": price} for name, price in PRICES.items()]
WAYS = ["till", "upi", "stripe", "razorpay"]


@pytest.fixture
def server(serve, stripe, razorpay) -> Server:
    """With a restaurant that has entered its keys, and the address for messages at the providers."""
    server = serve("--payment-servers", f"stripe={stripe.url},razorpay={razorpay.url}")
    server.ask("PUT", f"{BASE}/menu", {"dishes": DISHES})
    rules = {"ways": WAYS, "kitchenBegins": "paid", "upi": UPI, "stripe": stripe.keys, "razorpay": razorpay.keys}
    known = server.ask("PATCH", SETTINGS, rules)
    stripe.messages_url, razorpay.messages_url = known["stripe"]["messagesUrl"], known["razorpay"]["messagesUrl"]
    return server


@pytest.mark.long
def test_everybody_has_their_money_when_the_restaurant_cancels(server, stripe, razorpay, person):
    people = [person(name) for name in PRICES]
    asha, ravi, mia, kabir, noor = people
    order_together(server, people)

    press(asha.page, "I'll pay for Noor")
    press(asha.page, "Add it to my share")
    choose(asha, "Pay ₹105", "At the counter Pay at the restaurant")
    expect(share(asha)).to_contain_text("Pay at the counter. Just give your name: Asha.")
    take(server, asha, "card")
    expect_after_a_look(asha, "Includes the share of Noor", "You have paid.")
    expect_after_a_look(noor, "Asha pays for you.")

    choose(ravi, "Pay ₹249.50", "UPI With any UPI app")
    ravi.page.get_by_label("Paid? Enter the UPI reference number").fill("412345678901")
    press(ravi.page, "I have paid")
    expect(share(ravi)).to_contain_text("The restaurant is checking your payment.")
    [claimed] = [payment for payment in bill(server)["payments"] if payment["status"] == "claimed"]
    server.ask("POST", f"{BASE}/payments/{claimed['id']}/confirm")
    expect_after_a_look(ravi, "You have paid.")

    choose(kabir, "Pay ₹189", "UPI, card or net banking Via Razorpay")
    # His bank declines the first attempt.
    press(kabir.page, "Cancel")
    press(kabir.page, "Pay")
    expect(share(kabir)).to_contain_text("You have paid.")
    assert [payment["status"] for payment in razorpay.payments.values()] == ["failed", "captured"]

    # She pays in cash while Stripe's page is open, and then there as well.
    choose(mia, "Pay ₹279", "Card Via Stripe")
    expect(mia.page.get_by_role("button", name="Pay", exact=True)).to_be_visible()
    stripe.is_guest_paying = True
    order = take(server, mia, "cash")
    press(mia.page, "Pay")
    expect(share(mia)).to_contain_text("You have paid.")
    expect(share(mia)).to_contain_text(re.compile("refund of ₹279 is on its way|₹279 has been refunded"))
    for one in people:
        one.page.reload()
        expect(one.page.locator("order-receipt")).to_contain_text("Order #1")

    server.ask("POST", f"{BASE}/bills/{order}/cancel")
    known = refunded(server, order)
    for one, said in {
        asha: "You were refunded ₹105.",
        ravi: "You were refunded ₹249.50.",
        mia: "You were refunded ₹279.",
        kabir: "₹189 has been refunded. It can take 5 to 10 working days",
    }.items():
        one.page.reload()
        expect(one.page.get_by_text("The restaurant cancelled this order")).to_be_visible()
        expect(share(one)).to_contain_text(said)
        check(one.page)
    require_balance(known, stripe, razorpay)


def order_together(server: Server, people: list[Person]) -> None:
    """The first one begins an order, the others come by the link, and each has a dish."""
    host, *guests = people
    link = host.begin(server, f"{host.name}'s thali")
    for guest in guests:
        guest.join(server, link, f"{guest.name}'s thali")
        expect(host.cart).to_contain_text(f"{guest.name}'s thali")
    press(host.page, "Checkout")
    press(host.page, "Place order")
    for one in people:
        expect(share(one)).to_contain_text(f"Your share{rupees(PRICES[one.name])}")


def choose(one: Person, button: str, way: str) -> None:
    press(one.page, button)
    press(one.page, way)


def take(server: Server, one: Person, method: str) -> str:
    """Staff take what somebody owes. Returns the order's id."""
    known = bill(server)
    [payer] = [share["participantId"] for share in known["shares"] if share["participantName"] == one.name]
    server.ask("POST", f"{BASE}/bills/{known['orderId']}/payments", {"participantId": payer, "method": method})
    return known["orderId"]


def expect_after_a_look(one: Person, *texts: str) -> None:
    """Checks what somebody reads who looks at their phone again. Otherwise the page waits some seconds."""
    one.page.reload()
    for text in texts:
        expect(share(one)).to_contain_text(text)


def refunded(server: Server, order: str) -> dict:
    """Staff pay back what they have taken. Returns the bill when the providers have also done so."""

    def pay_back() -> dict | None:
        known = bill_of(server, order)
        pending = [refund for refund in known["refunds"] if refund["status"] != "done"]
        for refund in pending:
            if refund["byHand"]:
                server.ask("POST", f"{BASE}/refunds/{refund['id']}/done")
        return None if pending else known

    return until(pay_back)


def require_balance(known: dict, stripe: StandIn, razorpay: StandIn) -> None:
    """Checks that the ledger is zero for each cause and account, and agrees with the providers."""
    causes, accounts, paid, refunds, fees = Counter(), Counter(), Counter(), Counter(), Counter()
    for entry in known["entries"]:
        amount, account = round(entry["amount"] * 100), entry["account"]
        causes[entry["cause"]] += amount
        # Providers keep their fees.
        (fees if entry["kind"] == "fee" else accounts)[account] += amount
        if account.startswith("money/"):
            {"payment": paid, "refund": refunds}.get(entry["kind"], Counter())[account] += amount
    assert set(causes.values()) == set(accounts.values()) == {0}
    assert paid == {
        "money/card": 10500,
        "money/cash": 27900,
        "money/upi": 24950,
        "money/stripe": sum(payment["amount"] for payment in stripe.payments.values()),
        "money/razorpay": sum(payment["amount"] for payment in razorpay.payments.values() if payment["captured"]),
    }
    for provider in [stripe, razorpay]:
        sent_back = sum(refund["amount"] for refund in provider.refunds.values())
        assert sent_back == paid[f"money/{provider.name.lower()}"] == -refunds[f"money/{provider.name.lower()}"]
    assert fees["fees"] == 27900 * 3 // 100 + 18900 * 236 // 10_000


def rupees(amount: float) -> str:
    return f"₹{amount:.2f}".removesuffix(".00")
