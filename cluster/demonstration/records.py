"""The restaurant's records over HTTP, with retries that are applied once."""

import http.client
import secrets
import threading
import time

from blackbox import Client

TENANT = "monsoon-table"
PATIENCE = 5  # Seconds that a request without an answer is repeated after the end of the demo.


class Refused(Exception):
    """The server understood the request and refuses it."""

    def __init__(self, status: int, problem: dict) -> None:
        super().__init__(problem.get("detail") or problem.get("title") or str(status))
        self.status, self.code = status, problem.get("code", "")


class NoAnswer(Exception):
    """There was no answer, so nobody knows whether the change was made."""


class Records:
    def __init__(self, port: int) -> None:
        self.port = port
        self.is_ending = threading.Event()

    def ask(self, method: str, path: str, body: dict | None = None, timeout: float = 10, **headers: str) -> dict:
        """Sends a request once. Paths without a leading slash are the restaurant's."""
        path = path if path.startswith("/") else f"/v1/tenants/{TENANT}/{path}"
        try:
            answer = Client(f"http://127.0.0.1:{self.port}", timeout=timeout).send(method, path, body, **headers)
            told = answer.json()
        except (OSError, http.client.HTTPException, ValueError) as error:
            raise NoAnswer(str(error)) from error
        if answer.status >= 500 or answer.status == 429:
            raise NoAnswer(told.get("code", str(answer.status)))
        if answer.status >= 300:
            raise Refused(answer.status, told)
        return told

    def insist(self, path: str, body: dict, key: str = "") -> dict:
        """Repeats a change until there is an answer. With its key it is applied once, however often it is sent."""
        key = key or new_key()
        given_up = None
        while True:
            try:
                return self.ask("POST", path, body, Idempotency_Key=key)
            except NoAnswer:
                if self.is_ending.is_set():
                    given_up = given_up or time.monotonic() + PATIENCE
                    if time.monotonic() > given_up:
                        raise
                time.sleep(0.05)


def new_key() -> str:
    return secrets.token_hex(12)
