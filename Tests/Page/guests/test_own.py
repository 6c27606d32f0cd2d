"""A customer's own page, opened by the link that the restaurant sends."""

import pytest
from playwright.sync_api import expect

from tour import introduce_customers


@pytest.mark.smoke
def test_circles_and_past_orders(server, person):
    asha, ravi = person("Asha"), person("Ravi")
    links = introduce_customers(server)
    asha.page.goto(links["Asha"])
    # Ravi has not accepted the invitation yet.
    expect(asha.page.get_by_text("No answer yet from number …11")).to_be_visible()
    assert "#" not in asha.page.url
    # An earlier order can be placed again.
    asha.page.get_by_text("₹294.50").click()
    asha.page.get_by_role("button", name="Order all again").click()
    expect(asha.cart).to_contain_text("Dal Makhani")
    expect(asha.cart).to_contain_text("Samosa")
    # The first member who opens the page starts the circle's order.
    ravi.page.goto(links["Ravi"])
    ravi.page.get_by_role("button", name="I'm in").click()
    ravi.page.get_by_role("button", name="Order together").click()
    ravi.add("Samosa")
    expect(ravi.cart).to_contain_text("Samosa")
    expect(ravi.cart.locator(".pending")).to_have_count(0)
    asha.page.goto(f"{server.url}/at/~sample/me")
    expect(asha.page.get_by_text("With Ravi")).to_be_visible()
    asha.page.get_by_role("button", name="Join their order").click()
    expect(asha.cart).to_contain_text("Samosa")
