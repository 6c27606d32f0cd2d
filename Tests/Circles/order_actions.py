"""What people do in a circle's orders, and the time between those."""

import os

from model import Address, Browser, Circle, Order, Seat, markers
from restaurant import code_of
from world import NotApplicable, World, action

from blackbox import until
from blackbox.client import Json


def request_place(world: World, way: str, circle: Circle, browser: Browser) -> Json:
    if way == "api":
        return world.api("POST", f"/circles/{circle.id}/collaborative-orders", phone=browser.person.phone)
    if way == "agent":
        order = world.agent(browser, "start_collaborative_order", circleId=circle.name)["orderId"]
        return world.me(browser, "GET", f"/collaborative-orders/{order}")
    if way == "visit":
        return world.guest(browser, code=world.page(browser, "POST", f"/visits/{circle.saved_from}/next-order")["code"])
    if way == "link":
        return world.guest(browser, code=code_of(world.host(circle, "POST", "invitations")), name=browser.person.name)
    return getattr(world, way)(browser, "POST", f"/circles/{circle.id}/order")


def sit_down(world: World, way: str, circle: Circle, browser: Browser) -> None:
    place, member, is_new = request_place(world, way, circle, browser), circle.member(browser), not circle.running
    if is_new:
        has_customer = any(one.customer and one.status != "pending" for one in circle.members)
        circle.running = Order(place["sessionId"], is_for_members=way != "visit" or has_customer)
        world.log(f"starts order {len(circle.orders)}")
        circle.orders.append(circle.running)
    order, customer = circle.running, member.customer if member else browser.customer
    world.expect("members meet in one order", place["sessionId"], order.room)
    if member and (seat := circle.seat(member)):
        world.expect("a member has one seat", place["participantId"], seat.id)
    if not (seat := next((seat for seat in order.seats if seat.id == place["participantId"]), None)):
        order.seats.append(seat := Seat(place["participantId"], member, customer))
    if member:
        seat.member, seat.notes = member, member.notes or seat.notes
        order.public |= {customer.record_name} if customer else set()
    if not seat.is_present:
        seat.is_present, seat.tokens = True, {}
    seat.tokens[browser] = world.connect(browser, place)
    if is_new:
        order.host, world.newcomer = seat, None
    # Only a start on the page has to offer an address.
    if (is_new and way == "page") or (
        seat is order.host and "street-" in str(world.host(circle, "GET", "fulfilment").get("contact"))
    ):
        seat.address = seat.address or next(iter(circle.visible(member)), None)
    if world.random.random() < 0.8:
        world.operate(browser, seat.id, "add_item", dishName=(dish := f"Dish {order.seats.index(seat)}"), quantity=1)
        seat.dishes |= {dish}
        world.log("with a dish")


@action(page=16, me=3, api=3, agent=3, visit=3, link=3)
def enter(world: World, way: str) -> None:
    unaccepted = {"me": ["invited", "pending"], "api": ["invited"], "agent": ["invited"]}.get(way, [])
    actors = world.actors(way, "accepted", *unaccepted)
    if way in ("me", "api", "agent"):
        # These ways do not find an order of guests.
        actors = [(c, m, b) for c, m, b in actors if not c.running or c.running.is_for_members]
    circle, member, browser = world.pick(actor for actor in actors if way != "link" or actor[0].present)
    sit_down(world, way, circle, browser)
    if member.status == "pending":
        member.status = "accepted"


@action(1)
def enter_as_outsider(world: World) -> None:
    outsiders = [(c, b) for c in world.circles for b in world.browsers if c.present and not c.member(b)]
    sit_down(world, "link", *world.pick(outsiders))


@action(page=1, api=1, agent=1)
def enter_unaccepted(world: World, way: str) -> None:
    circle, _, browser = world.pick(world.actors(way, "pending"))
    with world.refusal("an unaccepted invitation opens no order"):
        request_place(world, way, circle, browser)


@action(page=9, api=1, agent=1, removal=1.5)
def set_note(world: World, way: str) -> None:
    seated = [(c, seat, b) for c in world.circles for seat in c.present for b in seat.tokens]
    if way in ("api", "agent"):
        seated = [(c, s, b) for c, s, b in seated if (c, s.member, b) in world.actors(way) and c.running.is_for_members]
    circle, seat, browser = world.pick(one for one in seated if way != "removal" or one[1].notes)
    room, data = circle.running.room, {"dietaryNote": "" if way == "removal" else world.marker("allergy")}
    if way == "api":
        operation = {"participantId": seat.id, "type": "set_dietary_note", "data": data}
        world.api("POST", f"/collaborative-orders/{room}/operations", **operation)
    elif way == "agent":
        world.agent(browser, "set_dietary_note", orderId=room, **data)
    else:
        world.operate(browser, seat.id, "set_dietary_note", **data)
    seat.notes = frozenset(markers(data))
    if seat.member:
        seat.member.notes = seat.notes


def send_contact(world: World, circle: Circle) -> None:
    """Sends the whole form, as the page does also with an address that was offered."""
    seat = circle.running.host
    contact = {"name": seat.browser.person.name, "phone": seat.browser.person.phone}
    if seat.address:
        contact |= {"deliveryAddress": {"street": seat.address.street}, "note": seat.address.door}
    world.host(circle, "PUT", "fulfilment", orderType="delivery" if seat.address else "takeaway", contact=contact)
    seat.contact, seat.typed_phone = seat.contact | markers(contact), contact["phone"]


@action(15)
def enter_address(world: World) -> None:
    circle = world.pick(circle for circle in world.circles if circle.present)
    seat, members = circle.running.host, {member for member in circle.members if member.status != "pending"}
    audience = members if seat.member in members and seat.member.status == "accepted" else {seat.member}
    seat.address = Address(world.marker("street"), world.marker("door"), seat.member, audience)
    send_contact(world, circle)
    seat.browser.person.own |= {seat.address.street, seat.address.door}


@action(share=2, withdraw=0.7)
def change_address(world: World, way: str) -> None:
    own = [(c, m, b) for c, m, b in world.actors() for address in c.visible(m) if address.author is m]
    circle, author, browser = world.pick(own)
    if way == "withdraw":
        world.page(browser, "DELETE", f"/circles/{circle.id}/address")
        circle.withdraw(author)
    else:
        others = [
            m for m in circle.members if m is not author and m.status == "accepted" and world.random.random() < 0.7
        ]
        world.log(str(ids := [member.id for member in others]))
        world.page(browser, "PUT", f"/circles/{circle.id}/address", sharedWith=ids)
        circle.share(author, others)


@action(20)
def place(world: World) -> None:
    circle = world.pick(circle for circle in world.circles if any(seat.dishes for seat in circle.present))
    order, host = circle.running, circle.running.host
    send_contact(world, circle)
    world.operate(host.browser, host.id, "finalize")
    world.settle()
    (placed,) = world.api("GET", "/orders?status=pending")["orders"]
    lines = {item["dishName"]: markers(item.get("customization")) for item in placed["items"]}
    for seat, dish in [(one, name) for one in circle.present for name in sorted(one.dishes)]:
        world.expect("each note reaches the kitchen", lines[dish], set(seat.notes))
        seat.owes = True
    # Until then an erasure would leave the notes.
    for status in "confirmed", "preparing", "ready", "delivered":
        world.api("PUT", f"/orders/{placed['id']}/status", status=status)
    if host.address and order.is_for_members and host.address.author in circle.members:
        circle.use(host.address)
    if host.member and order.is_for_members:
        host.member.typed_phone = host.typed_phone
    order.bill, circle.running = placed["collaborativeOrderId"], None


@action(1.5)
def cancel(world: World) -> None:
    circle = world.pick(circle for circle in world.circles if circle.present)
    world.operate(circle.running.host.browser, circle.running.host.id, "cancel")
    circle.running = None


@action(2)
def pay(world: World) -> None:
    _, order = world.pick((c, o) for c in world.circles for o in c.orders if any(seat.owes for seat in o.seats))
    world.api("POST", f"/bills/{order.bill}/payments", all=True, method="cash")
    for seat in order.seats:
        seat.owes = False


@action(days=1, weeks=1)
def wait(world: World, way: str) -> None:
    # After a year guests would be deleted. With PostgreSQL the server takes the database's time.
    if not world.circles or world.day > 300 or not world.store.startswith("sqlite:"):
        raise NotApplicable
    world.day += 4 if way == "days" else 40
    world.stop()
    world.start(os.environ["BUILT"], world.day)
    until(lambda: not world.api("GET", "/collaborative-orders")["collaborativeOrders"], "running orders to expire")
    for circle in world.circles:
        circle.running = None
    for person in [person for person in world.people if person.link]:
        world.renew_link(person)
