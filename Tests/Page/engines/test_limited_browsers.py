"""Browsers that are too old, block storage, or fail in a script."""

import pytest
from playwright.sync_api import expect

from inn import place

BLOCK_STORAGE = """for (const name of ["localStorage", "sessionStorage"]) {
  Object.defineProperty(window, name, { get() { throw new DOMException("blocked", "SecurityError"); } });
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
