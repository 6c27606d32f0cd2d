"""What a newcomer finds after `make run`."""

import pytest
from playwright.sync_api import expect

from conftest import check, idle
from inn import place

SAMPLE = "/v1/tenants/~sample"


@pytest.mark.smoke
def test_the_empty_desk_leads_to_an_order_at_a_table_and_each_view_opens(serve, staff, person):
    server = serve("--sample-restaurant")
    desk = staff.page
    staff.open(f"{server.url}/desk")
    first = desk.get_by_role("region", name="Get your first order")
    expect(first.get_by_role("link", name="Order as a guest")).to_have_attribute("href", "/")
    check(desk)

    asha = person("Asha")
    asha.follow(first.get_by_role("link", name="Sit down at Table 1").get_attribute("href"), "Samosa")
    place(asha)
    expect(desk.locator(".board")).to_contain_text("Samosa")
    expect(first).to_be_hidden()
    for view, text in [
        ("Tables", "Table 4"),
        ("Groups", "Ordering now"),
        ("Payments", "₹45"),
        ("Menu", "Import your menu"),
        ("Customers", "Type part of a name"),
        ("Reports", "₹45"),
        ("Settings", "Opening hours"),
    ]:
        desk.get_by_role("link", name=view).first.click()
        expect(idle(desk).locator("main")).to_contain_text(text, use_inner_text=True)


def test_the_sample_is_prepared_only_on_request_and_only_in_a_new_store(serve):
    def state(server) -> tuple:
        tables = [code["table"] for code in server.ask("GET", f"{SAMPLE}/tables")["invitations"]]
        types = server.ask("GET", f"{SAMPLE}/settings").get("service", {}).get("orderTypes", ["dine-in"])
        return sorted(tables), types, server.ask("GET", f"{SAMPLE}/payment-settings")["ways"]

    def restart(server) -> None:
        server.kill()
        server.options = ("--sample-restaurant",)
        server.start()

    used = serve()
    used.ask("PUT", "/v1/tenants/inn/menu", {"dishes": []})
    restart(used)
    assert state(used) == ([], ["dine-in"], [])

    new = serve("--sample-restaurant")
    assert state(new) == (["1", "2", "3", "4"], ["dine-in", "takeaway", "delivery"], ["till"])
    new.ask("PATCH", f"{SAMPLE}/payment-settings", {"ways": []})
    restart(new)
    assert state(new)[2] == []
