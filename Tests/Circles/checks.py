"""What must hold after each step."""

from contextlib import suppress

from model import Browser, Circle, Order, markers
from restaurant import token_of
from world import World

from blackbox.client import StatusError


def check(world: World) -> None:
    world.settle()
    stored = {circle["id"]: circle for circle in world.api("GET", "/circles?page_size=200")["circles"]}
    for circle in world.circles:
        check_members(world, circle, stored.get(circle.id, {}))
        if circle.present:
            check_running_order(world, circle)
        circle.reveal(world.browsers)
    look_around(world, world.random.choice(world.browsers))
    check_notifications(world)
    while world.received:
        browser, source, content = world.received.pop()
        world.checked_sources.add(source)
        for marker in sorted(markers(content) - browser.knows - (browser.person.own if browser.customer else set())):
            kind = "number" if marker.isdigit() else marker[:-5]
            world.expect(f"no {kind} is leaked", f"{browser.name} got {marker}", "nothing", f"in {source}")


def check_members(world: World, circle: Circle, stored: dict) -> None:
    """Ids and the owner are the server's choice."""
    members = (
        {m["id"]: m for m in stored["members"] + stored.get("guests", [])} if stored.get("status") == "active" else {}
    )
    new = (key for key in members if all(member.id != key for member in circle.members))
    for member in circle.members:
        member.id = member.id or next(new, "missing")
        if members.get(member.id, {}).get("role") == "owner":
            circle.owner = member
    expected = {m.id: (m.customer and m.customer.phone, m.status == "accepted") for m in circle.members}
    actual = {key: (member.get("phone"), member["status"] == "accepted") for key, member in members.items()}
    world.expect("the members are the model's", actual, expected, f"in {circle.name}")


def check_running_order(world: World, circle: Circle) -> None:
    order, seats = circle.running, {seat.id: seat for seat in circle.present}
    reader = circle.present[0]
    state = world.client.request("GET", f"/parties/main/{order.room}", token=reader.tokens[reader.browser])["data"]
    notes = {one["id"]: markers(state.get("dietaryNotes", {}).get(one["id"])) for one in state["participants"]}
    expected = {key: set(seat.notes) for key, seat in seats.items()}
    world.expect("an order has its people, with their notes", notes, expected, f"in {circle.name}")
    host = order.host = seats[state["ownerId"]]
    if host.address and host.member not in host.address.audience:
        host.address = None
    contact = world.host(circle, "GET", "fulfilment").get("contact", {})
    shown = markers([contact.get("deliveryAddress"), contact.get("note")])
    expected = {host.address.street, host.address.door} if host.address else set()
    world.expect("a host has the last address that they may see", shown, expected, f"in {circle.name}")


def look_around(world: World, browser: Browser) -> None:
    """Reads what a browser can, in its own circles and in others."""
    own = {circle: member for circle in world.circles if (member := circle.member(browser))}
    found = {view["name"]: view for view in world.page(browser, "POST", "/circles/search", sessionIds=[])["circles"]}
    actual = {name: member["id"] for name, view in found.items() for member in view["members"] if member.get("isYou")}
    world.expect("a browser is its member", actual, {c.name: m.id for c, m in own.items()}, f"for {browser.name}")
    for circle, member, _ in [actor for actor in world.actors() if actor[2] is browser]:
        owed = {o.room for o in circle.orders if o.is_for_members for s in o.seats if s.member is member and s.owes}
        listed = {order["sessionId"] for order in found.get(circle.name, {}).get("orders", []) if order.get("owed")}
        world.expect("unpaid shares are listed", owed - listed, set(), f"missing for {browser.name} in {circle.name}")
    if browser.customer:
        record = markers(world.me(browser, "GET", ""))
        world.expect("a record has nothing of others", record - browser.person.own, set(), f"for {browser.name}")
        world.me(browser, "GET", "/orders?page_size=3")
        world.me(browser, "GET", "/circles")
        names = {circle["name"] for circle in world.agent(browser, "get_my_circles")["circles"]}
        pending = {circle.name for circle, member in own.items() if member.status == "pending"}
        world.expect("agents see no unaccepted invitation", names & pending, set(), f"for {browser.name}")
    orders = [(circle, order) for circle in world.circles for order in circle.orders]
    for options in orders, [(c, o) for c, o in orders if any(s.member and s.member.has(browser) for s in o.seats)]:
        if options:
            open_order(world, browser, *world.random.choice(options))


def open_order(world: World, browser: Browser, circle: Circle, order: Order) -> None:
    visits = world.page(browser, "POST", "/visits", sessionIds=[order.room])["visits"]
    reached = {visit["participantId"] for visit in visits if visit.get("owed")}
    for path in "address", "orders?page_size=2":
        with suppress(StatusError):
            world.page(browser, "GET", f"/circles/{circle.id}/{path}")
    with suppress(StatusError):
        place = world.page(browser, "GET", f"/circles/{circle.id}/orders/{order.room}")
        for path in "fulfilment", "orders":
            with suppress(StatusError):
                world.request(browser, token_of(place), "GET", f"/v1/rooms/{order.room}/{path}")
        world.request(browser, token_of(place), "GET", f"/v1/rooms/{order.room}/bill")
        reached.add(place["participantId"])
    # Whoever has left needs the browser with which they have ordered.
    own = [seat for seat in order.seats if seat.owes and seat.member and seat.member.has(browser)]
    owed = {seat.id for seat in own if seat.member in circle.members or browser is next(iter(seat.tokens))}
    where = f"missing for {browser.name} in order {circle.orders.index(order)} of {circle.name}"
    world.expect("an unpaid share is reachable", owed - reached, set(), where)


def check_notifications(world: World) -> None:
    for circle, member, browser in world.actors("me", "pending"):
        own = [m["text"] for m in world.messages if m.get("phone") == member.person.phone and circle.id in m["url"]]
        world.expect(
            "an invitation is one message", len(own), world.just_invited.count(member), f"to {browser.name}: {own}"
        )
    for browser in world.browsers:
        texts = [m for m in world.messages if browser.customer and m.get("phone") == browser.customer.phone]
        pushes = [world.pushes.read(n) for n, push in enumerate(world.pushes.pushes) if push[0] == f"/{browser.name}"]
        world.received += [(browser, "a message", text) for text in texts] + [(browser, "a push", p) for p in pushes]
    world.notices.update((m.get("phone"), world.day) for m in world.messages if m["kind"] == "invited")
    for checked in world.messages, world.pushes.pushes, world.just_invited:
        checked.clear()


def check_store(world: World) -> None:
    """Notes stay while the kitchen may need them."""
    needed = {note for circle in world.circles if circle.running for s in circle.running.seats for note in s.all_notes}
    for row in world.rows():
        world.expect("erased data is not stored", markers(row) & world.erased - needed, set(), f"in {row[:120]}")
