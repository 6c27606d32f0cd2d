"""The page with a bad network or a large order."""

import pytest
from playwright.sync_api import expect

from blackbox import Tunnel
from conftest import ENTER

FILL = """
async ([code, count]) => {
  const room = await enter(code, "Ravi");
  for (let start = 0; start < count; start += 50) {
    const dishes = Array(Math.min(50, count - start)).fill({ dishName: "Samosa", dishType: "veg", price: 45 });
    await Promise.all(dishes.map((dish) => room.addItem(dish)));
  }
  window.room = room;
}
"""


@pytest.mark.long
def test_a_tunnel_of_twenty_seconds(server, person):
    tunnel = Tunnel(server.port)
    asha, ravi = person("Asha"), person("Ravi")
    link = asha.begin(server, "Samosa")
    ravi.follow(link.replace(server.url, tunnel.url), "Dal Makhani")
    expect(asha.cart).to_contain_text("Dal Makhani")
    tunnel.is_open.clear()
    ravi.add("Palak Paneer")
    asha.add("Chicken 65")
    # A change is visible at once, before the server has answered.
    expect(ravi.page.locator(".pending")).to_contain_text("Palak Paneer")
    expect(ravi.page.get_by_text("Reconnecting")).to_be_visible()
    ravi.page.wait_for_timeout(10_000)
    tunnel.is_open.set()
    expect(ravi.cart).to_contain_text("Chicken 65")
    expect(asha.cart.get_by_text("Palak Paneer")).to_have_count(1)
    expect(ravi.page.get_by_text("Reconnecting")).to_be_hidden()


@pytest.mark.long
def test_a_slow_network(server, person):
    tunnel = Tunnel(server.port, delay=0.2)
    asha, ravi = person("Asha"), person("Ravi")
    link = asha.invite(tunnel.url)
    asha.add("Samosa")
    ravi.follow(link, "Dal Makhani")
    ravi.add("Palak Paneer")
    expect(asha.cart).to_contain_text("Palak Paneer")


def test_of_five_hundred_dishes_only_the_one_that_changes_is_drawn(server, person):
    asha, ravi = person("Asha"), person("Ravi")
    link = asha.begin(server, "Samosa")
    ravi.page.goto(server.url)
    ravi.page.evaluate(ENTER)
    ravi.page.evaluate(FILL, [link.split("#")[1], 499])
    expect(asha.cart.locator(".item")).to_have_count(500)
    asha.page.evaluate(
        """() => {
          window.touched = new Set();
          const note = ({ target }) =>
            touched.add((target.nodeType === 1 ? target : target.parentElement).closest(".item"));
          const plates = document.querySelector("order-cart .plates");
          new MutationObserver((changes) => changes.forEach(note))
            .observe(plates, { subtree: true, childList: true, characterData: true });
        }"""
    )
    ravi.page.evaluate("room.setQuantity(room.order.items[250].id, 7)")
    asha.wait("[...touched].some((item) => item?.querySelector('output').textContent === '7')")
    assert asha.page.evaluate("[...touched].filter(Boolean).length") == 1
