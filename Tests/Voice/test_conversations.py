"""The program between a guest and each stand-in, which validates all that it is sent."""

import contextlib
import json
import re
import secrets
from collections.abc import Iterator
from pathlib import Path

import pytest
from websockets.sync.client import ClientConnection, connect

from blackbox import Server
from voice_stand_in import PATIENCE, Json, Session, StandIn, stand_in, tone

OPERATOR = "the operators' token of these tests"
DISH = {"id": "naan", "name": "Butter Naan", "type": "veg", "price": 60}
# Long enough to read the summary of one dish.
SUMMARY_MILLIS = 5000
NAAN = {"dishName": "Butter Naan", "quantity": 2}


class Restaurant:
    """A server with one tenant."""

    def __init__(self, folder: Path, provider: StandIn) -> None:
        self.provider = provider
        access = ["--auth", "token", "--token-secret", "x" * 32, "--admin-token", OPERATOR]
        self.server = Server(folder, *provider.options, *access)
        self.address = f"127.0.0.1:{self.server.port}"

    def open(self) -> None:
        self.ask("PUT", "/tenants/inn", {"name": "The Inn", "guests": "anybody"})
        self.ask("PUT", "/tenants/inn/menu", {"dishes": [DISH]})
        self.ask("PATCH", "/tenants/inn/settings", {"service": {"orderTypes": ["takeaway"]}})
        self.ask("PATCH", "/tenants/inn/voice-settings", {"isOn": True, "key": self.provider.key})

    def ask(self, method: str, path: str, body: Json) -> Json:
        return self.server.ask(method, f"/v1{path}", body, "" if path == "/guests" else OPERATOR)

    @contextlib.contextmanager
    def conversation(self, mode: str) -> Iterator[tuple["Guest", Session]]:
        place = self.ask("POST", "/guests", {"guest": secrets.token_hex(16), "tenantId": "inn"})
        token = re.search(r"token=([^&]+)", place["roomUrl"])[1]
        url = f"ws://{self.address}/v1/rooms/{place['sessionId']}/conversation?token={token}&language=hi&mode={mode}"
        with connect(url, proxy=None, max_queue=None) as socket:
            yield Guest(socket), self.provider.accept()


class Guest:
    def __init__(self, socket: ClientConnection) -> None:
        self.socket, self.heard, self.captions = socket, b"", []
        self.rate = self.expect("ready")["inputRate"]

    def send(self, kind: str, **fields: object) -> None:
        self.socket.send(json.dumps({"type": kind, **fields}))

    def speak(self) -> bytes:
        """200 ms."""
        audio = secrets.token_bytes(self.rate * 2 // 5)
        self.socket.send(audio)
        return audio

    def expect(self, kind: str) -> Json:
        while True:
            message = self.socket.recv(PATIENCE)
            if isinstance(message, bytes):
                self.heard += message
                continue
            message = json.loads(message)
            if message.get("isFinal"):
                self.captions.append((message["who"], message["text"]))
            if message["type"] == kind:
                return message
            assert message["type"] not in ("ended", "refused"), message


@pytest.fixture(scope="module", params=["gemini", "vertex", "openai"])
def inn(request, tmp_path_factory) -> Iterator[Restaurant]:
    with stand_in(request.param) as provider:
        restaurant = Restaurant(tmp_path_factory.mktemp("inn"), provider)
        try:
            restaurant.open()
            yield restaurant
        finally:
            restaurant.server.kill()


def naans(agent: Session) -> int:
    return sum(item["quantity"] for item in agent.call("get_order")["order"]["items"])


def test_a_spoken_order_is_placed_although_calls_repeat_and_the_provider_goes_away(inn):
    is_google = inn.provider.name != "openai"
    with inn.conversation("open") as (guest, agent):
        assert "Butter Naan" in agent.instructions
        assert {tool.get("behavior") for tool in agent.tools} == {"BLOCKING" if is_google else None}
        assert guest.speak() == agent.hear("two naan")
        assert agent.call("add_item", NAAN, times=2)["status"] == "added"
        agent.say("Two naan.")
        guest.expect("turn_ended")
        assert (guest.heard, guest.captions) == (tone(200), [("guest", "two naan"), ("agent", "Two naan.")])

        agent.go_away()
        guest.expect("reconnecting")
        guest.expect("ready")
        agent = inn.provider.accept()
        assert agent.is_resumed if is_google else agent.read("two naan")
        guest.send("text", text="Asha, 9876543210")
        agent.read("Asha")
        assert naans(agent) == 2
        assert agent.call("capture_customer_info", {"name": "Asha", "phone": "9876543210"})["success"]
        token = {"confirmationToken": agent.call("finalize_collaborative_order")["confirmationToken"]}
        assert agent.call("finalize_collaborative_order", token)["status"] == "confirmation_missing"
        agent.say("One moment.", millis=1000)
        guest.speak()
        agent.hear("okay")
        assert agent.call("finalize_collaborative_order", token)["status"] == "confirmation_missing"
        agent.say("Two naan for 120. Right?", millis=SUMMARY_MILLIS)
        guest.speak()
        agent.hear("yes")
        assert agent.call("finalize_collaborative_order", token)["status"] == "finalized"
    agent.wait_closed()
    if inn.provider.name == "vertex":
        assert len(inn.provider.tokens) == 1


@pytest.mark.parametrize(
    "place", ["before the call", "after the call", "after the result", "after the turn", "after a pause"]
)
def test_wherever_a_caption_comes_only_a_yes_after_the_summary_places_the_order(inn, place):
    def turn(caption: str, arguments: Json) -> Json:
        def caption_at(now: str) -> None:
            if now == ("before the call" if arguments and place == "after a pause" else place):
                agent.caption(caption)

        guest.speak()
        agent.hear(None)
        caption_at("before the call")
        call = agent.start_call("finalize_collaborative_order", arguments)
        caption_at("after the call")
        result = agent.result(call)
        caption_at("after the result")
        agent.say(result["status"], millis=SUMMARY_MILLIS if "summary" in result else 200)
        guest.expect("turn_ended")
        caption_at("after the turn")
        if place == "after a pause" and not arguments and inn.provider.name != "openai":
            # A page sends its silence, too.
            guest.socket.send(bytes(guest.rate * 12 // 5))
            agent.hear(caption, millis=1200)
        return result

    with inn.conversation("open") as (guest, agent):
        agent.call("add_item", NAAN)
        agent.call("capture_customer_info", {"name": "Asha", "phone": "9876543210"})
        agent.say("Anything else?")
        guest.expect("turn_ended")
        token = {"confirmationToken": turn("that is all", {})["confirmationToken"]}
        assert agent.call("finalize_collaborative_order", token)["status"] == "confirmation_missing"
        agent.say("Is that right?")
        guest.expect("turn_ended")
        # A caption that comes too late for its own call counts for the next.
        assert any(turn("yes", token)["status"] == "finalized" for _ in range(1 if place == "before the call" else 2))


def test_a_close_during_a_call_and_a_press_over_the_agent(inn):
    with inn.conversation("push") as (guest, agent):
        guest.send("speech", isOn=True)
        audio = guest.speak()
        guest.send("speech", isOn=False)
        assert agent.hear("two naan") == audio
        agent.start_call("add_item", NAAN)
        agent.close(1011)
        agent = inn.provider.accept()
        agent.read('"status":"added"')
        assert naans(agent) == 2

        agent.say("A long story", millis=1000, ends=False)
        while guest.expect("caption")["text"] != "A long story":
            pass
        guest.send("speech", isOn=True)
        guest.expect("interrupted")
        guest.send("interrupt", playedMillis=300)
        guest.speak()
        guest.send("speech", isOn=False)
        agent.hear("stop")
        if inn.provider.name == "openai":
            assert agent.truncations == [300]


def test_a_cancelled_call_leaves_nothing_in_the_cart(inn):
    if not inn.provider.has_ids:
        pytest.skip("a call without an id cannot be cancelled")
    with inn.conversation("open") as (guest, agent):
        guest.send("text", text="Naan")
        agent.read("Naan")
        agent.call("add_item", NAAN)
        if inn.provider.name == "openai":
            assert agent.result(agent.cancelled_call("add_item", NAAN))["status"] == "call_incomplete"
        else:
            agent.cancel(agent.start_call("add_item", NAAN))
        assert naans(agent) == 2


def test_a_wrong_key_is_refused_with_a_reason_and_never_shown(inn):
    key = inn.provider.key_file() if inn.provider.name == "vertex" else "wrong-key-9876543210"
    with pytest.raises(AssertionError, match=r"provider_refused") as refusal:
        inn.ask("PATCH", "/tenants/inn/voice-settings", {"key": key})
    assert "refuses the key" in str(refusal.value)
    assert not re.search(r"wrong-ke|stand-in-key|PRIVATE KEY|ya29", str(refusal.value) + inn.server.log)
