"""The operators' page, with a cluster whose nodes die."""

import re
import subprocess

import pytest
from playwright.sync_api import expect

from blackbox import free_port, start_cluster
from conftest import BUILT, check

OPERATOR = "the operators' token of these tests"
WALL = {"viewport": {"width": 1920, "height": 1080}}


@pytest.fixture
def cluster(serve, tmp_path):
    """Two nodes and a gateway."""
    options = ["--store", f"sqlite:{tmp_path}/rooms.sqlite", "--admin-token", OPERATOR]
    *nodes, gateway = start_cluster(serve, *options, nodes=2)
    gateway.wait_until_ready()
    return nodes, gateway


def link(server) -> str:
    command = [BUILT, "admin", "view", "--url", server.url]
    return subprocess.run(
        command, env={"STONEPOT_ADMIN_TOKEN": OPERATOR}, check=True, capture_output=True, text=True
    ).stdout


def slots(page, node: str):
    return page.locator(f'.ring [data-node="{node}"]')


def card(page, name: str):
    return page.get_by_role("article").filter(has=page.get_by_role("heading", name=name))


@pytest.mark.long
def test_a_node_dies_and_the_others_take_its_slots(cluster, person):
    (first, _), gateway = cluster
    operator = person("Mina", **WALL)
    # Without a link, orders are not shown.
    operator.expects(401)
    operator.page.goto(f"{gateway.url}/operator")
    expect(operator.page.get_by_role("heading", name="All is well")).to_be_visible()
    expect(operator.page.get_by_text("No backups are made")).to_be_visible()
    operator.wait("document.querySelectorAll('.ring [data-node=\"node-1\"]').length > 300")
    first.kill()
    expect(slots(operator.page, "node-2")).to_have_count(1024)
    expect(operator.page.get_by_role("heading", name="Gone: node-1")).to_be_visible()
    expect(card(operator.page, "node-1")).to_contain_text("gone for")
    first.start()
    expect(operator.page.get_by_role("heading", name="All is well")).to_be_visible()
    operator.page.reload()
    expect(operator.page.locator(".history")).to_contain_text(re.compile(r"failovers?.*node-1\d+ (s|min) ago"))
    operator.wait("document.querySelectorAll('.ring [data-node=\"node-1\"]').length > 300")
    gateway.kill()
    expect(operator.page.get_by_text("No answer from the server")).to_be_visible()
    expect(card(operator.page, "node-1")).to_be_visible()


def test_a_node_is_drained_and_a_room_followed(cluster, person):
    _, gateway = cluster
    asha, operator = person("Asha"), person("Mina", **WALL)
    asha.begin(gateway, "Samosa")
    expect(asha.cart).to_contain_text("Samosa")
    expect(asha.cart.locator(".pending")).to_have_count(0)
    page = operator.page
    page.goto(link(gateway))
    card(page, "node-1").get_by_role("button", name="Drain").click()
    expect(page.get_by_role("dialog")).to_contain_text("to node-2")
    page.get_by_role("button", name="Drain it").click()
    expect(slots(page, "node-2")).to_have_count(1024)
    assert "spo_" not in page.url

    page.get_by_label("Find a room").focus()
    page.locator(".found li button").first.click()
    expect(page.locator(".journal li").first).to_contain_text("participant 1")
    asha.add("Dal Makhani")
    expect(page.locator(".journal li").first).to_contain_text("item added")
    expect(page.locator(".journal")).not_to_contain_text("Dal Makhani")
    page.get_by_label("Names and dishes").check()
    expect(page.locator(".journal")).to_contain_text("Dal Makhani")


def test_a_setting_that_differs_is_shown(cluster, serve, person, tmp_path):
    peer = f"127.0.0.1:{free_port()}"
    options = ["--store", f"sqlite:{tmp_path}/rooms.sqlite", "--join", peer, "--peer-listen", peer]
    serve(*options, "--admin-token", OPERATOR, "--name", "node-3", "--currency", "EUR/2", command="node")
    page = person("Mina", **WALL).page
    page.goto(link(cluster[1]))
    expect(page.get_by_text("node-1: --currency differs from that of node-3")).to_be_visible()
    expect(page.get_by_role("heading", name="Needs attention")).to_be_visible()


@pytest.mark.smoke
def test_recent_orders_are_shown_and_ages_ignore_the_device_clock(serve, person):
    server = serve()
    items = [{"dishName": "Dal", "dishType": "veg", "quantity": 1, "price": 100}]
    for tenant, orders in ("quiet", 1), ("busy", 2):
        server.ask("POST", f"/v1/tenants/{tenant}/customers", {"phone": "9876543210", "name": "Asha"})
        for _ in range(orders):
            order = {"phone": "9876543210", "orderType": "takeaway", "items": items}
            server.ask("POST", f"/v1/tenants/{tenant}/orders", order)
    page = person("Mina", **WALL).page
    page.clock.set_system_time("2090-01-01")
    page.goto(f"{server.url}/operator")
    expect(page.get_by_role("heading", name="3 orders")).to_be_visible()
    expect(page.locator(".history dt")).to_have_text(["busy", "quiet"])
    expect(card(page, "server")).to_contain_text(re.compile(r"up \d+ (s|min)"))


def test_a_restaurant_is_added(serve, person):
    server = serve("--admin-token", OPERATOR)
    page = person("Mina").page
    page.goto(link(server))
    page.get_by_role("button", name="Add a restaurant").click()
    page.get_by_role("button", name="Create the link").click()
    shown = page.locator("output.setup-link")
    expect(shown).to_contain_text(f"{server.url}/setup#")
    code = shown.inner_text().split("#")[1]
    assert server.ask("POST", "/v1/setup", {"code": code, "name": "Inn"})["staff"]["tenantId"] == "inn"


def test_axe_finds_nothing(cluster, person):
    operator = person("Mina")
    operator.page.goto(link(cluster[1]))
    expect(card(operator.page, "node-2")).to_be_visible()
    for scheme in ["light", "dark"]:
        operator.page.emulate_media(color_scheme=scheme)
        check(operator.page)
