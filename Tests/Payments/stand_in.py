"""What the stand-ins for payment providers share: an API on a loopback port, a page to pay on, and messages."""

import html
import json
import secrets
import sys
import threading
import urllib.request
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "Support"))

from blackbox.http_server import HTTPServer, Request, Response

# Seconds. Only ends what hangs.
PATIENCE = 120


class Refusal(Exception):
    """An error that the API answers."""

    def __init__(self, status: int, text: str, code: str = "") -> None:
        super().__init__(text)
        self.status, self.text, self.code = status, text, code


@dataclass
class Message:
    headers: dict[str, str]
    body: str


@dataclass
class Failure:
    status: int
    """0: the connection ends without an answer."""
    is_done: bool
    """Whether the request takes effect before."""


class StandIn(HTTPServer):
    """A provider on this machine. Its state is the objects' JSON, by id."""

    name = ""
    way = ""
    """As our server names it."""

    def __init__(self, port: int = 0) -> None:
        self.requests: list[Request] = []
        self.messages_url = ""
        """Where our server takes messages."""
        self.holds_messages = False
        """Whether messages wait until the test delivers them."""
        self.waiting: list[Message] = []
        """Messages that were held, or not accepted."""
        self.failures: list[Failure] = []
        self.refund_refusals: list[Refusal] = []
        """The answers to the next requests for a refund."""
        self.outbox: list[Message] = []
        self.lock = threading.RLock()
        super().__init__(self.answer, port)

    # What a test can do

    def fail(self, *statuses: int, is_done: bool = False) -> None:
        """Makes the next requests to the API fail. With `is_done` only their answers are lost."""
        self.failures += [Failure(status, is_done) for status in statuses]

    def deliver(self, messages: Iterable[Message] | None = None) -> list[int]:
        """Sends messages in this order, by default those that wait, and returns the statuses of the answers.

        To repeat, reorder or drop messages, give other ones: `deliver(reversed(stand_in.waiting))`.
        """
        chosen = list(self.waiting if messages is None else messages)
        self.waiting = []
        return [self.post(message) for message in chosen]

    # What a provider does

    def flush(self) -> None:
        """Sends what is in the outbox. The caller must not hold the lock, because our server may ask back."""
        with self.lock:
            messages, self.outbox = self.outbox, []
            if self.holds_messages:
                self.waiting += messages
                return
        for message in messages if self.messages_url else []:
            self.post(message)

    def post(self, message: Message) -> int:
        headers = {"Content-Type": "application/json"} | message.headers
        request = urllib.request.Request(self.messages_url, message.body.encode(), headers)  # noqa: S310
        try:
            with urllib.request.urlopen(request, timeout=PATIENCE) as answer:  # noqa: S310
                return answer.status
        except OSError as error:
            # Providers try again later.
            self.waiting.append(message)
            return getattr(error, "code", 0)

    def new_id(self, prefix: str) -> str:
        return f"{prefix}_{secrets.token_hex(8)}"

    def answer(self, request: Request) -> Response:
        """Answers a request to the API, or one for the page."""
        if not request.path.startswith("/v1/"):
            return self.show(request)
        self.requests.append(request)
        failure = self.failures.pop(0) if self.failures else None
        if failure and not failure.is_done:
            return Response(failure.status, "{}")
        try:
            with self.lock:
                answer = Response(200, json.dumps(self.api(request)))
        except Refusal as refusal:
            answer = Response(refusal.status, json.dumps({"error": self.error(refusal)}))
        if self.outbox:
            # As with a real provider, the answer does not wait for our server to read messages.
            threading.Thread(target=self.flush, daemon=True).start()
        return Response(failure.status, "{}") if failure else answer

    def api(self, request: Request) -> dict:
        raise NotImplementedError

    def error(self, refusal: Refusal) -> dict:
        raise NotImplementedError

    def show(self, request: Request) -> Response:
        """Shows the page on which a guest pays, and does what they click."""
        raise NotImplementedError

    def page(self, title: str, amount: int, currency: str) -> Response:
        text = f"""<!doctype html><html lang="en"><meta charset="utf-8"><title>{self.name}</title>
            <meta name="viewport" content="width=device-width"><h1>{html.escape(title)}</h1>
            <p>{amount / 100:.2f} {html.escape(currency.upper())}</p>
            <form method="post"><button name="do" value="pay">Pay</button>
            <button name="do" value="cancel">Cancel</button></form></html>"""
        return Response(200, text, {"Content-Type": "text/html"})


def run(make: Callable[[int], StandIn], port: int, messages_url: str) -> None:
    """Serves until the program is ended, to try payments by hand."""
    stand_in = make(port)
    stand_in.messages_url = messages_url
    print(stand_in.url, flush=True)
    threading.Event().wait()
