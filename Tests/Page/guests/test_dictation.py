"""Orders that are said or typed, by guests and at the desk. The sentences are model-labelled."""

import base64
import json
import math
import re
import struct
import wave
from collections.abc import Iterator
from email.parser import BytesParser
from pathlib import Path

import pytest
from playwright.sync_api import Locator, Page, expect

from bills import BASE
from blackbox.http_server import HTTPServer, Request, Response
from conftest import CHROMIUM, Person, check, press
from desks import open_view
from inn import CALM, Inn

DISHES = [
    {"name": "Butter Naan", "price": 55},
    {"name": "Paneer Tikka", "price": 265, "sizes": [{"name": "Half", "price": 265}, {"name": "Full", "price": 449}]},
    {"name": "Sweet Lassi", "price": 80},
    {"name": "Mango Lassi", "price": 109},
    {"name": "Veg Biryani", "price": 220},
    {"name": "Dal Makhani", "price": 250, "aliases": ["kaali daal"]},
]
MENU = {"dishes": [{"id": dish["name"].split()[0], "type": "veg", **dish} for dish in DISHES]}

# Chromium's own recognition needs Google's servers.
RECOGNITION = """
window.SpeechRecognition = class {
  start() {
    const { text, error } = window.recognized;
    if (!text && !error) return;
    setTimeout(() => {
      if (error) this.onerror({ error });
      else this.onresult({ results: [[{ transcript: text }]] });
      this.onend();
    });
  }
  stop() {}
  abort() {}
};
"""

# Taps the microphone as soon as it shows a sound.
FINISH = """async () => {
  const microphone = document.querySelector(".spoken .round");
  while (microphone.style.getPropertyValue("--level") < 0.02) await new Promise(requestAnimationFrame);
  microphone.click();
}"""

# The seconds of a recording, and its loudest sample.
DECODE = """async (text) => {
  const bytes = Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0));
  const audio = await new OfflineAudioContext(1, 1, 16000).decodeAudioData(bytes.buffer);
  return [audio.duration, audio.getChannelData(0).reduce((most, sample) => Math.max(most, sample), 0)];
}"""


def type_order(page: Page, text: str) -> None:
    page.locator(".spoken textarea").fill(text)
    page.keyboard.press("Enter")


def proposed(page: Page) -> Locator:
    return page.locator(".proposed li")


def in_cart(one: Person, *items: str) -> None:
    """The cart has exactly these items. Each is a pattern."""
    expect(one.cart.locator(".item:not(.pending)")).to_have_text([re.compile(item) for item in items])


def test_a_typed_order_reaches_the_others_and_nothing_is_lost_on_its_way(serve, person):
    inn = Inn(serve)
    inn.ask("PUT", "/menu", MENU)
    inn.ask("PUT", "/pause", {"minutes": 20})
    asha, ravi = person("Asha"), person("Ravi")
    page = asha.page
    page.goto(inn.server.url)
    field = page.get_by_role("searchbox")
    for text, dish in [("biriyani", "Veg Biryani"), ("kaali daal", "Dal Makhani")]:
        field.fill(text)
        expect(page.locator(".dish h3")).to_have_text([dish])
    field.fill("two butter naan, one half paneer tikka no onion, a veg biryani, a lassi and a zebra")
    press(page, f"Order “{field.input_value()}”")
    expect(proposed(page)).to_contain_text(["Butter Naan₹110", "Paneer TikkaHalf · no onion · ₹265", "Veg Biryani"])
    expect(page.locator(".unclear li")).to_contain_text(["Which do you mean", "Not understood"])
    check(page)
    press(page, "One more: Butter Naan")
    press(page, "One less: Veg Biryani")
    press(page, "Add 4 items for ₹430")

    # The order has begun on the next page, and she does not give her name at first.
    page.get_by_role("dialog", name="Your name").get_by_role("button", name="Close").click()
    press(page, "Add 4 items for ₹430")
    asha.introduce()
    page.get_by_role("button", name="1 × Mango Lassi · ₹109").click()
    expect(proposed(page)).to_contain_text(["Mango Lassi"])
    press(page, "Add 1 item for ₹109")
    expect(page.locator(".toast")).to_contain_text(re.compile("Added 1 item. Not understood: “.*zebra”"))
    press(page, "Invite")
    ravi.page.goto(page.locator(".link").inner_text())
    in_cart(ravi, "Butter Naan.*3", "Paneer TikkaHalf · no onion", "Mango Lassi")


def test_a_dish_beside_an_unknown_word_is_only_offered(serve, person):
    inn = Inn(serve)
    inn.ask("PUT", "/menu", MENU)
    asha = person("Asha")
    page = asha.page
    asha.begin(inn.server)
    press(page, "Say or type your order")
    type_order(page, "1 veg biryani, ohne butter naan. Noch sweet lassi")
    expect(proposed(page)).to_contain_text(["Veg Biryani"])
    expect(page.locator(".unclear li")).to_contain_text(["“ohne butter naan” was not", "“Noch sweet lassi” was not"])
    check(page)
    press(page, "Leave out “ohne butter naan”")
    page.get_by_role("button", name="1 × Sweet Lassi").click()
    press(page, "Add 2 items for ₹300")
    in_cart(asha, "Veg Biryani.*ohne butter naan(?!.*lassi)", "Sweet Lassi")


def test_a_line_that_the_room_refuses_comes_back_and_the_others_are_added_once(serve, person):
    inn = Inn(serve)
    inn.ask("PUT", "/menu", MENU)
    asha = person("Asha")
    page = asha.page
    page.add_init_script(RECOGNITION)
    page.goto(inn.ask("PUT", "/tables/4")["url"])
    press(page, "Say or type your order")
    expect(page.locator(".spoken")).to_contain_text("your browser may send the audio")
    for error, help_ in [("not-allowed", "The microphone is blocked"), ("no-speech", "Nothing was heard")]:
        page.evaluate("error => window.recognized = { error }", error)
        press(page, "Start dictation")
        expect(page.get_by_role("alert")).to_contain_text(help_)
    # On an iPhone's installed page it never says anything.
    page.evaluate("window.recognized = {}")
    press(page, "Start dictation")
    page.locator(".spoken .round").first.click()
    expect(page.get_by_role("alert")).to_contain_text("could not be turned into text")
    page.evaluate("window.recognized = { text: 'do butter naan aur ek sweet lassi' }")
    press(page, "Start dictation")
    expect(proposed(page)).to_have_count(2)
    inn.ask("PATCH", "/menu/dishes/Sweet", {"price": 90})
    page.get_by_role("button", name="Add 3 items for ₹190").evaluate("button => (button.click(), button.click())")
    asha.introduce()
    expect(proposed(page)).to_have_text([re.compile("Sweet Lassi₹90.*The price of this item has changed")])
    expect(page.get_by_role("dialog")).to_contain_text("Added 2 items.")
    press(page, "Add 1 item for ₹90")
    expect(page.get_by_role("dialog")).to_have_count(0)
    in_cart(asha, "Butter Naan.*2", "Sweet Lassi.*₹90")


def test_staff_type_a_phone_order(server, staff):
    server.ask("PUT", f"{BASE}/menu", MENU)
    page = open_view(server, staff)
    press(page, "New order")
    type_order(page, "zebra")
    expect(page.get_by_role("alert")).to_contain_text("None of this was found")
    expect(page.locator(".spoken textarea")).to_have_value("zebra")
    type_order(page, "two full paneer tikka no onion")
    expect(proposed(page)).to_have_count(1)
    press(page, "Place order")
    expect(page.get_by_role("alert")).to_contain_text("is not in the order yet")
    press(page, "Add 2 items for ₹898")
    press(page, "Add items")
    page.locator(".pick input").fill("biriyani")
    expect(page.locator(".pick li")).to_have_text(["Veg Biryani₹220"])
    press(page, "Done")
    press(page, "Place order")
    expect(page.get_by_role("dialog", name="Order #1 is placed")).to_be_visible()
    [item] = server.ask("GET", f"{BASE}/orders?status=pending")["orders"][0]["items"]
    assert (
        item.items() >= {"dishName": "Paneer Tikka", "quantity": 2, "size": "Full", "customization": "no onion"}.items()
    )


class Transcription(HTTPServer):
    """A stand-in for OpenAI's `/v1/audio/transcriptions`. It fails while it has no `text`."""

    def __init__(self) -> None:
        self.text = ""
        self.forms: list[dict[str, bytes]] = []
        super().__init__(self.transcribe)

    def transcribe(self, request: Request) -> Response:
        head = f"content-type: {request.headers['content-type']}\r\n\r\n".encode()
        parts = BytesParser().parsebytes(head + request.body).get_payload()
        self.forms.append(
            {part.get_param("name", header="content-disposition"): part.get_payload(decode=True) for part in parts}
        )
        return Response(200 if self.text else 500, json.dumps({"text": self.text}))


@pytest.fixture
def transcription() -> Iterator[Transcription]:
    with Transcription() as server:
        yield server


def write_voice(path: Path) -> None:
    """Half a second of a vowel, then a pause. Noise suppression would remove a steady tone."""
    rate = 16_000

    def sample(time: float) -> int:
        phase = 2 * math.pi * (120 * time + 80 * time * time)
        return round(6000 * math.sin(2 * math.pi * time) * sum(math.sin(n * phase) / n for n in range(1, 9)))

    with wave.open(str(path), "wb") as file:
        file.setparams((1, 2, rate, 0, "NONE", ""))
        file.writeframes(b"".join(struct.pack("<h", sample(index / rate)) for index in range(rate // 2)))
        file.writeframes(bytes(2 * 3 * rate))


@pytest.fixture
def speaker(playwright, tmp_path, serve) -> Iterator[Person]:  # noqa: ARG001
    """Somebody whose microphone repeats a sound file. They leave before the servers stop."""
    write_voice(tmp_path / "voice.wav")
    fake = ["--use-fake-ui-for-media-stream", "--use-fake-device-for-media-stream"]
    browser = playwright.chromium.launch(
        executable_path=CHROMIUM, args=[*fake, f"--use-file-for-fake-audio-capture={tmp_path}/voice.wav"]
    )
    asha = Person(browser, "Asha", **CALM)
    yield asha
    browser.close()
    assert asha.faults == []


def test_speech_becomes_a_line_in_a_second_guests_cart(serve, person, speaker, transcription):
    url = f"http://127.0.0.1:{transcription.server_port}"
    inn = Inn(serve, "--transcription-url", url, "--transcription-model", "whisper-small")
    inn.ask("PUT", "/menu", MENU)
    asha, ravi = speaker, person("Ravi")
    page = asha.page
    ravi.page.goto(asha.begin(inn.server))
    said = []
    page.on("websocket", lambda socket: socket.on("framesent", lambda text: said.append(json.loads(text))))
    page.reload()
    press(page, "Say or type your order")
    expect(page.locator(".spoken")).to_contain_text("the recording goes to 127.0.0.1")

    # A tap ends the first recording, and a pause the second.
    asha.expects(503)
    press(page, "Start dictation")
    page.evaluate(FINISH)
    expect(page.get_by_role("alert")).to_contain_text("could not be turned into text")
    transcription.text = "Two butter naan."
    press(page, "Start dictation")
    expect(page.locator(".spoken")).to_contain_text("Heard: “Two butter naan.”")
    press(page, "Add 2 items for ₹110")
    in_cart(ravi, "Butter Naan.*2")

    form = transcription.forms[-1]
    seconds, loudest = page.evaluate(DECODE, base64.b64encode(form["file"]).decode())
    assert seconds > 0.4
    assert loudest > 0.02
    assert (b"Paneer Tikka" in form["prompt"], form["language"]) == (True, b"en")
    markers = [message["data"]["speaking"] for message in said if message["type"] == "speaking"]
    assert (markers[0], markers[-1]) == (True, False)
