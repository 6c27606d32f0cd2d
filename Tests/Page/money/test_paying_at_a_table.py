"""Guests at a table who pay online."""

from playwright.sync_api import expect

from bills import UPI
from conftest import press
from inn import Inn, payment, place, receipt, sitting


def test_a_latecomer_pays_early_at_a_provider_and_another_by_upi(serve, stripe, person):
    inn = Inn(serve, "--payment-servers", f"stripe={stripe.url}")
    inn.takes("stripe", "upi", stripe=stripe.keys, upi=UPI)
    stripe.messages_url = inn.ask("GET", "/payment-settings")["stripe"]["messagesUrl"]
    code = inn.ask("PUT", "/tables/4")["url"]
    asha, mia = person("Asha"), person("Mia")
    for one, dish in [(asha, "Dal"), (mia, "Lassi")]:
        one.follow(code, dish)
        place(one)

    press(mia.page, "Pay my share")
    expect(sitting(mia)).to_contain_text("You can change the split until someone pays.")
    press(mia.page, "Pay ₹60")
    press(mia.page, "Card Via Stripe")
    press(mia.page, "Pay")
    expect(payment(mia)).to_contain_text("You have paid.")
    expect(sitting(mia).get_by_role("button", name="Split the bill")).to_be_hidden()

    expect(sitting(asha).locator(".owed > li", has_text="Mia")).to_contain_text("paid")
    expect(payment(asha)).to_have_count(0)
    press(asha.page, "Pay my share")
    press(asha.page, "Pay ₹200")
    press(asha.page, "UPI With any UPI app")
    asha.page.get_by_label("Paid? Enter the UPI reference number").fill("412345678901")
    press(asha.page, "I have paid")
    expect(payment(asha)).to_contain_text("The restaurant is checking your payment.")
    [task] = inn.ask("GET", f"/bills/{inn.order()['sittingId']}")["tasks"]
    inn.ask("POST", f"/payments/{task['id']}/confirm")
    expect(sitting(asha)).to_contain_text("All paid.")
    expect(payment(asha)).to_contain_text("You have paid.")


def test_a_table_that_pays_each_round_has_an_ordinary_receipt(serve, person):
    inn = Inn(serve)
    inn.takes("till", kitchenBegins="paid")
    asha = person("Asha")
    asha.follow(inn.ask("PUT", "/tables/4")["url"], "Dal")
    expect(place(asha).locator("> header")).to_have_text("Almost doneTable 4")
    expect(receipt(asha)).to_contain_text("The kitchen starts once you have paid.")
    expect(sitting(asha)).to_have_count(0)
    expect(payment(asha)).to_contain_text("Please pay by")
    [bill] = inn.ask("GET", "/bills?status=open")["bills"]
    inn.take_from(asha, {"collaborativeOrderId": bill["orderId"]})
    expect(receipt(asha).locator("> header")).to_have_text("Order #1Table 4")
    expect(receipt(asha).get_by_role("link", name="Start a new order")).to_be_visible()
