"""A stand-in for OpenAI Realtime; see voice_stand_in.py."""

import base64
import json
from typing import get_args

import pydantic
from openai.types.realtime import RealtimeClientEvent, RealtimeServerEvent
from websockets.http11 import Request

from voice_stand_in import Call, Json, Session, StandIn

BYTES_PER_MILLI = 48
PCM = {"type": "audio/pcm", "rate": 24000}


def by_type(events: object) -> dict[str, type[pydantic.BaseModel]]:
    return {get_args(kind.model_fields["type"].annotation)[0]: kind for kind in get_args(get_args(events)[0])}


CLIENT_EVENTS, SERVER_EVENTS = by_type(RealtimeClientEvent), by_type(RealtimeServerEvent)


def refuse_unknown_fields(value: object) -> None:
    """The library keeps them."""
    if isinstance(value, pydantic.BaseModel):
        if value.model_extra:
            raise ValueError(f"{type(value).__name__} has no {list(value.model_extra)}")
        value = [getattr(value, name) for name in value.model_fields_set]
    for part in value if isinstance(value, list) else []:
        refuse_unknown_fields(part)


def validate(text: str, is_from_client: bool) -> None:
    kind = (CLIENT_EVENTS if is_from_client else SERVER_EVENTS).get(json.loads(text).get("type"))
    if kind is None:
        raise ValueError("an unknown type")
    refuse_unknown_fields(kind.model_validate_json(text, strict=True))


class OpenAISession(Session):
    input_rate = 24000

    def __init__(self, provider: StandIn) -> None:
        super().__init__(provider)
        self.truncations: list[int] = []
        """The milliseconds that were heard of each truncated item."""
        self._response: str | None = None
        self._item: str | None = None
        self._transcript = ""
        self._item_bytes: dict[str, int] = {}
        self._committed = 0
        self._is_hearing = False

    def cancelled_call(self, name: str, arguments: Json) -> Call:
        """A call in a response that is cancelled before its end."""
        with self.provider.changed:
            call = Call(self.provider.new_id("call"), name, arguments)
            self.calls.append(call)
            self._call(call, 1, "cancelled")
            return call

    def go_away(self, _seconds: int = 10) -> None:
        self._error("session_expired", "Your session hit the maximum duration of 60 minutes.")
        self.close(1001, "")

    def _event(self, kind: str, is_validated: bool = True, **fields: object) -> None:
        self.send({"type": kind, "event_id": self.provider.new_id("event"), **fields}, is_validated)

    def _error(self, code: str, text: str, cause: Json | None = None) -> None:
        event_id = (cause or {}).get("event_id")
        self._event(
            "error", error={"type": "invalid_request_error", "code": code, "message": text, "event_id": event_id}
        )

    def _opened(self, request: Request) -> None:
        key = request.headers.get("Authorization", "").removeprefix("Bearer ")
        if self.provider.needs_key and key != self.provider.key:
            self._error("invalid_api_key", f"Incorrect API key provided: {key[:8]}****{key[-4:]}.")
            return self.close(3000, "invalid_request_error.invalid_api_key")
        self._event("session.created", session={"type": "realtime"})

    def _validate(self, text: str, is_from_client: bool) -> None:
        validate(text, is_from_client)

    def _audio_in(self, message: Json) -> str | None:
        return message.get("audio")

    def _take(self, message: Json) -> None:
        self._require(self.setup or message["type"] == "session.update", "the session is set up first")
        match message["type"]:
            case "session.update":
                self._set_up(message["session"])
            case "input_audio_buffer.append":
                self.audio += base64.b64decode(message["audio"], validate=True)
            case "input_audio_buffer.commit":
                self._require(len(self.audio) - self._committed >= 100 * BYTES_PER_MILLI, "a commit needs 100 ms")
                self._committed = len(self.audio)
                self._releases += 1
                self._event("input_audio_buffer.committed", item_id=self.provider.new_id("item"))
            case "conversation.item.create":
                self._add(message["item"])
            case "conversation.item.truncate":
                length = self._item_bytes[message["item_id"]] // BYTES_PER_MILLI
                self._require(0 < message["audio_end_ms"] <= length, f"the item has {length} ms")
                self.truncations.append(message["audio_end_ms"])
            case "response.create" if self._response:
                self._error("conversation_already_has_active_response", "A response is in progress.", message)
            case "response.create":
                self._begin()
            case "response.cancel" if self._response:
                self._finish("cancelled")
            case "response.cancel":
                self._error("response_cancel_not_active", "Cancellation failed: no active response found", message)
            case other:
                raise ValueError(f"{other} is not expected")

    def _set_up(self, session: Json) -> None:
        audio = session["audio"]
        self._require(audio["input"]["format"] == audio["output"]["format"] == PCM, "audio is PCM at 24 kHz")
        self.setup, self.tools, self.instructions = session, session.get("tools", []), session.get("instructions", "")
        self.is_push = audio["input"]["turn_detection"] is None
        self._event("session.updated", session=session)
        self.provider.began(self)

    def _add(self, item: Json) -> None:
        if item["type"] == "message":
            self.texts += [part["text"] for part in item["content"]]
        else:
            known = [call for call in self.calls if call.id == item["call_id"]]
            self._require(known, "a result must be for a call of this connection")
            known[0].result = json.loads(item["output"])
        self._event("conversation.item.added", item=item)

    def _begin(self) -> None:
        if not self._response:
            self._response = self.provider.new_id("resp")
            self._event("response.created", response={"id": self._response, "status": "in_progress"})

    def _finish(self, status: str, output: list[Json] | None = None, times: int = 1) -> None:
        if self._item:
            self._event("response.output_audio_transcript.done", transcript=self._transcript, **self._place())
        for _ in range(times):
            self._event("response.done", response={"id": self._response, "status": status, "output": output or []})
        self._response, self._item, self._transcript = None, None, ""

    def _place(self) -> Json:
        self._begin()
        self._item = self._item or self.provider.new_id("item")
        return {"response_id": self._response, "item_id": self._item, "output_index": 0, "content_index": 0}

    def _play(self, base64: str, is_validated: bool = True) -> None:
        place = self._place()
        size = len(base64.rstrip("=")) * 3 // 4
        self._item_bytes[place["item_id"]] = self._item_bytes.get(place["item_id"], 0) + size
        self._event("response.output_audio.delta", is_validated, delta=base64, **place)

    def _hear(self) -> None:
        item = self._heard_item = self.provider.new_id("item")
        if not self.is_push:
            self._interrupt()
            self._is_hearing = False
            self._event("input_audio_buffer.speech_stopped", audio_end_ms=0, item_id=item)
            self._event("input_audio_buffer.committed", item_id=item)
            self._begin()

    def _caption(self, caption: str) -> None:
        self._event(
            "conversation.item.input_audio_transcription.completed",
            item_id=self._heard_item,
            content_index=0,
            transcript=caption or "…",
            usage={"type": "duration", "seconds": 1.0},
        )

    def _say(self, text: str, audio: bytes) -> None:
        for start in range(0, len(audio), 9600):
            self._play(base64.b64encode(audio[start : start + 9600]).decode())
        for word in text.split():
            delta = f" {word}" if self._transcript else word
            self._transcript += delta
            self._event("response.output_audio_transcript.delta", delta=delta, **self._place())

    def _end_turn(self) -> None:
        self._begin()
        self._finish("completed")

    def _interrupt(self) -> None:
        if not self._is_hearing:
            self._is_hearing = True
            self._event("input_audio_buffer.speech_started", audio_start_ms=0, item_id=self.provider.new_id("item"))
        if self._response:
            self._finish("cancelled")

    def _call(self, call: Call, times: int, status: str = "completed") -> None:
        self._begin()
        fields = {"call_id": call.id, "name": call.name, "arguments": json.dumps(call.arguments)}
        item = {"type": "function_call", "id": self.provider.new_id("item"), "status": "completed", **fields}
        place = {"response_id": self._response, "output_index": 0}
        # As at OpenAI, each call is in three events.
        self._event("response.function_call_arguments.done", item_id=item["id"], **fields, **place)
        self._event("response.output_item.done", item=item, **place)
        self._finish(status, [item], times)


class OpenAIStandIn(StandIn):
    name = "openai"
    path = "/v1/realtime"
    session = OpenAISession
