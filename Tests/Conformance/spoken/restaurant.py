"""The restaurant and the voice that the guests share. Their programs get two arguments: SERVER_URL MODELS_URL"""

import io
import json
import sys
import urllib.request
import wave
from typing import Any

SERVER, MODELS = sys.argv[1:3]
TENANT = "inn"
RATE = 24_000
PRICES = {"Butter Chicken": 340, "Chicken Biryani": 299, "Garlic Naan": 69, "Butter Naan": 55, "Mango Lassi": 90}

Json = dict[str, Any]


def request(method: str, url: str, body: bytes | None, kind: str = "application/json") -> bytes:
    with urllib.request.urlopen(urllib.request.Request(url, body, {"content-type": kind}, method=method)) as answer:  # noqa: S310
        return answer.read()


def ask(method: str, path: str, body: Json | None = None) -> Json:
    return json.loads(request(method, SERVER + path, None if body is None else json.dumps(body).encode()))


def open_restaurant() -> None:
    dishes = [
        {"id": name.lower().replace(" ", "-"), "name": name, "type": "non-veg", "price": price}
        for name, price in PRICES.items()
    ]
    ask("PUT", f"/v1/tenants/{TENANT}/menu", {"dishes": dishes})
    ask("PATCH", f"/v1/tenants/{TENANT}/voice-settings", {"isOn": True})


def silence(seconds: float) -> bytes:
    return bytes(2 * int(RATE * seconds))


def speak(text: str) -> bytes:
    return request("POST", f"{MODELS}/audio/speech", json.dumps({"input": text}).encode())


def as_wave(audio: bytes) -> bytes:
    file = io.BytesIO()
    with wave.open(file, "wb") as writer:
        writer.setparams((1, 2, RATE, 0, "NONE", ""))
        writer.writeframes(audio)
    return file.getvalue()


def hear(audio: bytes) -> str:
    head = b'--boundary-of-parts\r\nContent-Disposition: form-data; name="file"; filename="agent.wav"\r\n\r\n'
    body = head + as_wave(audio) + b"\r\n--boundary-of-parts--\r\n"
    kind = "multipart/form-data; boundary=boundary-of-parts"
    return json.loads(request("POST", f"{MODELS}/audio/transcriptions", body, kind))["text"]
