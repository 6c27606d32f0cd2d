"""A guest who only speaks and listens, written from docs/integrate/voice-protocol.md, places an order.

The microphone is always open, because speech-to-speech has no push-to-talk.
"""

import asyncio
import dataclasses
import json
import re
import secrets

from restaurant import RATE, SERVER, TENANT, Json, ask, hear, open_restaurant, silence, speak
from websockets.asyncio.client import ClientConnection, connect

FRAME_SECONDS = 0.04
FRAME = silence(FRAME_SECONDS)
TURN_SECONDS = 120
PHONE = "9876543210"
DIGITS = ["zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"]


@dataclasses.dataclass
class Turn:
    audio: bytes = b""
    messages: list[Json] = dataclasses.field(default_factory=list)

    def caption(self, who: str) -> str:
        captions = [message for message in self.messages if message["type"] == "caption" and message["who"] == who]
        return " ".join(caption["text"] for caption in captions if caption["isFinal"])


class Caller:
    def __init__(self, socket: ClientConnection) -> None:
        self.socket = socket

    async def send(self, audio: bytes) -> None:
        for start in range(0, len(audio), len(FRAME)):
            await self.socket.send(audio[start : start + len(FRAME)])
            await asyncio.sleep(FRAME_SECONDS)

    async def talk(self, audio: bytes) -> None:
        await self.send(audio)
        while True:
            await self.send(FRAME)

    async def listen(self) -> Turn:
        turn = Turn()
        async for frame in self.socket:
            if isinstance(frame, bytes):
                turn.audio += frame
                continue
            turn.messages.append(message := json.loads(frame))
            assert message["type"] not in ("ended", "refused", "reconnecting"), turn.messages
            if message["type"] == "turn_ended" and turn.audio:
                return turn
        raise AssertionError(f"closed after {turn.messages}")

    async def say(self, text: str) -> Turn:
        talking = asyncio.create_task(self.talk(silence(0.3) + await asyncio.to_thread(speak, text)))
        try:
            turn = await asyncio.wait_for(self.listen(), TURN_SECONDS)
        finally:
            talking.cancel()
        print(f"  guest: {turn.caption('guest')}\n  agent: {turn.caption('agent')}", flush=True)
        return turn


def digits_in(text: str) -> str:
    words = re.findall(r"\d|[a-z]+", text.lower())
    return "".join(
        word if word.isdigit() else str(DIGITS.index(word)) for word in words if word.isdigit() or word in DIGITS
    )


async def order() -> None:
    print("a whole order by voice", flush=True)
    seat = ask("POST", "/v1/guests", {"guest": secrets.token_hex(12), "tenantId": TENANT})
    room, query = f"/v1/rooms/{seat['sessionId']}", f"participantId={seat['participantId']}"
    async with connect(f"ws{SERVER.removeprefix('http')}{room}/conversation?{query}&tenantId={TENANT}") as socket:
        ready = json.loads(await socket.recv())
        assert (ready["type"], ready.get("inputRate"), ready.get("outputRate")) == ("ready", RATE, RATE), ready
        caller = Caller(socket)
        turn = await caller.say("I would like three butter chicken.")
        assert "chicken" in turn.caption("guest").lower(), turn.messages

        spelled = ", ".join(DIGITS[int(digit)] for digit in PHONE)
        turn = await caller.say(f"My name is John and my phone number is {spelled}.")
        assert spelled in turn.caption("agent"), turn.messages
        read_back = await asyncio.to_thread(hear, turn.audio)
        assert digits_in(read_back) == PHONE, f"the agent's audio says {read_back!r}"

        turn = await caller.say("Thank you, that is all for today.")
        assert any(message["type"] == "summary" for message in turn.messages), turn.messages
        assert not placed(seat), "the order is placed without a yes"
        await caller.say("Yes, please place the order.")
    async with asyncio.timeout(30):
        while not (orders := placed(seat)):
            await asyncio.sleep(0.1)
    assert [(item["dishName"], item["quantity"]) for item in orders[0]["items"]] == [("Butter Chicken", 3)], orders
    assert (orders[0]["contact"]["name"], orders[0]["contact"]["phone"]) == ("John", PHONE), orders


def placed(seat: Json) -> list[Json]:
    return ask("GET", f"/v1/rooms/{seat['sessionId']}/orders?participantId={seat['participantId']}")["orders"]


if __name__ == "__main__":
    open_restaurant()
    asyncio.run(order())
