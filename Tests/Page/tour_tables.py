"""The desk's views of tables, for the tour of the desk."""

from collections.abc import Callable, Iterator

from playwright.sync_api import Page

from bills import BASE, SETTINGS
from conftest import Server, until
from parties import Party


def tables_tour(page: Page, server: Server, press: Callable[[str], None]) -> Iterator[str]:
    """Table 4 wants the bill for two rounds, and the guests of table 9 have left without paying."""

    def close() -> None:
        page.locator(".inside > header > button").last.click()

    server.ask("PATCH", SETTINGS, {"kitchenBegins": "finalized"})
    guests = page.context.new_page()
    Party(guests, server, server.ask("PUT", f"{BASE}/tables/9")["url"]).order({"Sam": "Samosa"})
    server.ask("POST", f"{BASE}/tables/9/clear")
    four = Party(guests, server, server.ask("PUT", f"{BASE}/tables/4")["url"])
    four.order({"Farah": "Paneer Tikka", "Arjun": "Chicken 65", "आशा दीदी": "Samosa"})
    four.order({"Arjun": "Dal Makhani", "Priya": "Mango Lassi"})
    # A round that reaches the records later would take the request back.
    until(lambda: any(len(one["rounds"]) == 2 for one in server.ask("GET", f"{BASE}/sittings")["sittings"]))
    four.ask("Farah", "POST", "/sitting/bill-request", {})
    guests.close()
    service = server.ask("GET", f"{BASE}/settings").get("service", {})
    server.ask("PATCH", f"{BASE}/settings", {"service": service | {"staffOpenTables": True}})
    page.locator("[data-view=tables]").click()
    page.locator(".seats .bill_requested").wait_for()
    page.locator(".seats .free button").first.wait_for()
    yield "tables"
    press("tableCodes")
    page.locator("dialog li").first.wait_for()
    yield "codes"
    close()
    page.locator(".bill-calls a").click()
    page.locator(".everybody button").first.wait_for()
    yield "sitting"
    press("split")
    page.locator(".till-split").wait_for()
    yield "splitting"
    close()
    server.ask("POST", f"{BASE}/tables/4/clear")
    page.locator(".bill-calls").wait_for(state="hidden")
