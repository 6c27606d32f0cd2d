"""The page with a screen reader and without a pointer."""

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from conftest import settle
from tour import tour
from tour_desk import desk_tour


@pytest.mark.parametrize("tour", [tour, desk_tour])
@pytest.mark.parametrize("options", [{"color_scheme": "light"}, {"color_scheme": "dark", "locale": "hi-IN"}])
def test_axe_finds_nothing_on_any_view(server, person, tour, options):
    asha = person("Asha", reduced_motion="reduce", **options)
    found = {}
    for name in tour(asha.page, server):
        settle(asha.page)
        if (results := Axe().run(asha.page)).violations_count:
            found[name] = results.generate_report()
    assert found == {}


@pytest.mark.parametrize("width", [360, 768, 1024])
def test_the_desk_fits_on_phones_and_tablets(server, person, width):
    staff = person("Staff", viewport={"width": width, "height": 800}, locale="hi-IN")
    out = {}
    for name in desk_tour(staff.page, server):
        if (wide := staff.page.evaluate("document.documentElement.scrollWidth")) > width:
            out[name] = wide
    assert out == {}


@pytest.mark.parametrize(("direction", "locale", "size"), [("ltr", "hi-IN", "125%"), ("rtl", "en-IN", "100%")])
def test_nothing_sticks_out_of_a_small_screen(server, person, direction, locale, size):
    asha = person("Asha", viewport={"width": 320, "height": 640}, locale=locale)
    out = {}
    for name in tour(asha.page, server):
        width = asha.page.evaluate(
            """([direction, size]) => {
              const root = document.documentElement;
              root.dir = direction;
              root.style.fontSize = size;
              return root.scrollWidth;
            }""",
            [direction, size],
        )
        if width > 320:
            out[name] = width
    assert out == {}


def test_an_order_by_keyboard_alone(server, person):
    asha = person("Asha")
    keys = asha.page.keyboard

    def reach(name: str) -> None:
        """Tabs to the element with this accessible name."""
        wanted = asha.page.get_by_role("button", name=name, exact=True).last
        wanted.wait_for()
        for _ in range(200):
            if wanted.evaluate("element => element === document.activeElement"):
                return
            keys.press("Tab")
        raise AssertionError(f"nobody comes to {name} by Tab")

    asha.page.goto(server.url)
    reach("Invite")
    keys.press("Enter")
    asha.page.get_by_label("Your name").last.wait_for()
    keys.type("Asha")
    keys.press("Enter")
    asha.page.locator(".link").wait_for()
    keys.press("Escape")
    reach("Add Samosa")
    keys.press("Enter")
    expect(asha.cart).to_contain_text("Samosa")
    reach("Checkout")
    keys.press("Enter")
    reach("Place order")
    keys.press("Enter")
    expect(asha.page.locator("order-receipt")).to_contain_text("Samosa")


def test_what_others_do_is_said_to_screen_readers(server, person):
    asha, ravi = person("Asha"), person("Ravi")
    link = asha.begin(server)
    asha.add("Samosa")
    # Records all announcements to screen readers, in order.
    asha.page.evaluate(
        """() => {
          window.said = [];
          const place = document.querySelector("[aria-live=polite]");
          new MutationObserver(() => said.push(place.textContent)).observe(place, { childList: true });
        }"""
    )
    ravi.follow(link, "Dal Makhani")
    expect(asha.cart).to_contain_text("Dal Makhani")
    ravi.page.get_by_role("button", name="I'm done").click()
    asha.wait("said.includes('Ravi is done choosing')")
    assert "Ravi added Dal Makhani" in asha.page.evaluate("said")
