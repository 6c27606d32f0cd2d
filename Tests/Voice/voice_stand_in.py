"""Stand-ins for voice providers, on a loopback port. They have no model: a test says what they hear, say and call.

Every message in both directions is validated against the types of the provider's own library. Unknown fields and broken
rules of the protocol are `problems`, which fail the test when the stand-in stops.

    with stand_in("gemini") as provider:            # or "vertex", "openai"
        ...                                         # stonepot serve *provider.options; the tenant's key is provider.key
        session = provider.accept()                 # the next connection of a guest, after its setup
        session.hear("two naan")                    # waits for the guest's speech, and captions it
        result = session.call("add_item", {...})    # waits for the result
        session.say("Two naan. Anything else?")     # a tone, its caption, and the end of the turn
        session.read("yes")                         # waits for typed text or a note with this in it
        session.go_away()                           # or close(1011), drop(), stall()
        session = provider.accept()

These methods block, and may be called on any thread. `stand_in(name, script=f)` calls `f(session)` on a thread for each
such connection. `Session` has more. As a program it prints its URL and key as a line of JSON, and sends all audio back:

    python voice_stand_in.py gemini [--port N]
"""

import argparse
import asyncio
import contextlib
import json
import math
import struct
import threading
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, Self, TypeVar

from websockets.frames import Frame, Opcode
from websockets.http11 import Request
from websockets.protocol import State
from websockets.server import ServerProtocol

Json = dict[str, Any]
Value = TypeVar("Value")

# Seconds. Only ends what hangs.
PATIENCE = 120
OUTPUT_RATE = 24000
# Validation takes longer than the relay that an echo is to measure, so there only the first audio is validated.
VALIDATED_ECHOES = 3


def tone(millis: int) -> bytes:
    """400 Hz."""
    period = b"".join(struct.pack("<h", int(8000 * math.sin(2 * math.pi * index / 60))) for index in range(60))
    return (period * (millis * 2 // 5 + 1))[: millis * OUTPUT_RATE // 500]


@dataclass
class Call:
    id: str | None
    name: str
    arguments: Json
    result: Json | None = None


class Session(asyncio.Protocol):
    """One connection. A subclass speaks a provider's protocol; its state is guarded by the stand-in's `changed`."""

    input_rate = 0
    opcode = Opcode.TEXT

    def __init__(self, provider: "StandIn") -> None:
        self.provider = provider
        self.setup: Json = {}
        self.instructions = ""
        self.tools: list[Json] = []
        self.is_push = False
        self.is_resumed = False
        self.audio = bytearray()
        """All that the guest has sent."""
        self.texts: list[str] = []
        """Typed text and notes that `read` has not returned."""
        self.messages: list[Json] = []
        """All that has arrived, except audio."""
        self.calls: list[Call] = []
        self.is_closed = False
        self._heard = 0
        self._releases = 0
        self._echoes = 0
        self._head = b""
        self._socket = ServerProtocol(max_size=16 << 20)

    # What a test can do

    def hear(self, caption: str | None = "", millis: int = 200) -> bytes:
        """Waits for the release of the button, or without push-to-talk for so much more audio. Returns that audio."""
        with self.provider.changed:
            if self.is_push:
                self.wait("the end of speech", lambda: self._releases)
                self._releases -= 1
            else:
                self.wait("audio", lambda: len(self.audio) - self._heard >= millis * self.input_rate // 500)
            audio, self._heard = bytes(self.audio[self._heard :]), len(self.audio)
            self._hear()
            if caption is not None:
                self.caption(caption)
            return audio

    def caption(self, text: str) -> None:
        """Follows `hear(None)`, at any time: no provider promises a caption before the turn that answers it."""
        with self.provider.changed:
            self._caption(text)

    def read(self, part: str = "") -> str:
        """Waits for typed text or a note that contains `part`."""
        with self.provider.changed:
            text = self.wait(f"a text with {part!r}", lambda: next((t for t in self.texts if part in t), None))
            self.texts.remove(text)
            return text

    def say(self, text: str, millis: int = 200, ends: bool = True) -> None:
        """Speaks for `millis`. Unless it `ends`, the turn goes on, and can be interrupted."""
        with self.provider.changed:
            self._say(text, tone(millis))
            if ends:
                self._end_turn()

    def interrupt(self) -> None:
        """The provider hears the guest speak over the agent."""
        with self.provider.changed:
            self._interrupt()

    def call(self, name: str, arguments: Json | None = None, times: int = 1) -> Json:
        return self.result(self.start_call(name, arguments, times))

    def start_call(self, name: str, arguments: Json | None = None, times: int = 1) -> Call:
        """Sends a call so many times at once. On Vertex it has no id, unless the stand-in's `has_ids` is set."""
        with self.provider.changed:
            call = Call(self.provider.new_id("call") if self.provider.has_ids else None, name, arguments or {})
            self.calls.append(call)
            self._call(call, times)
            return call

    def result(self, call: Call) -> Json:
        return self.wait(f"the result of {call.name}", lambda: call.result)

    def cancel(self, call: Call) -> None:
        """Gemini withdraws a call. For OpenAI see `OpenAISession.cancelled_call`."""
        raise NotImplementedError

    def go_away(self, seconds: int = 10) -> None:
        """Gemini announces the end of the connection. OpenAI ends it, as after 60 minutes."""
        raise NotImplementedError

    def close(self, code: int = 1011, reason: str = "Internal error encountered.") -> None:
        with self.provider.changed:
            if self._socket.state is State.OPEN:
                self._socket.send_close(code, reason)
                self._flush()

    def drop(self) -> None:
        """Ends the connection without a close frame."""
        self.provider.loop.call_soon_threadsafe(self._transport.close)

    def stall(self) -> None:
        """Reads nothing more, not even pings or the end of the connection."""
        self.provider.loop.call_soon_threadsafe(self._transport.pause_reading)
        with self.provider.changed:
            self.is_closed = True

    def wait_closed(self) -> None:
        self.provider.wait("the end of the connection", lambda: self.is_closed)

    def wait(self, what: str, found: Callable[[], Value | None]) -> Value:
        """Waits until `found` returns something true. Raises `ConnectionError` if the connection ends before."""
        self.provider.wait(what, lambda: found() or self.is_closed)
        if value := found():
            return value
        raise ConnectionError(f"the connection ended before {what}; problems: {self.provider.problems}")

    def send(self, message: Json, is_validated: bool = True) -> None:
        text = json.dumps(message)
        with self.provider.changed:
            if is_validated:
                self._validate(text, is_from_client=False)
            if self._socket.state is State.OPEN:
                self._socket.send_frame(Frame(self.opcode, text.encode()))
                self._flush()

    # What a subclass does

    def _opened(self, request: Request) -> None:
        raise NotImplementedError

    def _validate(self, text: str, is_from_client: bool) -> None:
        """Raises `ValueError`."""
        raise NotImplementedError

    def _audio_in(self, message: Json) -> str | None:
        """The base64 of a message of audio."""
        raise NotImplementedError

    def _take(self, message: Json) -> None:
        raise NotImplementedError

    def _play(self, base64: str, is_validated: bool = True) -> None:
        raise NotImplementedError

    def _hear(self) -> None:
        """Only OpenAI reports speech apart from its caption."""

    def _caption(self, caption: str) -> None:
        raise NotImplementedError

    def _say(self, text: str, audio: bytes) -> None:
        raise NotImplementedError

    def _end_turn(self) -> None:
        raise NotImplementedError

    def _interrupt(self) -> None:
        raise NotImplementedError

    def _call(self, call: Call, times: int) -> None:
        raise NotImplementedError

    def _require(self, is_so: object, rule: str) -> None:
        if not is_so:
            raise ValueError(rule)

    # The connection

    def connection_made(self, transport) -> None:
        self._transport = transport
        self.provider.connections.append(self)

    def connection_lost(self, _error) -> None:
        with self.provider.changed:
            self.is_closed = True
            self.provider.changed.notify_all()

    def data_received(self, data: bytes) -> None:
        with self.provider.changed:
            if self._socket.state is State.CONNECTING:
                self._head += data
                if b"POST".startswith(self._head[:4]):
                    return self._post()
            self._socket.receive_data(data)
            for event in self._socket.events_received():
                if isinstance(event, Request):
                    self._socket.send_response(self._socket.accept(event))
                    self._opened(event)
                elif event.opcode is Opcode.TEXT and self._socket.state is State.OPEN:
                    self._receive(bytes(event.data).decode())
                elif event.opcode is Opcode.CLOSE:
                    self.is_closed = True
            self._flush()
            self.provider.changed.notify_all()

    def _post(self) -> None:
        head, separator, body = self._head.partition(b"\r\n\r\n")
        if not separator or len(body) < int(head.lower().split(b"content-length:")[1].split()[0]):
            return
        status, answer = self.provider.post(head.split()[1].decode(), body.decode())
        text = json.dumps(answer)
        self._transport.write(f"HTTP/1.1 {status} -\r\nContent-Length: {len(text)}\r\n\r\n{text}".encode())
        self._transport.close()

    def _receive(self, text: str) -> None:
        try:
            message = json.loads(text)
            audio = self._audio_in(message)
            if audio is not None and self.provider.echoes:
                self._echoes += 1
                if self._echoes <= VALIDATED_ECHOES:
                    self._validate(text, is_from_client=True)
                return self._play(audio, is_validated=self._echoes <= VALIDATED_ECHOES)
            self._validate(text, is_from_client=True)
            if audio is None:
                self.messages.append(message)
            self._take(message)
        except (ValueError, KeyError) as error:
            self.provider.problems.append(f"{error!r} in {text[:300]}")
            self.close(1007, "Request contains an invalid argument.")

    def _flush(self) -> None:
        # Always through the loop's queue, which keeps the order between threads.
        for data in self._socket.data_to_send():
            self.provider.loop.call_soon_threadsafe(self._write, data)

    def _write(self, data: bytes) -> None:
        if not self._transport.is_closing():
            self._transport.write(data) if data else self._transport.close()


class StandIn:
    """A provider on this machine."""

    name = ""
    path = ""
    session: type[Session]

    def __init__(self, port: int = 0, script: Callable[[Session], None] | None = None, echoes: bool = False) -> None:
        self.key = "stand-in-key-0123456789"
        """The only one that it accepts."""
        self.needs_key = True
        self.has_ids = True
        self.script = script
        self.echoes = echoes
        self.problems: list[str] = []
        self.sessions: list[Session] = []
        """Those of guests, without those that only try a new key."""
        self.connections: list[Session] = []
        self.changed = threading.Condition()
        self.loop = asyncio.new_event_loop()
        self._accepted = 0
        self._ids = 0
        self._thread = threading.Thread(target=self.loop.run_forever, daemon=True)
        self._thread.start()
        # On that thread, because the caller's may have a loop of its own, as with Playwright.
        listening = self.loop.create_server(lambda: self.session(self), "127.0.0.1", port, backlog=512)
        self._server = asyncio.run_coroutine_threadsafe(listening, self.loop).result()
        self.port: int = self._server.sockets[0].getsockname()[1]

    @property
    def url(self) -> str:
        return f"ws://127.0.0.1:{self.port}{self.path}"

    @property
    def options(self) -> list[str]:
        """For `stonepot serve`."""
        return ["--voice-provider", self.name, "--voice-url", self.url]

    def accept(self) -> Session:
        with self.changed:
            self.wait("a session", lambda: len(self.sessions) > self._accepted)
            self._accepted += 1
            return self.sessions[self._accepted - 1]

    def wait(self, what: str, found: Callable[[], object]) -> None:
        with self.changed:
            if not self.changed.wait_for(lambda: found() or self.problems, PATIENCE) or not found():
                raise AssertionError(f"gave up waiting for {what}; problems: {self.problems}")

    def stop(self) -> None:
        """Raises `AssertionError` if there were problems."""

        async def close() -> None:
            self._server.close()
            for connection in self.connections:
                connection._transport.abort()

        asyncio.run_coroutine_threadsafe(close(), self.loop).result()
        self.loop.call_soon_threadsafe(self.loop.stop)
        self._thread.join()
        assert not self.problems, self.problems

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.stop()

    def new_id(self, kind: str) -> str:
        self._ids += 1
        return f"{kind}_{self._ids}"

    def post(self, path: str, _body: str) -> tuple[int, Json]:
        return 404, {"error": path}

    def began(self, session: Session) -> None:
        # A key is tried with the tools for callers. A guest's page has none for customers.
        if any(tool["name"] == "get_my_circles" for tool in session.tools):
            return
        self.sessions.append(session)
        if self.script:
            threading.Thread(target=self._run, args=(self.script, session), daemon=True).start()

    def _run(self, script: Callable[[Session], None], session: Session) -> None:
        try:
            # A guest may hang up at any time.
            with contextlib.suppress(ConnectionError):
                script(session)
        except Exception as error:
            with self.changed:
                self.problems.append(f"the script has failed: {error!r}")
                self.changed.notify_all()


def stand_in(
    name: str, port: int = 0, script: Callable[[Session], None] | None = None, echoes: bool = False
) -> StandIn:
    # Each library takes about a second to import.
    if name == "openai":
        from voice_openai import OpenAIStandIn

        return OpenAIStandIn(port, script, echoes)
    from voice_gemini import GeminiStandIn, VertexStandIn

    return {"gemini": GeminiStandIn, "vertex": VertexStandIn}[name](port, script, echoes)


def main() -> None:
    parser = argparse.ArgumentParser(description="A stand-in for a voice provider that sends all audio back.")
    parser.add_argument("provider", choices=["gemini", "vertex", "openai"])
    parser.add_argument("--port", type=int, default=0)
    arguments = parser.parse_args()
    with stand_in(arguments.provider, arguments.port, echoes=True) as provider:
        print(json.dumps({"url": provider.url, "key": provider.key}), flush=True)
        with provider.changed:
            provider.changed.wait_for(lambda: provider.problems)


if __name__ == "__main__":
    main()
