"""Guests who pay on a provider's page and come back."""

import pytest
from playwright.sync_api import expect

from conftest import Server, press
from test_paying import order, share  # noqa: F401


@pytest.fixture
def server(serve, stripe) -> Server:
    return serve("--payment-servers", f"stripe={stripe.url}")


def test_guests_come_back_from_the_providers_page(stripe, order):  # noqa: F811
    asha, ravi = order(ways=["stripe"], stripe=stripe.keys, kitchenBegins="paid")
    press(asha.page, "Pay ₹45")
    press(asha.page, "Pay")
    expect(share(asha)).to_contain_text("You have paid")
    press(ravi.page, "Pay ₹249.50")
    press(ravi.page, "Cancel")
    expect(share(ravi)).to_contain_text("Waiting for your payment")
    press(ravi.page, "I have not paid yet")
    press(ravi.page, "Pay")
    expect(share(ravi)).to_contain_text("You have paid")
    expect(asha.page.locator("order-receipt")).to_contain_text("Order #1")
    # Ravi has come back to the same payment.
    assert len(stripe.sessions) == 2
