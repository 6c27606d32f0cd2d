"""The desk in several tabs of one browser, and on a network that loses its requests."""

import pytest
from playwright.sync_api import Page, expect

from conftest import Person, Server, idle, until
from desks import line, send_order

BASE = "/v1/tenants/t"

# Counts the streams that a tab has open.
STREAMS = """
const send = fetch;
window.streams = 0;
window.fetch = (path, options) => {
  if (`${path}`.endsWith("/events")) {
    streams++;
    options.signal.addEventListener("abort", () => streams--);
  }
  return send(path, options);
};
"""


def open_tab(server: Server, staff: Person) -> Page:
    page = staff.tab()
    page.goto(f"{server.url}/at/t/desk")
    expect(idle(page).locator(".card").first).to_be_visible()
    return page


def leader(pages: list[Page]) -> Page:
    """Waits until exactly one tab has a stream."""
    return until(lambda: len(found := [page for page in pages if page.evaluate("streams")]) == 1 and found[0])


def test_tabs_share_one_stream_and_go_on_when_its_tab_closes_or_hangs(server, staff):
    send_order(server, line("Dal"))
    staff.context.add_init_script(STREAMS)
    pages = [open_tab(server, staff) for _ in range(7)]

    def reaches_all(dish: str) -> None:
        send_order(server, line(dish))
        for page in pages:
            expect(page.locator(".card", has_text=dish)).to_be_visible()

    reaches_all("Naan")
    pages.remove(first := leader(pages))
    first.close()
    reaches_all("Roti")
    # A tab that stops without a word, and comes back.
    pages.remove(second := leader(pages))
    debugger = staff.context.new_cdp_session(second)
    debugger.send("Debugger.enable")
    debugger.send("Debugger.pause")
    reaches_all("Lassi")
    debugger.detach()
    pages.append(second)
    reaches_all("Chai")
    expect(second.locator(".card")).to_have_count(5)
    assert leader(pages).evaluate("streams") == 1


def test_the_menu_shows_what_has_changed_before_the_stream_began(server, staff):
    server.ask("PUT", f"{BASE}/menu", {"dishes": [{"id": "dal", "name": "Dal", "type": "veg", "price": 100}]})
    streams = []
    staff.context.route(f"**{BASE}/events", lambda route: streams.append(route))
    page = staff.page
    page.goto(f"{server.url}/at/t/desk#menu")
    expect(page.get_by_role("switch", name="Available: Dal")).to_be_visible()
    server.ask("PATCH", f"{BASE}/menu/dishes/dal", {"available": False})
    until(lambda: page.evaluate("true") and streams)[0].continue_()
    expect(page.get_by_role("switch", name="Sold out: Dal")).to_be_visible()


@pytest.fixture
def held(server, staff) -> Page:
    """A desk whose stream never opens, and whose taps never arrive."""
    send_order(server, line("Dal"))
    staff.context.route(f"**{BASE}/events", lambda _: None)
    # It is pending until its first attempt has ended.
    staff.context.route(f"**{BASE}/events", lambda route: route.abort(), times=1)
    staff.context.route(f"**{BASE}/orders/*/status", lambda _: None)
    staff.context.clock.install()
    return open_tab(server, staff)


def test_orders_come_without_a_stream(server, staff, held):
    send_order(server, line("Naan"))
    staff.context.clock.fast_forward(10_000)
    expect(held.locator(".card", has_text="Naan")).to_be_visible()


def test_a_card_says_that_its_tap_has_not_arrived(staff, held):
    held.get_by_role("button", name="Accept #1").click()
    staff.context.clock.fast_forward(6000)
    expect(held.locator(".card")).to_contain_text("That did not go through")
    staff.context.unroute(f"**{BASE}/orders/*/status")
    held.get_by_role("button", name="Accept #1").click()
    expect(held.get_by_role("button", name="Cook #1")).to_be_visible()
    expect(held.locator(".card")).not_to_contain_text("did not go through")
