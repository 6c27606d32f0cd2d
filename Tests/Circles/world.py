"""The restaurant, its model and a seed: what actions change, and checks compare."""

import itertools
import random
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import TypeVar

from model import Browser, Circle, Member, Person
from restaurant import Restaurant, code_of

from blackbox.client import StatusError

Option = TypeVar("Option")
ACTIONS: dict[str, tuple[Callable, list[str], float]] = {}


def action(weight: float = 0, **ways: float) -> Callable:
    """Registers an action with its weight, or with one for each way of doing it."""

    def register(function: Callable) -> Callable:
        each = {f"{function.__name__} ({way})": (function, [way], weight) for way, weight in ways.items()}
        ACTIONS.update(each or {function.__name__: (function, [], weight)})
        return function

    return register


class NotApplicable(Exception):
    """Nobody is in a position to do this now. It is raised before anything has changed."""


class World(Restaurant):
    def __init__(self, seed: int, folder: Path, store: str = "") -> None:
        super().__init__(folder, store)
        self.seed, self.random = seed, random.Random(seed)  # noqa: S311
        self.numbers, self.day = itertools.count(1), 0
        self.people = [Person(name) for name in ("Asha", "Bela", "Chand", "Dev", "Esha", "Farid", "Gita")]
        self.browsers: list[Browser] = []
        self.circles: list[Circle] = []
        self.newcomer: Browser | None = None
        self.invitations: set[tuple[Circle, str, int]] = set()
        self.just_invited: list[Member] = []
        self.notices: Counter[tuple[str, int]] = Counter()
        self.checked_sources: set[str] = set()
        self.erased: set[str] = set()
        self.steps = ["0. populate:"]
        self.faults: dict[str, str] = {}

    def populate(self) -> None:
        for index, person in enumerate(self.people):
            self.register(person, is_customer=index < 3)
            self.new_browser(person).customer = person if person.link else None

    def register(self, person: Person, is_customer: bool) -> None:
        person.phone = f"987650{next(self.numbers):04}"
        person.own = {person.phone}
        if is_customer:
            person.record_name, home = self.marker("name"), self.marker("street")
            person.own |= {person.record_name, home}
            self.api(
                "POST", "/customers", phone=person.phone, name=person.record_name, deliveryAddress={"street": home}
            )
            self.renew_link(person)

    def renew_link(self, customer: Person) -> None:
        customer.link = code_of(self.api("POST", f"/customers/{customer.phone}/links"))

    def marker(self, kind: str) -> str:
        self.log(marker := f"{kind}-{next(self.numbers):04}")
        return marker

    def new_browser(self, person: Person) -> Browser:
        self.browsers.append(Browser(f"{person.name}{len(self.browsers)}", person))
        self.log(f"new {self.browsers[-1].name}")
        return self.browsers[-1]

    def subscribe(self, browser: Browser) -> None:
        self.page(browser, "PUT", "/device/notices", **self.pushes.subscription(browser.name))

    def host(self, circle: Circle, method: str, path: str, /, **body: object) -> dict:
        """A request of the running order's host."""
        room, seat = circle.running.room, circle.running.host
        return self.request(seat.browser, seat.tokens[seat.browser], method, f"/v1/rooms/{room}/{path}", **body)

    def pick(self, options: Iterable[Option]) -> Option:
        if not (options := list(options)):
            raise NotApplicable
        # Whoever has just come into a circle is likely to act next.
        weights = [20 if isinstance(option, tuple) and self.newcomer in option else 1 for option in options]
        (choice,) = self.random.choices(options, weights)
        for part in choice if isinstance(choice, tuple) else [choice]:
            self.log(f"#{part.id}" if isinstance(part, Member) else getattr(part, "name", ""))
        return choice

    def actors(self, way: str = "page", *statuses: str) -> list[tuple[Circle, Member, Browser]]:
        """The members who can use a way, with each of their browsers."""
        return [
            (circle, member, browser)
            for circle, browser in itertools.product(self.circles, self.browsers)
            if (member := circle.member(browser)) and member.status in (statuses or ["accepted"])
            if way not in ("me", "api", "agent") or (browser.customer and member.customer)
            if way != "visit" or member.origin is browser
        ]

    def log(self, text: str) -> None:
        self.steps[-1] += f" {text}".rstrip()

    @contextmanager
    def refusal(self, rule: str) -> Iterator[None]:
        with suppress(StatusError):
            yield
            self.expect(rule, "success", "a refusal")

    def expect(self, rule: str, actual: object, expected: object, where: str = "") -> None:
        """Keeps the first violation of each rule. The run goes on, so that one fault does not hide the others."""
        if actual != expected:
            self.faults.setdefault(rule, f"step {len(self.steps) - 1}: {rule}: {actual}, expected {expected} {where}")
