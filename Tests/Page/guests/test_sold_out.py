"""The menu changes while a cart is open, and a host removes a guest."""

from playwright.sync_api import expect

from blackbox import start_cluster
from conftest import check, meet, more, press

OPERATOR = "o" * 32


def put_menu(server, *, dal=True, large=True, token=""):
    sizes = [{"name": "Small", "price": 150}, {"name": "Large", "price": 240}]
    curry = {"sizes": sizes if large else sizes[:1], "options": [{"name": "cashews", "price": 30}]}
    dishes = [
        {"id": "tea", "name": "Tea", "type": "veg", "price": 20},
        {"id": "dal", "name": "Dal", "type": "veg", "price": 100, "available": dal},
        {"id": "curry", "name": "Curry", "type": "veg", **curry},
    ]
    server.ask("PUT", "/v1/tenants/inn/menu", {"dishes": dishes}, token)


def test_what_is_sold_out_is_marked_and_must_be_changed_or_removed(server, person):
    put_menu(server)
    asha, ravi = person("Asha"), person("Ravi")
    meet(server, asha, ravi, ("Dal", "Tea"))
    # An extra in the note is neither free nor charged without a word.
    ravi.add("Curry")
    ravi.page.get_by_role("radio", name="Large").check()
    ravi.page.get_by_placeholder("Less spicy").fill("with cashews")
    ravi.page.get_by_role("button", name="₹240").click()
    press(ravi.page, "No, only this dish")
    expect(ravi.page.get_by_text("Your note asks for an add-on")).to_be_visible()
    ravi.page.get_by_role("checkbox", name="cashews").check()
    ravi.page.get_by_role("button", name="₹270").click()
    expect(asha.cart).to_contain_text("₹270")

    put_menu(server, dal=False, large=False)
    expect(ravi.page.get_by_text("Just sold out: Curry (Large)")).to_be_visible()
    asha.page.reload()
    expect(asha.page.locator(".bar")).to_contain_text("Just sold out: Dal")
    ravi.page.locator(".bar .open").click()
    expect(ravi.cart).to_contain_text("Sold out: Large")
    check(ravi.page)
    press(ravi.page, "Change")
    ravi.page.get_by_role("button", name="₹180").click()
    expect(asha.cart).not_to_contain_text("Large")

    press(asha.page, "Checkout")
    expect(asha.page.get_by_text("Not available right now: Dal")).to_be_visible()
    expect(asha.page.get_by_role("button", name="Place order")).to_be_hidden()
    press(asha.page, "Remove what is not available")
    press(asha.page, "Place order")
    expect(ravi.page.locator("order-receipt")).to_contain_text("₹200")


def test_a_dish_that_sells_out_during_a_failover_is_marked(serve, person, tmp_path):
    node, gateway = start_cluster(
        serve, "--store", f"sqlite:{tmp_path}/cluster.sqlite", "--admin-token", OPERATOR, nodes=1
    )
    gateway.wait_until_ready()
    put_menu(gateway, token=OPERATOR)
    asha = person("Asha")
    asha.begin(gateway, "Dal")
    asha.wait_for_dish("Dal")
    node.kill()
    put_menu(gateway, dal=False, token=OPERATOR)
    node.start()
    expect(asha.page.locator(".bar")).to_contain_text("Just sold out: Dal")


def test_the_receipt_names_what_the_deadline_has_left_out(server, person):
    put_menu(server)
    asha, ravi = person("Asha"), person("Ravi")
    meet(server, asha, ravi, ("Tea", "Dal"))
    put_menu(server, dal=False)
    expect(asha.cart).to_contain_text("Sold out")
    asha.page.evaluate("""async () => {
      const { Room } = await import("/page/latest/client/stonepot.js");
      const entry = JSON.parse(localStorage.getItem(`stonepot:entry:${location.pathname.split("/").at(-1)}`));
      const room = new Room(entry.roomUrl, { participant: { id: entry.participantId }, storage: null });
      await room.do("set_limits", { atDeadline: "finalize" });
      // A busy machine may miss a deadline that is so near.
      const set = (after) => room.do("set_deadline", { deadline: Date.now() + after }).catch(() => set(2 * after));
      await set(500);
    }""")
    told = ravi.page.get_by_text("Sold out, so removed and not charged: Dal (You)")
    expect(told).to_be_visible()
    ravi.page.reload()
    expect(told).to_be_visible()


def test_a_removed_guest_stays_out_until_the_host_makes_a_new_link(serve, person):
    server = serve("--auth", "token", "--token-secret", "x" * 32, "--admin-token", OPERATOR)
    server.ask("PUT", "/v1/tenants/inn", {"name": "The Inn", "guests": "anybody"}, OPERATOR)
    put_menu(server, token=OPERATOR)
    asha, ravi = person("Asha"), person("Ravi")
    link = meet(server, asha, ravi, ("Tea", "Dal"))
    ravi.expects(403)
    more(asha.page, "Host options")
    asha.page.get_by_role("button", name="Remove: Ravi").click()
    told = ravi.page.get_by_text("The host removed you")
    expect(ravi.page.locator("body.refused")).to_be_attached()
    expect(told).to_be_visible()
    ravi.page.reload()
    expect(told).to_be_visible()
    ravi.page.goto(link)
    expect(told).to_be_visible()

    more(asha.page, "Invite")
    press(asha.page, "Reset link")
    expect(asha.page.locator(".link")).not_to_have_text(link)
    ravi.page.goto("about:blank")
    ravi.page.goto(asha.page.locator(".link").inner_text())
    ravi.add("Dal")
    expect(asha.cart).to_contain_text("Dal")
