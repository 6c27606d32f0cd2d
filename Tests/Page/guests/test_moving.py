"""Dishes that were chosen alone move into an order with others."""

import json
from collections.abc import Callable

import pytest
from playwright.sync_api import Page, WebSocketRoute, expect

from conftest import Person, idle, more, press, until
from families import Family, invitation_url, operate, order_id, read_order, state
from inn import Inn, entry

# Browsers pass a write to other tabs asynchronously. This delays that of a move until `writeMove()`.
DELAY_MOVE_WRITE = """
const { setItem } = Storage.prototype;
Storage.prototype.setItem = function (key, value) {
  const write = () => setItem.call(this, key, value);
  if (String(value).includes('"movedTo"')) window.writeMove = write;
  else write();
};
"""


def until_routed(page: Page, condition: Callable[[], object]) -> None:
    """Routes only run during a call to the browser. Unlike `evaluate`, this one survives a navigation."""
    until(lambda: page.wait_for_timeout(1) or condition())


class HeldDishes:
    """Holds back the dishes that a tab's next pages send to a room, and all that follows them, until `release`."""

    def __init__(self, page: Page) -> None:
        self.page, self.held, self.is_released = page, [], False
        page.route_web_socket("**/parties/**", self.connect)

    def connect(self, route: WebSocketRoute) -> None:
        server = route.connect_to_server()

        def send(message: str) -> None:
            is_behind = any(other is server for other, _ in self.held)
            if not self.is_released and (is_behind or json.loads(message)["type"] == "add_item"):
                self.held.append((server, message))
            else:
                server.send(message)

        route.on_message(send)

    def wait(self) -> None:
        until_routed(self.page, lambda: self.held)

    def release(self) -> None:
        self.is_released = True
        for server, message in self.held:
            server.send(message)


def quantities(inn: Inn, order: str) -> dict[str, list[int]]:
    items = read_order(inn, order)["items"]
    return {one["dishName"]: [it["quantity"] for it in items if it["dishName"] == one["dishName"]] for one in items}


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
    until_routed(ravi.page, lambda: state(inn, own)[0] == "cancelled")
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
        ravi.page.goto(invitation_url(inn, room))
    else:
        ravi.open(ravi.page.url if way == "bar" else family.menu)
        press(ravi.page, "Join order")
    expect(ravi.page.locator(".toast")).to_have_text("Moved from your own cart: Lassi and Samosa")
    until_routed(ravi.page, lambda: state(inn, own)[0] == "cancelled")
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


def test_a_cart_stays_also_after_its_host_has_tried_its_invitation(serve, person):
    inn, ravi = Inn(serve), person("Ravi")
    family = Family(inn, ravi)
    own = choose_alone(ravi, family, "Lassi")
    more(ravi.page, "Invite")
    ravi.page.locator(".link").wait_for()
    ravi.open(entry(ravi)["invitation"]["url"])
    ravi.wait_for_dish("Lassi")
    ravi.open(invitation_url(inn, family.order()))
    expect(ravi.page.locator(".now")).to_contain_text("In your own cart: Lassi")
    assert state(inn, own) == ("active", ["Ravi: Lassi"])


def test_an_order_that_the_others_have_left_is_not_moved_into_another(serve, person):
    inn, ravi = Inn(serve), person("Ravi")
    families, rooms, urls = [Family(inn, ravi), Family(inn)], [], []
    for family, dish in zip(families, ["Lassi", "Samosa"], strict=True):
        rooms.append(family.order())
        ravi.open(invitation_url(inn, rooms[-1]))
        ravi.add(dish)
        ravi.wait_for_dish(dish)
        urls.append(ravi.page.url)
    families[1].do("leave", removeItems=True)
    expect(ravi.cart).not_to_contain_text("Dal")
    ravi.open(urls[0])
    idle(ravi.page).wait_for(state="attached")
    assert state(inn, rooms[1]) == ("active", ["Ravi: Samosa"])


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


@pytest.mark.parametrize("way", ["notification", "link"])
def test_a_move_goes_on_after_a_reload(serve, person, way):
    inn, ravi = Inn(serve), person("Ravi")
    family = Family(inn, ravi)
    own = choose_alone(ravi, family, "Lassi", "Samosa")
    room, dishes = family.order(), HeldDishes(ravi.page)
    if way == "link":
        ravi.page.goto(invitation_url(inn, room))
    else:
        ravi.page.goto(f"{family.menu}me?circle={family.id}")
    dishes.wait()
    dishes.held, dishes.is_released = [], True
    ravi.page.reload()
    until_routed(ravi.page, lambda: state(inn, own)[0] == "cancelled")
    assert state(inn, room) == ("active", ["Asha: Dal", "Ravi: Lassi", "Ravi: Samosa"])
    expect(idle(ravi.page).locator("order-cart .item")).to_have_count(3)


def test_a_dish_that_sells_out_after_it_was_copied_leaves_its_cart(serve, person):
    inn, ravi = Inn(serve), person("Ravi")
    family = Family(inn, ravi)
    own = choose_alone(ravi, family, "Lassi")
    room, dishes = family.order(), HeldDishes(ravi.page)
    ravi.page.goto(f"{family.menu}me?circle={family.id}")
    dishes.wait()
    shared = ravi.page.url
    [(server, _), *_] = dishes.held
    server.on_message(lambda _: None)
    dishes.release()
    until_routed(ravi.page, lambda: len(state(inn, room)[1]) == 2)
    ravi.page.goto(f"{inn.server.url}/healthz")
    inn.ask("PATCH", "/menu/dishes/Lassi", {"available": False})
    ravi.page.goto(shared)
    until_routed(ravi.page, lambda: state(inn, own)[0] == "cancelled")
    assert state(inn, room) == ("active", ["Asha: Dal", "Ravi: Lassi"])


def test_a_line_comes_along_also_if_the_order_has_one_with_its_id(serve, person):
    inn, ravi = Inn(serve), person("Ravi")
    family = Family(inn, ravi)
    own = choose_alone(ravi, family, "Lassi")
    operate(inn, entry(ravi), own, "add_item", id="line-1", dishName="Samosa", quantity=1)
    ravi.wait_for_dish("Samosa")
    room = family.order()
    family.do("add_item", id="line-1", dishName="Samosa", quantity=1)
    ravi.page.goto(f"{family.menu}me?circle={family.id}")
    until_routed(ravi.page, lambda: state(inn, own)[0] == "cancelled")
    assert state(inn, room)[1] == ["Asha: Dal", "Asha: Samosa", "Ravi: Lassi", "Ravi: Samosa"]


def test_two_tabs_move_each_dish_once(serve, person):
    inn, ravi = Inn(serve), person("Ravi")
    family = Family(inn, ravi)
    own = choose_alone(ravi, family, "Lassi", "Samosa")
    room, tabs = family.order(), [HeldDishes(ravi.page), HeldDishes(ravi.tab())]
    for tab in tabs:
        tab.page.goto(f"{family.menu}me?circle={family.id}")
        tab.wait()
    # The tabs share an outbox, so the second one may only have sent a dish of the first so far.
    ravi.wait("Object.values(localStorage).filter((text) => /add_item|update_quantity/.test(text)).length === 4")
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
    until_routed(mover.page, lambda: quantities(inn, room) == {"Dal": [1], "Lassi": [2], "Samosa": [1]})


@pytest.mark.parametrize("change", [{"customization": "no ice"}, {"size": "Large", "price": 90}], ids=["note", "size"])
def test_a_line_that_is_edited_during_a_move_comes_along(serve, person, change):
    inn, ravi = Inn(serve), person("Ravi")
    family = Family(inn, ravi)
    sizes = [{"name": "Small", "price": 60}, {"name": "Large", "price": 90}]
    dishes = [{"name": "Dal", "price": 200}, {"name": "Lassi", "sizes": sizes}]
    inn.ask("PUT", "/menu", {"dishes": [{"id": dish["name"], "type": "veg", **dish} for dish in dishes]})
    own = choose_alone(ravi, family, "Dal")
    operate(inn, entry(ravi), own, "add_item", id="line-1", dishName="Lassi", size="Small", quantity=1)
    room, mover = family.order(), begin_move(ravi, family)
    operate(inn, entry(ravi), own, "update_item", itemId="line-1", **change)
    mover.release()
    until_routed(mover.page, lambda: change.items() <= read_order(inn, room)["items"][-1].items())
    assert quantities(inn, room) == {"Dal": [1, 1], "Lassi": [1]}


def test_a_cart_that_somebody_joins_during_its_move_stays_open(serve, person):
    inn, ravi, meera = Inn(serve), person("Ravi"), person("Meera")
    family = Family(inn, ravi)
    own = choose_alone(ravi, family, "Lassi")
    room, mover = family.order(), begin_move(ravi, family)
    meera.open(invitation_url(inn, own))
    meera.add("Samosa")
    meera.introduce()
    until_routed(mover.page, lambda: len(read_order(inn, own)["items"]) == 2)
    mover.release()
    until_routed(mover.page, lambda: state(inn, own) == ("active", ["Meera: Samosa"]))
    assert state(inn, room) == ("active", ["Asha: Dal", "Ravi: Lassi"])


def test_an_interrupted_move_is_only_offered_to_another_order(serve, person):
    inn, ravi = Inn(serve), person("Ravi")
    family, friends = Family(inn, ravi), Family(inn)
    own = choose_alone(ravi, family, "Lassi")
    family.order()
    begin_move(ravi, family).page.close()
    ravi.wait("Object.values(localStorage).some((text) => text.includes('add_item'))")
    room = friends.order()
    ravi.open(invitation_url(inn, room))
    expect(ravi.page.locator(".now")).to_contain_text("In your own cart: Lassi")
    assert (state(inn, own), state(inn, room)) == (("active", ["Ravi: Lassi"]), ("active", ["Asha: Dal"]))


def test_a_cart_that_is_placed_during_its_move_is_not_ordered_twice(serve, person):
    inn, ravi = Inn(serve), person("Ravi")
    family = Family(inn, ravi)
    own = choose_alone(ravi, family, "Lassi")
    room, mover = family.order(), begin_move(ravi, family)
    operate(inn, entry(ravi), own, "finalize")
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
    until_routed(mover.page, lambda: state(inn, own)[0] == "cancelled")
    stalled.release()
    ravi.page.wait_for_url(mover.page.url)
    until_routed(ravi.page, lambda: quantities(inn, room) == {"Dal": [1], "Lassi": [2], "Samosa": [1]})

    ravi.page.get_by_role("button", name="One less: Samosa").first.click()
    until_routed(ravi.page, lambda: len(state(inn, room)[1]) == 2)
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
    until_routed(ravi.page, lambda: state(inn, own)[0] == "cancelled")
    idle(other_tab).wait_for(state="attached")
    ravi.page.bring_to_front()
    ravi.add("Samosa")
    ravi.page.get_by_role("button", name="One less: Mutton Curry").first.click()
    ravi.wait("Object.keys(localStorage).filter((key) => key.includes(':operation:')).length === 2")
    ravi.page.goto(f"{inn.server.url}/healthz")
    until(lambda: other_tab.evaluate("Object.values(localStorage).some((text) => text.includes('remove_item'))"))
    other_tab.reload()
    until_routed(other_tab, lambda: quantities(inn, room) == {"Dal": [1], "Lassi": [1], "Samosa": [1]})


def test_a_dish_that_is_refused_stays_in_its_own_cart(serve, person):
    inn, ravi = Inn(serve), person("Ravi")
    family = Family(inn, ravi)
    own = choose_alone(ravi, family, "Lassi", "Mutton Curry")
    room = family.order()
    family.do("set_limits", maxPerPerson=250)
    ravi.page.goto(f"{family.menu}me?circle={family.id}")
    expect(ravi.page.locator(".toast")).to_contain_text("over the limit")
    until_routed(ravi.page, lambda: state(inn, own) == ("active", ["Ravi: Mutton Curry"]))
    assert state(inn, room) == ("active", ["Asha: Dal", "Ravi: Lassi"])


def test_a_cart_that_was_placed_elsewhere_does_not_come_along(serve, person):
    inn, ravi = Inn(serve), person("Ravi")
    family = Family(inn, ravi)
    own = choose_alone(ravi, family, "Lassi")
    seat = entry(ravi)
    ravi.open(family.menu)
    operate(inn, seat, own, "finalize")
    room = family.order()
    ravi.page.goto(f"{family.menu}me?circle={family.id}")
    ravi.page.wait_for_url(f"**/order/{room}")
    ravi.wait(f"JSON.parse(localStorage['stonepot:order:{seat['sessionId']}']).order.status === 'finalized'")
    idle(ravi.page).wait_for(state="attached")
    assert state(inn, room) == ("active", ["Asha: Dal"])
