"""Stand-ins for Gemini Live on the Developer API and on Vertex AI; see voice_stand_in.py."""

import base64
import enum
import json
import re
from typing import Any
from urllib.parse import parse_qsl

import pydantic
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import rsa
from google.auth import jwt
from google.genai import types
from websockets.frames import Opcode
from websockets.http11 import Request

from voice_stand_in import OUTPUT_RATE, Call, Json, Session, StandIn


class Setup(types.LiveClientSetup):
    # The library sends this field from `LiveConnectConfig`, but its `LiveClientSetup` lacks it.
    realtime_input_config: types.RealtimeInputConfig | None = None


class ClientMessage(types.LiveClientMessage):
    setup: Setup | None = None


def refuse_unknown_words(value: object) -> None:
    """The library only warns of them."""
    if isinstance(value, enum.Enum) and value.name not in type(value).__members__:
        raise ValueError(f"{value.value} is not a {type(value).__name__}")
    if isinstance(value, pydantic.BaseModel):
        value = [getattr(value, name) for name in value.model_fields_set]
    for part in value.values() if isinstance(value, dict) else value if isinstance(value, list) else []:
        refuse_unknown_words(part)


def validate(text: str, is_from_client: bool) -> None:
    refuse_unknown_words((ClientMessage if is_from_client else types.LiveServerMessage).model_validate_json(text))


class GeminiSession(Session):
    provider: "GeminiStandIn"
    input_rate = 16000
    opcode = Opcode.BINARY

    def __init__(self, provider: StandIn) -> None:
        super().__init__(provider)
        self._is_pressed = False
        self._is_in_turn = False

    def cancel(self, call: Call) -> None:
        with self.provider.changed:
            self._content(interrupted=True)
            self.send({"toolCallCancellation": {"ids": [call.id]}})
            self._end_turn()

    def go_away(self, seconds: int = 10) -> None:
        self.send({"goAway": {"timeLeft": f"{seconds}s"}})

    def _opened(self, request: Request) -> None:
        self._request = request

    def _validate(self, text: str, is_from_client: bool) -> None:
        validate(text, is_from_client)

    def _audio_in(self, message: Json) -> str | None:
        return message.get("realtimeInput", {}).get("audio", {}).get("data")

    def _take(self, message: Json) -> None:
        ((kind, body),) = message.items()
        self._require((kind == "setup") != bool(self.setup), "setup is the first message, and only that")
        if kind == "setup":
            self._set_up(body)
        elif kind == "realtimeInput":
            self._take_input(body)
        elif kind == "clientContent":
            self.texts += [part["text"] for turn in body["turns"] for part in turn["parts"]]
            self._stop()
        else:
            for answer in body["functionResponses"]:
                known = [call for call in self.calls if (call.id, call.name) == (answer.get("id"), answer["name"])]
                self._require(known, "a result must be for a call of this connection")
                next((call for call in known if call.result is None), known[-1]).result = answer["response"]

    def _set_up(self, setup: Json) -> None:
        provider, handle = self.provider, setup.get("sessionResumption", {}).get("handle")
        tools = [function for tool in setup.get("tools", []) for function in tool["functionDeclarations"]]
        if refusal := provider.refusal(self._request):
            return self.close(*refusal)
        if not re.fullmatch(provider.models, setup["model"]):
            return self.close(1008, f"{setup['model'][:60]} is not found")
        if provider.refuses_blocking and any("behavior" in function for function in tools):
            return self.close(1007, "Request contains an invalid argument.")
        if handle and handle not in provider.handles:
            return self.close(1008, "BidiGenerateContent session not found")
        self._require(not handle or provider.handles[handle].is_closed, "the old connection must be closed first")
        self.setup, self.tools, self.is_resumed = setup, tools, bool(handle)
        self.instructions = "\n".join(part["text"] for part in setup.get("systemInstruction", {}).get("parts", []))
        self.is_push = setup.get("realtimeInputConfig", {}).get("automaticActivityDetection", {}).get("disabled", False)
        self.send({"setupComplete": {}})
        self._give_handle()
        provider.began(self)

    def _take_input(self, body: Json) -> None:
        ((kind, value),) = body.items()
        if kind == "audio":
            self._require(value["mimeType"] == "audio/pcm;rate=16000", "audio is PCM at 16 kHz")
            self.audio += base64.b64decode(value["data"], validate=True)
        elif kind == "text":
            self.texts.append(value)
            self._stop()
        elif kind == "audioStreamEnd":
            self._require(not self.is_push, "audioStreamEnd needs automatic detection")
        else:
            self._require(self.is_push, "activity is signalled only without automatic detection")
            self._require(self._is_pressed == (kind == "activityEnd"), "activityStart and activityEnd alternate")
            self._is_pressed = not self._is_pressed
            self._releases += not self._is_pressed
            self._stop()

    def _stop(self) -> None:
        if self._is_in_turn:
            self._interrupt()

    def _content(self, **fields: object) -> None:
        self.send({"serverContent": fields})

    def _give_handle(self) -> None:
        if "sessionResumption" in self.setup:
            handle = self.provider.new_id("handle")
            self.provider.handles[handle] = self
            self.send({"sessionResumptionUpdate": {"newHandle": handle, "resumable": True}})

    def _play(self, base64: str, is_validated: bool = True) -> None:
        part = {"inlineData": {"mimeType": f"audio/pcm;rate={OUTPUT_RATE}", "data": base64}}
        self.send({"serverContent": {"modelTurn": {"parts": [part]}}}, is_validated)

    def _caption(self, caption: str) -> None:
        for word in (caption or "…").split():
            self._content(inputTranscription={"text": f" {word}"})

    def _say(self, text: str, audio: bytes) -> None:
        self._is_in_turn = True
        for start in range(0, len(audio), 9600):
            self._play(base64.b64encode(audio[start : start + 9600]).decode())
        for word in text.split():
            self._content(outputTranscription={"text": f" {word}"})

    def _end_turn(self) -> None:
        self._is_in_turn = False
        self._content(turnComplete=True)
        self._give_handle()

    def _interrupt(self) -> None:
        self._content(interrupted=True)
        self._end_turn()

    def _call(self, call: Call, times: int) -> None:
        self._is_in_turn = True
        self.send({"sessionResumptionUpdate": {"resumable": False}})
        written = {"name": call.name, "args": call.arguments} | ({"id": call.id} if call.id else {})
        for _ in range(times):
            self.send({"toolCall": {"functionCalls": [written]}})


class GeminiStandIn(StandIn):
    name = "gemini"
    path = "/ws/google.ai.generativelanguage.v1beta.GenerativeService.BidiGenerateContent"
    models = r"models/gemini-[\w.-]+"
    session = GeminiSession

    def __init__(self, *arguments: Any) -> None:  # noqa: ANN401
        self.handles: dict[str, Session] = {}
        """Clear it to refuse resumption."""
        self.refuses_blocking = False
        # The library builds its validators at their first use, which would delay the first session.
        validate('{"setup":{}}', is_from_client=True)
        validate("{}", is_from_client=False)
        super().__init__(*arguments)

    def refusal(self, request: Request) -> tuple[int, str] | None:
        if self.needs_key and request.headers.get("x-goog-api-key") != self.key:
            return 1007, "API key not valid. Please pass a valid API key."
        return None


class VertexStandIn(GeminiStandIn):
    """Also issues the access tokens. Its `key` is a service account's file."""

    name = "vertex"
    path = "/ws/google.cloud.aiplatform.v1beta1.LlmBidiService/BidiGenerateContent"
    models = r"projects/[\w-]+/locations/[\w-]+/publishers/google/models/gemini-[\w.-]+"
    account = "voice@stand-in.iam.gserviceaccount.com"

    def __init__(self, *arguments: Any) -> None:  # noqa: ANN401
        super().__init__(*arguments)
        self.has_ids = False
        self.tokens: list[str] = []
        key = rsa.generate_private_key(65537, 2048)
        pem = serialization.Encoding.PEM
        self._public_key = key.public_key().public_bytes(pem, serialization.PublicFormat.SubjectPublicKeyInfo)
        self.key = self.key_file(key)

    def key_file(self, key: rsa.RSAPrivateKey | None = None) -> str:
        """Without a key: a file that is well-formed, but refused."""
        pem = (key or rsa.generate_private_key(65537, 2048)).private_bytes(
            serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()
        )
        return json.dumps(
            {
                "type": "service_account",
                "project_id": "stand-in",
                "private_key_id": "1",
                "private_key": pem.decode(),
                "client_email": self.account,
                "token_uri": f"http://127.0.0.1:{self.port}/token",
            }
        )

    def post(self, path: str, body: str) -> tuple[int, Json]:
        form = dict(parse_qsl(body))
        if path != "/token" or form.get("grant_type") != "urn:ietf:params:oauth:grant-type:jwt-bearer":
            return 400, {"error": "unsupported_grant_type"}
        try:
            claims = jwt.decode(
                form["assertion"], {"1": self._public_key}, audience="https://oauth2.googleapis.com/token"
            )
        except ValueError:
            return 400, {"error": "invalid_grant", "error_description": "Invalid JWT Signature."}
        if (claims["iss"], claims["scope"]) != (self.account, "https://www.googleapis.com/auth/cloud-platform"):
            return 400, {"error": "invalid_scope"}
        self.tokens.append(self.new_id("ya29.token"))
        return 200, {"access_token": self.tokens[-1], "expires_in": 3599, "token_type": "Bearer"}

    def refusal(self, request: Request) -> tuple[int, str] | None:
        if self.needs_key and request.headers.get("Authorization", "").removeprefix("Bearer ") not in self.tokens:
            return 1008, "Request had invalid authentication credentials. Expected OAuth 2 access token."
        return None
