"""Browsers that are too old, block storage, or fail in a script."""

import pytest
from playwright.sync_api import expect

from inn import place

BLOCK_STORAGE = """for (const name of ["localStorage", "sessionStorage"]) {
  Object.defineProperty(window, name, { get() { throw new DOMException("blocked", "SecurityError"); } });
}"""

FILL_WITH_OLD_ORDERS = """() => {
  const order = { status: "active", updatedAt: Date.now() - 2 * 86_400_000 };
  for (let size = 100_000, count = 0; size >= 10; count++) {
    try {
      localStorage.setItem(`stonepot:order:old-${count}`, JSON.stringify({ order, me: "x".repeat(size) }));
    } catch {
      size /= 10;
    }
  }
}"""


@pytest.mark.cold
def test_an_order_needs_no_storage_and_survives_a_reload(server, person):
    asha = person("Asha")
    asha.page.add_init_script(BLOCK_STORAGE)
    asha.follow(server.url, "Samosa")
    asha.page.reload()
    asha.wait_for_dish("Samosa")
    expect(place(asha)).to_contain_text("Order #1")


@pytest.mark.cold
def test_a_storage_that_is_full_of_old_orders_still_stores_a_new_one(server, person):
    asha = person("Asha")
    asha.open(server.url)
    asha.page.evaluate(FILL_WITH_OLD_ORDERS)
    asha.follow(server.url, "Samosa")
    asha.page.reload()
    asha.wait_for_dish("Samosa")
    other_tab = asha.tab()
    other_tab.goto(server.url)
    expect(other_tab.get_by_role("link", name="Back to your order")).to_be_visible()


@pytest.mark.cold
@pytest.mark.parametrize(
    ("script", "path", "message"),
    [
        ("delete window.HTMLDialogElement", "/", "too old"),
        ("delete window.HTMLDialogElement", "/desk", "too old"),
        ("Map.groupBy = () => null.x", "/", "could not be loaded"),
    ],
)
def test_a_page_says_why_it_does_not_work(server, browser, script, path, message):
    with browser.new_context(service_workers="block") as context:
        page = context.new_page()
        page.add_init_script(script)
        page.goto(server.url + path)
        expect(page.get_by_role("alert").first).to_contain_text(message)
