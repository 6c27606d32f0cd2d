"""A push service of the tests, and browsers that subscribe at it."""

import base64
import json
import os
import threading
from typing import TYPE_CHECKING

import http_ece
import pytest
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat
from py_vapid import Vapid02

from blackbox.http_server import HTTPServer, Request, Response

if TYPE_CHECKING:
    from conftest import Person

# Chromium only has its own push service, and without a window no notifications.
ALLOWED = """
Object.defineProperty(Notification, "permission", { get: () => "granted" });
Notification.requestPermission = async () => "granted";
PushManager.prototype.subscribe = async () => ({ toJSON: () => (%s) });
"""


def encode(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


class PushService(HTTPServer):
    """Takes pushes for browsers, and gives them their subscriptions, because under test they have no real ones."""

    def __init__(self) -> None:
        self.key = ec.generate_private_key(ec.SECP256R1())
        self.secret = os.urandom(16)
        self.pushes: list[tuple[str, dict[str, str], bytes]] = []
        self.news = threading.Condition()
        self.answer = (201, "")
        super().__init__(self.receive)

    def receive(self, request: Request) -> Response:
        with self.news:
            self.pushes.append((request.path, request.headers, request.body))
            self.news.notify_all()
        return Response(*self.answer)

    def subscription(self, name: str) -> dict:
        point = self.key.public_key().public_bytes(Encoding.X962, PublicFormat.UncompressedPoint)
        return {"endpoint": f"{self.url}/{name}", "keys": {"p256dh": encode(point), "auth": encode(self.secret)}}

    def read(self, number: int) -> dict:
        """Waits for a push, checks who has signed it, and decrypts it."""
        with self.news:
            assert self.news.wait_for(lambda: len(self.pushes) > number, timeout=120)
        _, headers, body = self.pushes[number]
        assert Vapid02.verify(headers["authorization"])
        token = headers["authorization"].split("t=")[1].split(",")[0]
        claims = json.loads(base64.urlsafe_b64decode(token.split(".")[1] + "=="))
        assert claims["aud"] == self.url
        assert headers["content-encoding"] == "aes128gcm"
        return json.loads(http_ece.decrypt(body, private_key=self.key, auth_secret=self.secret))


@pytest.fixture
def pushes():
    with PushService() as service:
        yield service


def allow(one: "Person", pushes: PushService) -> None:
    """Lets the browser show notifications, and gives it a subscription of the test's push service."""
    one.context.add_init_script(ALLOWED % json.dumps(pushes.subscription(one.name)))
