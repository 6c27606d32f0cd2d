"""A WebSocket client for scripts that run without packages, or that send invalid frames. Others use `websockets`."""

import json
import socket

from blackbox.client import Json

TEXT, CLOSE, PING, PONG = 1, 8, 9, 10
MASK = b"\x5a\xc3\x17\x9e"


def frame(opcode: int, payload: bytes, first: int = 0x80) -> bytes:
    """`first` has the flags of the first byte (RFC 6455, section 5.2)."""
    length = len(payload)
    head = bytes([first | opcode])
    if length < 126:
        head += bytes([0x80 | length])
    elif length < 65536:
        head += b"\xfe" + length.to_bytes(2, "big")
    else:
        head += b"\xff" + length.to_bytes(8, "big")
    key = (MASK * (length // 4 + 1))[:length]
    return head + MASK + (int.from_bytes(payload, "big") ^ int.from_bytes(key, "big")).to_bytes(length, "big")


def upgrade(path: str, *headers: str) -> bytes:
    lines = [f"GET {path} HTTP/1.1", "Host: localhost", "Connection: Upgrade", "Upgrade: websocket", *headers]
    lines += ["Sec-WebSocket-Version: 13", "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ=="]
    return "\r\n".join([*lines, "", ""]).encode()


class WebSocket:
    """Exchanges JSON messages. Raises `ConnectionError` if the server refuses or closes the connection."""

    def __init__(self, connection: socket.socket, path: str, *headers: str) -> None:
        self.connection, self.stream = connection, connection.makefile("rb")
        connection.sendall(upgrade(path, *headers))
        if not (status := self.stream.readline()).startswith(b"HTTP/1.1 101"):
            raise ConnectionError(f"the server did not upgrade: {status + self.stream.read1()!r}")
        while self.stream.readline().strip():
            pass

    def close(self) -> None:
        self.stream.close()
        self.connection.close()

    def send(self, message: Json) -> None:
        self.connection.sendall(frame(TEXT, json.dumps(message).encode()))

    def read(self, count: int) -> bytes:
        if len(data := self.stream.read(count)) < count:
            raise ConnectionError("the server closed the connection")
        return data

    def receive(self) -> Json:
        while True:
            first, length = self.read(2)
            if length >= 126:
                length = int.from_bytes(self.read(2 if length == 126 else 8), "big")
            opcode, payload = first & 15, self.read(length)
            if opcode == TEXT:
                return dict(json.loads(payload))
            if opcode == PING:
                self.connection.sendall(frame(PONG, payload))
            if opcode == CLOSE:
                raise ConnectionError(f"the server closed with {int.from_bytes(payload[:2], 'big')}")

    def request(self, message: Json, reply: str = "ack") -> list[Json]:
        """Returns all messages up to the first of that type. An error message raises `ConnectionError`."""
        self.send(message)
        messages: list[Json] = []
        while (received := self.receive())["type"] != "error":
            messages.append(received)
            if received["type"] == reply and (reply != "ack" or received["opId"] == message["opId"]):
                return messages
        raise ConnectionError(f"the server refused: {received}")
