"""The ways into the family's order, and the dishes that were chosen before."""

import json

import pytest
from playwright.sync_api import Page, WebSocketRoute, expect

from blackbox.clock import clock_ahead
from conftest import Person, check, idle, more, press, until
from inn import Inn, entry
from push_service import allow

VISITOR = "/v1/restaurants/t"

# Browsers pass a write to other tabs asynchronously. This delays that of a move until `writeMove()`.
DELAY_MOVE_WRITE = """
const { setItem } = Storage.prototype;
Storage.prototype.setItem = function (key, value) {
  const write = () => setItem.call(this, key, value);
  if (String(value).includes('"movedTo"')) window.writeMove = write;
  else write();
};
"""


class Family:
    """Asha's circle, which she uses over the API."""

    def __init__(self, inn: Inn, *members: Person) -> None:
        self.inn, self.menu = inn, f"{inn.server.url}/at/t/"
        self.id = self.ask("/circles", {"name": "Family", "memberName": "Asha"})["id"]
        self.link = self.ask(f"/circles/{self.id}/invitations", {})["url"]
        for one in members:
            one.open(self.link)
            one.page.get_by_label("Your name").fill(one.name)
            press(one.page, "Join group")
            expect(one.page.locator(".circles h4")).to_have_text("Family")

    def ask(self, path: str, body: dict | None = None) -> dict:
        return self.inn.server.ask("POST", VISITOR + path, body, "the secret of Asha's browser")

    def order(self) -> str:
        """Asha starts the order with a Dal. Returns its room."""
        self.seat = self.ask(f"/circles/{self.id}/order")
        self.do("add_item", dishName="Dal", quantity=1)
        return self.seat["sessionId"]

    def do(self, kind: str, **data: object) -> None:
        body = {"participantId": self.seat["participantId"], "type": kind, "data": data}
        self.inn.ask("POST", f"/collaborative-orders/{self.seat['sessionId']}/operations", body)


class HeldDishes:
    """Holds back the dishes that a tab's next pages send to a room, until `release`."""

    def __init__(self, page: Page) -> None:
        self.page, self.held, self.is_released = page, [], False
        page.route_web_socket("**/parties/**", self.connect)

    def connect(self, route: WebSocketRoute) -> None:
        server = route.connect_to_server()

        def send(message: str) -> None:
            if not self.is_released and json.loads(message)["type"] == "add_item":
                self.held.append((server, message))
            else:
                server.send(message)

        route.on_message(send)

    def wait(self) -> None:
        # Routes only run during a call to the browser. Unlike `evaluate`, this one survives a navigation.
        until(lambda: self.page.wait_for_timeout(1) or self.held)

    def release(self) -> None:
        self.is_released = True
        for server, message in self.held:
            server.send(message)


def state(inn: Inn, order: str) -> tuple[str, list[str]]:
    found = inn.ask("GET", f"/collaborative-orders/{order}")
    return found["status"], sorted(f"{item['addedByName']}: {item['dishName']}" for item in found["items"])


def quantities(inn: Inn, order: str) -> dict[str, list[int]]:
    items = inn.ask("GET", f"/collaborative-orders/{order}")["items"]
    return {one["dishName"]: [it["quantity"] for it in items if it["dishName"] == one["dishName"]] for one in items}


def order_id(inn: Inn, one: Person) -> str:
    """That of the running order on somebody's page."""
    room = entry(one)["sessionId"]

    def find() -> list[str]:
        running = inn.ask("GET", "/collaborative-orders")["collaborativeOrders"]
        return [order["id"] for order in running if order["sessionId"] == room]

    return until(find)[0]


def choose_alone(one: Person, family: Family, *dishes: str) -> str:
    one.open(family.menu)
    for dish in dishes:
        one.add(dish)
        one.wait_for_dish(dish)
    return order_id(family.inn, one)


def begin_move(one: Person, family: Family) -> HeldDishes:
    """A second tab opens the family's order, and stalls while it moves the dishes."""
    # Other tabs know a cart once it is stored, which a reload does at the latest.
    one.open(one.page.url)
    mover = HeldDishes(one.tab())
    mover.page.goto(f"{family.menu}me?circle={family.id}")
    mover.wait()
    one.page.bring_to_front()
    return mover


def test_add_asks_also_if_the_family_has_begun_since_the_menu_was_opened(serve, person):
    inn, ravi = Inn(serve), person("Ravi")
    family = Family(inn, ravi)
    ravi.open(family.menu)
    room = family.order()
    ravi.add("Lassi")
    expect(ravi.page.get_by_role("dialog")).to_contain_text("Family is ordering now")
    check(ravi.page)
    press(ravi.page, "Close")
    ravi.add("Samosa")
    press(ravi.page, "Order with Family")
    ravi.wait_for_dish("Samosa")
    assert state(inn, room) == ("active", ["Asha: Dal", "Ravi: Samosa"])


def test_an_order_on_ones_own_stays_apart_until_its_dishes_are_moved(serve, person):
    inn, ravi = Inn(serve), person("Ravi")
    family = Family(inn, ravi)
    room = family.order()
    ravi.open(family.menu)
    ravi.add("Lassi")
    press(ravi.page, "Order on my own")
    ravi.wait_for_dish("Lassi")
    own = order_id(inn, ravi)
    press(ravi.page, "Join order")
    expect(ravi.page.locator(".now")).to_contain_text("In your own cart: Lassi")
    assert (state(inn, room), state(inn, own)) == (("active", ["Asha: Dal"]), ("active", ["Ravi: Lassi"]))
    press(ravi.page, "Move here")
    until(lambda: ravi.page.evaluate("true") and state(inn, own)[0] == "cancelled")
    assert state(inn, room) == ("active", ["Asha: Dal", "Ravi: Lassi"])


@pytest.mark.parametrize("way", ["bar", "menu", "notification", "link"])
def test_dishes_come_along_once_by_each_way(serve, person, way):
    inn, ravi = Inn(serve), person("Ravi")
    family = Family(inn, ravi)
    own = choose_alone(ravi, family, "Lassi", "Samosa")
    room = family.order()
    if way == "notification":
        ravi.page.goto(f"{family.menu}me?circle={family.id}")
    elif way == "link":
        ravi.page.goto(inn.ask("POST", f"/collaborative-orders/{room}/invitations", {})["url"])
    else:
        ravi.open(ravi.page.url if way == "bar" else family.menu)
        press(ravi.page, "Join order")
    expect(ravi.page.locator(".toast")).to_have_text("Moved from your own cart: Lassi and Samosa")
    until(lambda: ravi.page.evaluate("true") and state(inn, own)[0] == "cancelled")
    ravi.open(ravi.page.url)
    assert state(inn, room) == ("active", ["Asha: Dal", "Ravi: Lassi", "Ravi: Samosa"])


def test_a_cart_to_which_others_are_invited_stays(serve, person):
    inn, ravi = Inn(serve), person("Ravi")
    family = Family(inn, ravi)
    own = choose_alone(ravi, family, "Lassi")
    more(ravi.page, "Invite")
    ravi.page.locator(".link").wait_for()
    family.order()
    ravi.open(ravi.page.url)
    expect(ravi.page.locator(".now")).to_contain_text("Family is ordering now", use_inner_text=True)
    press(ravi.page, "Checkout")
    ravi.page.get_by_role("alert").get_by_role("button", name="Join order").click()
    expect(ravi.page.locator(".now")).to_contain_text("In your own cart: Lassi")
    assert state(inn, own) == ("active", ["Ravi: Lassi"])
    for url in [ravi.page.url, family.menu]:
        ravi.open(url)
        more(ravi.page, "Back to your order")
        expect(ravi.cart).to_contain_text("Lassi")


def test_a_cart_whose_dishes_have_moved_leads_to_them(serve, person):
    inn, ravi = Inn(serve), person("Ravi")
    family = Family(inn, ravi)
    choose_alone(ravi, family, "Lassi")
    own, other_tab = ravi.page.url, ravi.tab()
    other_tab.goto(own)
    ravi.page.bring_to_front()
    press(ravi.page, "Order with Family")
    expect(ravi.page.locator(".toast")).to_contain_text("Moved from your own cart")
    shared = ravi.page.url
    other_tab.bring_to_front()
    other_tab.wait_for_url(shared)
    other_tab.close()
    ravi.page.go_back(wait_until="commit")
    ravi.page.wait_for_url(shared)
    expect(idle(ravi.page).locator("order-cart .item")).to_have_count(1)


def test_a_tab_follows_its_dishes_also_if_the_cancellation_arrives_first(serve, person):
    inn, ravi = Inn(serve), person("Ravi")
    family = Family(inn, ravi)
    choose_alone(ravi, family, "Lassi")
    other_tab = ravi.tab()
    other_tab.goto(ravi.page.url)
    ravi.page.add_init_script(DELAY_MOVE_WRITE)
    ravi.page.bring_to_front()
    press(ravi.page, "Order with Family")
    expect(ravi.page.locator(".toast")).to_contain_text("Moved from your own cart")
    other_tab.bring_to_front()
    expect(other_tab.locator("order-receipt")).to_contain_text("cancelled")
    ravi.page.evaluate("writeMove()")
    other_tab.wait_for_url(ravi.page.url)
    expect(idle(other_tab).locator("order-cart .item")).to_have_count(1)
    other_tab.close()


def test_a_move_goes_on_after_a_reload(serve, person):
    inn, ravi = Inn(serve), person("Ravi")
    family = Family(inn, ravi)
    own = choose_alone(ravi, family, "Lassi", "Samosa")
    room, dishes = family.order(), HeldDishes(ravi.page)
    ravi.page.goto(f"{family.menu}me?circle={family.id}")
    dishes.wait()
    dishes.held, dishes.is_released = [], True
    ravi.page.reload()
    until(lambda: ravi.page.evaluate("true") and state(inn, own)[0] == "cancelled")
    assert state(inn, room) == ("active", ["Asha: Dal", "Ravi: Lassi", "Ravi: Samosa"])
    expect(idle(ravi.page).locator("order-cart .item")).to_have_count(3)


def test_two_tabs_move_each_dish_once(serve, person):
    inn, ravi = Inn(serve), person("Ravi")
    family = Family(inn, ravi)
    own = choose_alone(ravi, family, "Lassi", "Samosa")
    room, tabs = family.order(), [HeldDishes(ravi.page), HeldDishes(ravi.tab())]
    for tab in tabs:
        tab.page.goto(f"{family.menu}me?circle={family.id}")
        tab.wait()
    # The tabs share an outbox, so the second one may only have sent a dish of the first so far.
    ravi.wait("Object.values(localStorage).filter((text) => text.includes('add_item')).length === 4")
    for tab in tabs:
        tab.release()
        tab.page.bring_to_front()
        expect(tab.page.locator(".toast")).to_have_text("Moved from your own cart: Lassi and Samosa")
        expect(idle(tab.page).locator("order-cart .item")).to_have_count(3)
    assert state(inn, own)[0] == "cancelled"
    assert state(inn, room) == ("active", ["Asha: Dal", "Ravi: Lassi", "Ravi: Samosa"])


def test_changes_to_a_cart_during_its_move_come_along(serve, person):
    inn, ravi = Inn(serve), person("Ravi")
    family = Family(inn, ravi)
    choose_alone(ravi, family, "Lassi", "Mutton Curry")
    room, mover = family.order(), begin_move(ravi, family)
    ravi.add("Samosa")
    press(ravi.page, "One more: Lassi")
    press(ravi.page, "One less: Mutton Curry")
    idle(ravi.page).wait_for(state="attached")
    mover.release()
    until(lambda: mover.page.evaluate("true") and quantities(inn, room) == {"Dal": [1], "Lassi": [2], "Samosa": [1]})


def test_a_cart_that_is_placed_during_its_move_is_not_ordered_twice(serve, person):
    inn, ravi = Inn(serve), person("Ravi")
    family = Family(inn, ravi)
    own = choose_alone(ravi, family, "Lassi")
    room, mover = family.order(), begin_move(ravi, family)
    body = {"participantId": entry(ravi)["participantId"], "type": "finalize", "data": {}}
    inn.ask("POST", f"/collaborative-orders/{own}/operations", body)
    mover.release()
    idle(mover.page).wait_for(state="attached")
    assert (state(inn, own), state(inn, room)) == (("finalized", ["Ravi: Lassi"]), ("active", ["Asha: Dal"]))


def test_an_older_tab_with_the_menu_adds_to_where_the_dishes_have_moved(serve, person):
    inn, ravi = Inn(serve), person("Ravi")
    family = Family(inn, ravi)
    own = choose_alone(ravi, family, "Lassi")
    ravi.open(family.menu)
    room, other_tab = family.order(), ravi.tab()
    other_tab.goto(f"{family.menu}me?circle={family.id}")
    until(lambda: state(inn, own)[0] == "cancelled")
    ravi.page.bring_to_front()
    ravi.wait("Object.values(localStorage).some((text) => text.includes('movedTo'))")
    ravi.add("Samosa")
    ravi.page.wait_for_url(other_tab.url)
    ravi.wait_for_dish("Samosa")
    assert state(inn, room) == ("active", ["Asha: Dal", "Ravi: Lassi", "Ravi: Samosa"])


def test_changes_that_reach_a_cart_after_its_move_follow_once(serve, person):
    inn, ravi = Inn(serve), person("Ravi")
    family = Family(inn, ravi)
    own = choose_alone(ravi, family, "Lassi")
    room, own_url, stalled = family.order(), ravi.page.url, HeldDishes(ravi.page)
    mover = begin_move(ravi, family)
    ravi.add("Samosa")
    stalled.wait()
    ravi.page.get_by_role("button", name="One more: Lassi").first.click()
    mover.release()
    until(lambda: mover.page.evaluate("true") and state(inn, own)[0] == "cancelled")
    stalled.release()
    ravi.page.wait_for_url(mover.page.url)
    until(lambda: ravi.page.evaluate("true") and quantities(inn, room) == {"Dal": [1], "Lassi": [2], "Samosa": [1]})

    ravi.page.get_by_role("button", name="One less: Samosa").first.click()
    until(lambda: ravi.page.evaluate("true") and len(state(inn, room)[1]) == 2)
    ravi.page.goto(own_url, wait_until="commit")
    ravi.page.wait_for_url(mover.page.url)
    expect(idle(ravi.page).locator("order-cart .item")).to_have_count(2)


def test_changes_of_a_tab_that_was_closed_after_a_move_follow_with_the_next_visit(serve, person):
    inn, ravi = Inn(serve), person("Ravi")
    family = Family(inn, ravi)
    own = choose_alone(ravi, family, "Lassi", "Mutton Curry")
    # This tab hears nothing from its room any more.
    ravi.page.route_web_socket("**/parties/**", lambda _: None)
    room, other_tab = family.order(), ravi.tab()
    ravi.page.reload()
    expect(ravi.cart).to_contain_text("Lassi")
    other_tab.goto(f"{family.menu}me?circle={family.id}")
    until(lambda: ravi.page.evaluate("true") and state(inn, own)[0] == "cancelled")
    idle(other_tab).wait_for(state="attached")
    ravi.page.bring_to_front()
    ravi.add("Samosa")
    ravi.page.get_by_role("button", name="One less: Mutton Curry").first.click()
    ravi.wait("Object.keys(localStorage).filter((key) => key.includes(':operation:')).length === 2")
    ravi.page.goto(f"{inn.server.url}/healthz")
    until(lambda: other_tab.evaluate("Object.values(localStorage).some((text) => text.includes('remove_item'))"))
    other_tab.reload()
    until(lambda: other_tab.evaluate("true") and quantities(inn, room) == {"Dal": [1], "Lassi": [1], "Samosa": [1]})


def test_a_locked_cart_is_not_offered_for_a_dish(serve, person):
    inn, ravi = Inn(serve), person("Ravi")
    family = Family(inn, ravi)
    family.order()
    family.do("lock")
    ravi.open(family.menu)
    ravi.add("Lassi")
    expect(ravi.page.locator("dialog .inside > :not(header)")).to_have_text(
        ["In the order: Asha · Cart locked", "Order on my own"]
    )


def test_a_dish_that_is_refused_stays_in_its_own_cart(serve, person):
    inn, ravi = Inn(serve), person("Ravi")
    family = Family(inn, ravi)
    own = choose_alone(ravi, family, "Lassi", "Mutton Curry")
    room = family.order()
    family.do("set_limits", maxPerPerson=250)
    ravi.page.goto(f"{family.menu}me?circle={family.id}")
    expect(ravi.page.locator(".toast")).to_contain_text("over the limit")
    until(lambda: ravi.page.evaluate("true") and state(inn, own) == ("active", ["Ravi: Mutton Curry"]))
    assert state(inn, room) == ("active", ["Asha: Dal", "Ravi: Lassi"])


def test_a_cart_that_was_placed_elsewhere_does_not_come_along(serve, person):
    inn, ravi = Inn(serve), person("Ravi")
    family = Family(inn, ravi)
    own = choose_alone(ravi, family, "Lassi")
    seat = entry(ravi)
    finalize = {"participantId": seat["participantId"], "type": "finalize", "data": {}}
    ravi.open(family.menu)
    inn.ask("POST", f"/collaborative-orders/{own}/operations", finalize)
    room = family.order()
    ravi.page.goto(f"{family.menu}me?circle={family.id}")
    ravi.page.wait_for_url(f"**/order/{room}")
    ravi.wait(f"JSON.parse(localStorage['stonepot:order:{seat['sessionId']}']).order.status === 'finalized'")
    idle(ravi.page).wait_for(state="attached")
    assert state(inn, room) == ("active", ["Asha: Dal"])


@pytest.mark.service_worker
def test_the_host_sees_who_has_not_come_and_reminds_them(serve, person, pushes):
    inn, ravi, nani = Inn(serve, "--webhook-private-addresses"), person("Ravi"), person("Nani")
    allow(nani, pushes)
    family = Family(inn, ravi, nani)
    press(nani.page, "Notify me when my group orders")
    expect(nani.page.get_by_text("Notifications are on")).to_be_visible()
    press(ravi.page, "Order with Family")
    absent = ravi.page.locator(".absent")
    expect(absent).to_contain_text("Asha and Nani")
    family.order()
    expect(absent.locator(".who")).to_have_text("Nani")
    until(lambda: len(pushes.pushes) == 1)
    press(ravi.page, "Checkout")
    expect(ravi.page.get_by_role("alert").first).to_contain_text("Not here yet: Nani")
    press(ravi.page, "Close")
    absent.click()
    expect(ravi.page.locator(".toast")).to_have_text("Reminder sent to Nani")
    until(lambda: len(pushes.pushes) == 2)


@pytest.mark.parametrize(
    ("answer", "dishes"),
    [("Discard it and start a new order", []), ("Continue with that cart", ["Asha: Dal"])],
)
def test_an_abandoned_cart_is_not_ordering_now(serve, person, monkeypatch, answer, dishes):
    inn, ravi = Inn(serve), person("Ravi")
    family = Family(inn, ravi)
    family.order()
    inn.server.kill()
    with monkeypatch.context() as later:
        for name, value in clock_ahead("11h").items():
            later.setenv(name, value)
        inn.server.start()
    ravi.open(family.menu)
    expect(ravi.page.locator(".now")).to_have_text("With AshaOrder with Family")
    press(ravi.page, "Order with Family")
    expect(ravi.page.get_by_role("dialog")).to_contain_text("1 item · Asha")
    check(ravi.page)
    press(ravi.page, answer)
    expect(ravi.page.get_by_text("Ordering with Family")).to_be_visible()
    assert state(inn, order_id(inn, ravi)) == ("active", dishes)
