"""How people come into circles, change their browsers, and go. Each action sends requests, then changes the model."""

from contextlib import nullcontext, suppress

from checks import check_store
from model import Browser, Circle, Link, Member
from order_actions import sit_down
from restaurant import TENANT, code_of
from world import World, action

from blackbox.client import StatusError

MAX_CIRCLES = 2
MAX_MEMBERS = 7
# Beyond this quota a number gets no invitation.
DAILY_NOTICES = 20


@action(2)
def create(world: World) -> None:
    has_room = sum(bool(circle.members) for circle in world.circles) < MAX_CIRCLES
    browser, name = world.pick(world.browsers if has_room else []), f"Circle{len(world.circles)}"
    created = world.page(browser, "POST", "/circles", name=name, memberName=browser.person.name)
    world.circles.append(Circle(created["id"], name, [Member(browser.person, browser.customer, [browser])]))
    world.subscribe(browser)


@action(1)
def save_visit(world: World) -> None:
    guests = [] if world.actors("visit") else [browser for browser in world.browsers if not browser.customer]
    name = f"Circle{len(world.circles)}"
    pair = host, other = world.pick((a, b) for a in guests for b in guests if a.person is not b.person)
    world.connect(host, place := world.guest(host, tenantId=TENANT))
    room, participant = place["sessionId"], place["participantId"]
    world.operate(host, participant, "join", tenantId=TENANT, circleId=room)
    world.guest(other, code=code_of(place["invitation"]), name=other.person.name)
    world.operate(host, participant, "cancel")
    world.page(host, "PUT", f"/visits/{room}/circle", name=name)
    for browser in pair:
        saved = world.page(browser, "POST", "/circles/search", sessionIds=[room])["circles"][0]
    world.circles.append(Circle(saved["id"], name, [Member(b.person, None, [b], origin=b) for b in pair], room))


def make_link(world: World, circle: Circle, browser: Browser, place: Member | None = None) -> Link:
    code = code_of(world.page(browser, "POST", f"/circles/{circle.id}/invitations", memberId=place and place.id))
    if place:
        circle.end_links(place)
    if all(link.code != code for link in circle.links):
        circle.links.append(Link(code, circle.member(browser), place, world.day + 6))
    return next(link for link in circle.links if link.code == code)


def follow(world: World, circle: Circle, link: Link, browser: Browser) -> None:
    if circle.admits(link, world.day):
        browser.knows |= {link.maker.person.record_name} if link.maker.customer else set()
    with suppress(StatusError):
        world.page(browser, "POST", "/circle-invitations/preview", code=link.code)
    twin = circle.member(browser)
    body = {"code": link.code, "memberName": browser.person.name} | ({"merge": True} if twin else {})
    world.page(browser, "POST", "/circle-invitations/accept", **body)
    if link.place:
        lost = circle.seat(link.place) if link.place.status == "accepted" else None
        circle.hand_over(link, browser)
        circle.end_links(link.place)
        link.place.status, link.place.browsers = "accepted", [] if twin else [browser]
        if twin:
            circle.merge(twin, link.place)
        if lost and lost.dishes:
            sit_down(world, "page", circle, browser)
            circle.seat(link.place).take_dishes(lost)
    else:
        circle.members.append(Member(browser.person, browser.customer, [browser]))
    world.subscribe(browser)
    world.newcomer = browser


@action(newcomer=4, twin=2)
def join(world: World, way: str) -> None:
    circle, member, sender = world.pick(actor for actor in world.actors() if len(actor[0].members) < MAX_MEMBERS)
    outsiders = [browser for browser in world.browsers if not circle.member(browser)]
    browser = world.new_browser(member.person) if way == "twin" else world.pick(outsiders)
    follow(world, circle, make_link(world, circle, sender), browser)


@action(forwarded=1, ended=1)
def find_link(world: World, way: str) -> None:
    links = [(c, link) for c in world.circles for link in c.links if c.admits(link, world.day) == (way == "forwarded")]
    circle, link = world.pick(links)
    browser = world.pick(browser for browser in world.browsers if not circle.member(browser))
    with world.refusal("an ended link admits nobody") if way == "ended" else nullcontext():
        follow(world, circle, link, browser)


@action(new_phone=1, twin=1, stranger=0.5, invited=0.5)
def take_place(world: World, way: str) -> None:
    owners = [(c, b, m) for c, own, b in world.actors() if own is c.owner for m in c.members if m is not own]
    circle, sender, place = world.pick(o for o in owners if (o[2].status != "accepted") == (way == "invited"))
    if way == "twin":
        twins = [m for m in circle.members if m.person is place.person and m not in (place, circle.owner)]
        browser = world.pick(b for twin in twins if not twin.customer for b in twin.browsers)
    else:
        browser = world.new_browser(place.person if way == "new_phone" else world.pick(world.people))
    follow(world, circle, make_link(world, circle, sender, place), browser)


@action(new_browser=1, twin=2)
def redeem_device_code(world: World, way: str) -> None:
    circle, member, first = world.pick(world.actors())
    twins = [b for m in circle.members if m.person is first.person and m is not member for b in m.browsers]
    second = world.pick(b for b in twins if not b.customer) if way == "twin" else world.new_browser(first.person)
    code = world.page(first, "POST", "/device-codes", data="{}")["code"]
    world.page(second, "POST", "/device-codes/redeem", code=code, merge=True)
    for circle, member, _ in [actor for actor in world.actors() if actor[2] is first]:
        if not (twin := circle.member(second)):
            member.browsers.append(second)
        elif twin is not member:
            circle.merge(twin, member)


@action(page=2, me=1, api=1, agent=1)
def invite(world: World, way: str) -> None:
    circle, _, browser = world.pick(world.actors(way))
    outsiders = [b.customer for b in world.browsers if b.customer and not circle.member(b)]
    person = world.pick(one for one in outsiders if world.notices[one.phone, world.day] < DAILY_NOTICES)
    path, whom = f"/circles/{circle.id}", {"phone": person.phone, "name": person.name}
    browser.knows.add(person.phone)
    send = {
        "page": lambda: world.page(browser, "POST", f"{path}/invitations", **whom),
        "me": lambda: world.me(browser, "POST", f"{path}/members", **whom),
        "api": lambda: world.api("POST", f"{path}/members", by=browser.person.phone, **whom),
        "agent": lambda: world.agent(browser, "invite_to_circle", circleId=circle.id, **whom),
    }[way]
    # The second tap is not a second invitation.
    for _ in range(2):
        send()
    circle.members.append(Member(person, person, [], "pending" if way in ("page", "me") else "invited"))
    # A circle sends a number one such message a day, also if it declines in between.
    if way in ("page", "me") and (invitation := (circle, person.phone, world.day)) not in world.invitations:
        world.invitations.add(invitation)
        world.just_invited.append(circle.members[-1])


@action(page=1, me=0.5, api=0.5)
def accept(world: World, way: str) -> None:
    circle, member, browser = world.pick(world.actors(way, "pending", "invited"))
    if way == "api":
        world.api("POST", f"/circles/{circle.id}/members/{member.person.phone}/accept")
    else:
        getattr(world, way)(browser, "POST", f"/circles/{circle.id}/accept")
    member.status, member.browsers = "accepted", [browser] if way == "page" else []


@action(page=0.5, me=0.5, visit=0.5, owner=0.5, staff=0.5)
def leave(world: World, way: str) -> None:
    circle, member, browser = world.pick(world.actors(way, "accepted", "invited", "pending"))
    path = f"/circles/{circle.id}"
    if way == "owner":
        browser = world.pick(b for _, m, b in world.actors() if m is circle.owner and m is not member)
    if way == "staff":
        world.api("DELETE", f"{path}/memberships/{member.id}")
    elif way == "me":
        world.me(browser, "DELETE", path)
    elif way == "visit":
        world.page(browser, "DELETE", f"/visits/{circle.saved_from}/circle")
    else:
        world.page(browser, "DELETE", f"{path}/members/{member.id}")
    if way in ("owner", "staff") and member.status == "accepted":
        circle.end_links()
    circle.remove(member, stays_in_order=way == "visit")


@action(0.5)
def forget(world: World) -> None:
    browser = world.pick(browser for _, _, browser in world.actors() if not browser.customer)
    world.page(browser, "DELETE", "/device")
    for circle, member, _ in [actor for actor in world.actors() if actor[2] is browser]:
        member.browsers.remove(browser)
        member.origin = None
        if not member.browsers and not member.customer:
            circle.remove(member)


@action(0.1)
def close(world: World) -> None:
    circle = world.pick(circle for circle in world.circles if circle.members and circle.orders)
    world.api("POST", f"/circles/{circle.id}/close")
    while circle.members:
        circle.remove(circle.members[0], stays_in_order=True)


@action(customer=0.5, guest=0.5)
def erase(world: World, way: str) -> None:
    seats = [seat for circle in world.circles for seat in circle.seats]
    known = [p for p in world.people if any(seat.is_known_as(p) and seat.owes for seat in seats)]
    known = [person for person in known if all(circle.is_unambiguous(person) for circle in world.circles)]
    person = world.pick(person for person in known if bool(person.link) == (way == "customer"))
    world.api("DELETE", f"/customers/{person.phone}")
    world.erased |= person.own
    for circle in world.circles:
        world.erased |= circle.erase(person)
    world.settle()
    check_store(world)
    world.register(person, is_customer=way == "customer")
