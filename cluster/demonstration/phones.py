"""Keeps the guests' phones connected to their order, so that the others see who is there."""

import contextlib
import socket
import threading
import time

from blackbox.client import Json
from blackbox.websocket import WebSocket


class Phones:
    def __init__(self, port: int) -> None:
        self.port = port

    def connect(self, room: str, participant: str) -> None:
        """Stays connected until the order has ended, whatever happens to the cluster."""
        threading.Thread(target=self.stay, args=(room, participant), daemon=True).start()

    def stay(self, room: str, participant: str) -> None:
        while True:
            with contextlib.suppress(OSError), socket.create_connection(("127.0.0.1", self.port)) as connection:
                return follow(connection, room, participant)
            time.sleep(0.3)


def follow(connection: socket.socket, room: str, participant: str) -> None:
    with contextlib.closing(WebSocket(connection, f"/parties/collaborative_order/{room}?v=2")) as phone:
        # The guest takes part already. This says whose phone it is.
        phone.send({"type": "join", "participantId": participant, "data": {}})
        while not has_ended(phone.receive()):
            pass


def has_ended(message: Json) -> bool:
    ends = {"finalized", "cancelled", "expired"}
    state = message.get("data") or {}
    return message["type"] in {f"order_{end}" for end in ends} or state.get("status") in ends
