"""A server, and people with their own browsers."""

import contextlib
import json
import os
import re
import secrets
import signal
import socket
import subprocess
import sys
import tempfile
import threading
import time
import urllib.request
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Browser, BrowserContext, ConsoleMessage, Page, Playwright, expect, sync_playwright

# The stand-ins for payment providers.
sys.path.append(str(Path(__file__).parents[1] / "Payments"))

# Fixtures of other files.
pytest_plugins = ["payers", "push_service"]

BUILT = os.environ["BUILT"]
CHROMIUM = os.environ.get("CHROMIUM", "/usr/bin/chromium-headless-shell")

# Leads to this machine, but browsers treat it like an address on a local network: over HTTP it is no secure context.
LOCAL_NAME = "inn.test"

# Gives scripts `enter(code, name)`, which joins an order with the page's own client.
ENTER = """
void (window.enter = async (code, name) => {
  const { Room } = await import("/page/latest/client/stonepot.js");
  const body = JSON.stringify({ guest: `${name}${"x".repeat(20)}`, code });
  const answer = await fetch("/v1/guests", { method: "POST", body });
  const { participantId, sessionId, roomUrl, tenantId } = await answer.json();
  const room = new Room(roomUrl, { participant: { id: participantId, name }, storage: null });
  await room.join({ tenantId, circleId: sessionId });
  return room;
})
"""

# The tablet beside a restaurant's till.
TABLET = {"viewport": {"width": 1180, "height": 820}, "reduced_motion": "reduce"}

# Only ends tests that hang. On a busy machine everything can be slow.
expect.set_options(timeout=60_000)


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line(
        "markers",
        "intercepts: the test routes requests of an open page. Its browsers have no service worker, because requests "
        "that pass one can miss a new route.",
    )


def until(look: Callable[[], object]):
    """Polls until the result is true, and returns it."""
    end = time.monotonic() + 300
    while not (found := look()):
        assert time.monotonic() < end, "it does not happen"
        time.sleep(0.02)
    return found


def zone_at(hour: int) -> str:
    """Returns a time zone in which it is between this hour and the next."""
    ahead = (hour - time.gmtime().tm_hour + 11) % 24 - 11
    return f"Etc/GMT{-ahead:+d}" if ahead else "Etc/GMT"


def free_port() -> int:
    """Returns a port that the kernel gives to no outgoing connection, so that it stays free during a restart."""
    while True:
        port = 15000 + secrets.randbelow(17000)
        with socket.socket() as probe, contextlib.suppress(OSError):
            probe.bind(("127.0.0.1", port))
            return port


class Server:
    """The server program with its own store, or as a part of a cluster."""

    def __init__(self, folder: Path, *options: str, command: str = "serve") -> None:
        self.folder = folder
        self.command = command
        self.options = options
        self.port = free_port()
        self.start()

    def start(self) -> None:
        command = [BUILT, self.command, "--listen", f"127.0.0.1:{self.port}", *self.options]
        if self.command == "serve":
            command += ["--store", f"sqlite:{self.folder}/stonepot.sqlite"]
        log = self.folder / f"{time.monotonic_ns()}.log"
        with log.open("w") as output:
            self.process = subprocess.Popen(command, stderr=output, stdout=output)
        while not re.search(r"listening.*: \w+://127\.0\.0\.1:\d+", log.read_text()):
            assert self.process.poll() is None, log.read_text()
            time.sleep(0.05)

    def wait_until_ready(self) -> None:
        """A gateway listens before it knows a node."""

        def is_ready() -> bool:
            with contextlib.suppress(urllib.error.HTTPError), urllib.request.urlopen(f"{self.url}/readyz"):  # noqa: S310
                return True
            return False

        until(is_ready)

    def kill(self) -> None:
        self.process.send_signal(signal.SIGKILL)
        self.process.wait()

    @property
    def url(self) -> str:
        return f"http://127.0.0.1:{self.port}"

    def ask(self, method: str, path: str, body: dict | None = None, token: str = "") -> dict:
        """Sends a request as a restaurant's own programs do."""
        data = None if body is None else json.dumps(body).encode()
        headers = {"authorization": f"Bearer {token}"}
        request = urllib.request.Request(self.url + path, data, headers, method=method)  # noqa: S310
        try:
            with urllib.request.urlopen(request) as answer:  # noqa: S310
                text = answer.read()
                return json.loads(text) if text else {}
        except urllib.error.HTTPError as error:
            raise AssertionError(error.read().decode()) from error


@pytest.fixture
def serve() -> Iterator[object]:
    """Starts servers, and stops them after the test."""
    servers: list[Server] = []
    with tempfile.TemporaryDirectory() as folder:

        def start(*options: str, command: str = "serve") -> Server:
            place = Path(folder) / str(len(servers))
            place.mkdir()
            servers.append(Server(place, *options, command=command))
            return servers[-1]

        yield start
        for server in servers:
            server.kill()


@pytest.fixture
def server(serve) -> Server:
    return serve()


@pytest.fixture(scope="session")
def playwright() -> Iterator[Playwright]:
    with sync_playwright() as playwright:
        yield playwright


@pytest.fixture(scope="session")
def browser(playwright: Playwright) -> Iterator[Browser]:
    browser = playwright.chromium.launch(
        executable_path=CHROMIUM, args=[f"--host-resolver-rules=MAP {LOCAL_NAME} 127.0.0.1"]
    )
    yield browser
    browser.close()


class Tunnel:
    """A network between browsers and a server. It can be slow or stop passing data."""

    def __init__(self, server: Server, delay: float = 0) -> None:
        self.port = free_port()
        self.delay = delay
        self.is_open = threading.Event()
        self.is_open.set()
        self.target = server.port
        self.listener = socket.create_server(("127.0.0.1", self.port))
        threading.Thread(target=self.listen, daemon=True).start()

    @property
    def url(self) -> str:
        return f"http://127.0.0.1:{self.port}"

    def listen(self) -> None:
        with self.listener as listener:
            while True:
                near, _ = listener.accept()
                try:
                    far = socket.create_connection(("127.0.0.1", self.target))
                except ConnectionRefusedError:
                    # The test has ended, and so has its server.
                    near.close()
                    return
                for one, other in [(near, far), (far, near)]:
                    threading.Thread(target=self.carry, args=(one, other), daemon=True).start()

    def carry(self, source: socket.socket, sink: socket.socket) -> None:
        with contextlib.suppress(OSError):
            while data := source.recv(1 << 16):
                time.sleep(self.delay)
                self.is_open.wait()
                sink.sendall(data)
            sink.shutdown(socket.SHUT_WR)


class Person:
    """A person with a phone."""

    def __init__(self, browser: Browser, name: str, **options: object) -> None:
        self.name = name
        self.context: BrowserContext = browser.new_context(
            **{"viewport": {"width": 390, "height": 844}, "has_touch": True, "locale": "en-IN", **options}
        )
        self.context.set_default_timeout(60_000)
        self.faults: list[str] = []
        self.expected: set[int] = set()
        self.page = self.tab()

    def tab(self) -> Page:
        page = self.context.new_page()
        page.on("pageerror", lambda error: self.faults.append(str(error)))
        page.on("console", lambda message: message.type == "error" and self.hear(message))
        return page

    def expects(self, *statuses: int) -> None:
        """Answers with these statuses are no faults from now on. Browsers log each as an error, and may do so late."""
        self.expected.update(statuses)

    def hear(self, message: ConsoleMessage) -> None:
        text, url = message.text, message.location["url"]
        status = int(found[1]) if (found := re.search(r"responded with a status of (\d+)", text)) else None
        is_unreached = "ERR_" in text or "WebSocket connection" in text
        # The records get an order a moment after it is final. Until then its page asks in vain.
        is_early = status == 404 and re.search(r"/v1/rooms/[^/]+/(bill|orders)(\?|$)", url)
        has_no_menu = status == 404 and re.search(r"/v1/tenants/[^/]+/menu$", url)
        # Every order page asks for it, also one that is refused, and works without an answer.
        is_optional = status and re.search(r"/speech(\?|$)", url)
        if not (is_unreached or is_early or has_no_menu or is_optional or status in self.expected):
            self.faults.append(f"{text} ({url})")

    def wait(self, expression: str) -> None:
        """Polls until the expression is true. The page's policy forbids Playwright's own polling."""
        until(lambda: self.page.evaluate(expression))

    def wait_for_worker(self) -> None:
        """Waits until the page is stored for use offline. A worker whose loading is cut off is reported as an error."""
        self.wait("navigator.serviceWorker.getRegistration().then(found => found?.active?.state === 'activated')")

    def begin(self, server: Server | Tunnel) -> str:
        """Starts an order and returns the link for others."""
        self.page.goto(server.url)
        self.page.get_by_role("button", name="Invite").click()
        self.introduce()
        link = self.page.locator(".link").inner_text()
        self.page.get_by_role("button", name="Close").click()
        return link

    def follow(self, link: str, dish: str) -> None:
        """Joins an order by its link and adds a first dish."""
        self.page.goto(link)
        # A click is lost if the menu moves between press and release, as when a table's rounds appear above it.
        self.page.get_by_role("button", name=f"Add {dish}").press("Enter")
        self.introduce()
        self.wait_for_dish(dish)

    def add(self, dish: str) -> None:
        """Adds a dish without options to the cart."""
        self.page.get_by_role("button", name=f"Add {dish}").click()

    def wait_for_dish(self, dish: str) -> None:
        """Waits until the room has a dish that this person has added. Their cart shows it before."""
        expect(self.cart).to_contain_text(dish)
        expect(self.cart.locator(".pending")).to_have_count(0)

    def introduce(self) -> None:
        """Enters the name, for which the page asks with the first dish."""
        self.page.get_by_label("Your name").last.fill(self.name)
        self.page.get_by_role("button", name="Continue").click()

    @property
    def cart(self):
        return self.page.locator("order-cart")


def meet(server: Server, host: Person, guest: Person, dishes: tuple[str, str] = ("Samosa", "Dal Makhani")) -> str:
    """Two people with a dish each in the same cart. Returns the link by which the second one joined."""
    link = host.begin(server)
    host.add(dishes[0])
    guest.follow(link, dishes[1])
    expect(host.cart).to_contain_text(dishes[1])
    return link


def press(page: Page, name: str) -> None:
    """Presses the topmost button with this name."""
    page.get_by_role("button", name=name, exact=True).last.click()


def settle(page: Page) -> None:
    """Waits until the page is drawn as it stands, and nothing slides or fades any more."""
    page.evaluate(
        """async () => {
          const ending = document.getAnimations().filter(({ effect }) => effect.getComputedTiming().endTime < 2000);
          await Promise.allSettled([document.fonts.ready, ...ending.map(({ finished }) => finished)]);
          await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
        }"""
    )


def check(page: Page) -> None:
    """Checks that people who use a screen reader or a keyboard can use what is shown."""
    settle(page)
    results = Axe().run(page)
    assert results.violations_count == 0, results.generate_report()


@pytest.fixture
def person(browser: Browser, serve, request) -> Iterator[object]:  # noqa: ARG001
    """Creates people, and checks that their browsers have reported no errors. They leave before the servers stop."""
    people: list[Person] = []

    def make(name: str, **options: object) -> Person:
        if request.node.get_closest_marker("intercepts"):
            options["service_workers"] = "block"
        people.append(Person(browser, name, **options))
        return people[-1]

    yield make
    faults = [f"{one.name}: {fault}" for one in people for fault in one.faults]
    for one in people:
        one.context.close()
    assert faults == []


@pytest.fixture
def staff(person) -> Person:
    """Somebody at a restaurant's desk."""
    return person("Staff", **TABLET)
