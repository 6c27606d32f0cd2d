"""Who is in which circle and order, and what they may know, by docs/restaurant/circles.md.

Each personal datum is a unique marker, so it is recognized in any response, event or row.
"""

import re
from dataclasses import dataclass, field

entity = dataclass(eq=False, repr=False)


def markers(value: object) -> set[str]:
    return set(re.findall(r"(?:allergy|street|door|name)-\d{4}|(?:\b|(?<=\+91|.._))987650\d{4}\b", str(value)))


@entity
class Person:
    name: str
    phone: str = ""
    # Only customers have these two.
    record_name: str = ""
    link: str = ""
    own: set[str] = field(default_factory=set)


@entity
class Browser:
    """The one with a customer's link also stands for their calls and text messages."""

    name: str
    person: Person
    customer: Person | None = None
    knows: set[str] = field(default_factory=set)

    @property
    def secret(self) -> str:
        return f"secret-of-browser-{self.name}"


@entity
class Member:
    person: Person
    customer: Person | None
    browsers: list[Browser]
    # "invited" by the restaurant, which counts at once, or "pending" if invited from a page.
    status: str = "accepted"
    id: str = ""
    typed_phone: str = ""
    notes: frozenset[str] = frozenset()
    # The browser with which they took part in the order that was saved as the circle.
    origin: Browser | None = None

    def has(self, browser: Browser) -> bool:
        return browser in self.browsers or (browser.customer is not None and browser.customer is self.customer)


@entity
class Address:
    street: str
    door: str
    author: Member | None
    audience: set[Member]


@entity
class Seat:
    id: str
    member: Member | None
    customer: Person | None
    typed_phone: str = ""
    tokens: dict[Browser, str] = field(default_factory=dict)
    is_present: bool = True
    dishes: frozenset[str] = frozenset()
    owes: bool = False
    notes: frozenset[str] = frozenset()
    all_notes: frozenset[str] = frozenset()
    address: Address | None = None
    contact: frozenset[str] = frozenset()
    seen: frozenset[str] = frozenset()

    @property
    def browser(self) -> Browser:
        return list(self.tokens)[-1]

    def take_dishes(self, other: "Seat") -> None:
        self.dishes, other.dishes, other.is_present = self.dishes | other.dishes, frozenset(), False

    def is_known_as(self, person: Person) -> bool:
        return self.customer is person or self.typed_phone == person.phone


@entity
class Order:
    room: str
    # The routes of visits start an order of guests, unless the circle has a customer.
    is_for_members: bool
    seats: list[Seat] = field(default_factory=list)
    host: Seat | None = None
    bill: str = ""
    public: set[str] = field(default_factory=set)


@entity
class Link:
    code: str
    maker: Member
    place: Member | None
    last_day: int


@entity
class Circle:
    id: str
    name: str
    members: list[Member]
    saved_from: str = ""
    owner: Member | None = None
    running: Order | None = None
    orders: list[Order] = field(default_factory=list)
    links: list[Link] = field(default_factory=list)
    # The last used one is first.
    addresses: list[Address] = field(default_factory=list)
    names: set[str] = field(default_factory=set)

    @property
    def seats(self) -> list[Seat]:
        return [seat for order in self.orders for seat in order.seats]

    @property
    def present(self) -> list[Seat]:
        return [seat for seat in self.running.seats if seat.is_present] if self.running else []

    @property
    def all_addresses(self) -> list[Address]:
        return self.addresses + [seat.address for seat in self.present if seat.address]

    def member(self, browser: Browser) -> Member | None:
        return next((member for member in self.members if member.has(browser)), None)

    def seat(self, member: Member) -> Seat | None:
        return next((seat for seat in self.present if seat.member is member), None)

    def visible(self, member: Member | None) -> list[Address]:
        return [address for address in self.addresses if member in address.audience]

    def admits(self, link: Link, day: int) -> bool:
        return day <= link.last_day and all(m in self.members for m in (link.maker, link.place) if m)

    def end_links(self, place: Member | None = None) -> None:
        for link in self.links:
            if place in (None, link.place):
                link.last_day = -1

    def use(self, address: Address) -> None:
        self.addresses = [address, *(other for other in self.addresses if other.author is not address.author)]

    def share(self, author: Member, others: list[Member]) -> None:
        for address in self.all_addresses:
            if address.author is author:
                address.audience = {author, *others}

    def withdraw(self, author: Member) -> None:
        self.share(author, [])
        self.addresses = [address for address in self.addresses if address.author is not author]

    def dismiss(self, member: Member) -> None:
        if seat := self.seat(member):
            seat.is_present = False

    def remove(self, member: Member, stays_in_order: bool = False) -> None:
        self.members.remove(member)
        self.withdraw(member)
        for address in self.addresses:
            address.audience.discard(member)
        if all(other.status == "pending" for other in self.members):
            self.members = []
        if not stays_in_order:
            self.dismiss(member)

    def merge(self, twin: Member, member: Member) -> None:
        member.notes |= twin.notes
        member.browsers += twin.browsers
        member.customer, member.typed_phone = member.customer or twin.customer, member.typed_phone or twin.typed_phone
        for order in self.orders:
            both = [seat for one in (member, twin) for seat in order.seats if seat.member is one and seat.is_present]
            if not member.customer:
                both.sort(key=lambda s: s is order.host if order is self.running else s.owes, reverse=True)
            for seat, one in zip(both, (member, twin), strict=False):
                seat.member = one
            if order is self.running and len(both) == 2:
                both[0].take_dishes(both[1])
        if seat := self.seat(member):
            seat.notes = member.notes
        for address in self.all_addresses:
            if twin in address.audience:
                address.audience.add(member)
            if address.author is twin:
                address.author = member
        for address in self.addresses[::-1]:
            self.use(address)
        self.members.remove(twin)

    def hand_over(self, link: Link, browser: Browser) -> None:
        """Such a link may have been forwarded, so it gives less than the member had."""
        member, is_new_phone = link.place, link.place.status == "accepted"
        self.dismiss(member)
        for address in self.all_addresses:
            if not (is_new_phone and address.author is link.maker):
                address.audience.discard(member)
        for seat in self.seats:
            # A customer's orders follow their number, also from an earlier membership.
            if seat.member is member or (member.customer and seat.customer is member.customer):
                seat.contact, seat.member = frozenset(), member if is_new_phone else None
        member.notes = member.notes if is_new_phone else frozenset()
        member.person, member.customer, member.browsers, member.origin = browser.person, browser.customer, [], None

    def has_customer(self, person: Person) -> bool:
        return any(member.customer is person and member.status != "pending" for member in self.members)

    def is_unambiguous(self, person: Person) -> bool:
        """Whether an erasure need not guess which guest's note is theirs."""
        users = {seat.member for seat in self.seats if seat.is_known_as(person) and seat.member in self.members}
        if self.has_customer(person) or not any(user.notes for user in users):
            return True
        return [m.typed_phone for m in self.members if m in users or m.person is person] == [person.phone]

    def erase(self, person: Person) -> set[str]:
        """Returns the notes that must be gone: those that were only in orders with the person's link or number."""
        own = [s for o in self.orders for s in o.seats if s.customer is person or (o.bill and s.is_known_as(person))]
        is_member = self.has_customer(person)
        for member in self.members[:]:
            if member.customer is person:
                self.remove(member)
            elif member.typed_phone == person.phone and not is_member:
                member.notes = frozenset()
        self.addresses = [address for address in self.addresses if address.street not in person.own]
        for seat in self.seats:
            if seat.is_known_as(person) or (seat.address and seat.address.street in person.own):
                seat.address = None
            if seat.customer is person:
                seat.customer, seat.owes, seat.is_present = None, False, False
        kept = [seat.all_notes for seat in self.seats if seat not in own] + [member.notes for member in self.members]
        return {note for seat in own for note in seat.all_notes}.difference(*kept)

    def reveal(self, browsers: list[Browser]) -> None:
        """Adds what the browsers may read now to what they know."""
        self.names |= {m.customer.record_name for m in self.members if m.customer and m.status != "pending"}
        for seat in self.present:
            seat.all_notes |= seat.notes
            self.running.public |= seat.notes
        for seat in self.present:
            seat.seen |= self.running.public
        for browser in browsers:
            if member := self.member(browser):
                browser.knows |= self.names | markers([(a.street, a.door) for a in self.visible(member)])
            for seat in self.seats:
                is_own = (member and seat.member is member) or (browser.customer and seat.is_known_as(browser.customer))
                if is_own or browser in seat.tokens:
                    browser.knows |= seat.seen | seat.contact
