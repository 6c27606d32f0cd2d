"""Two guests on the order page in Chromium. The microphone of one is a sound file, and the other watches the cart."""

import contextlib
import re
import tempfile
from collections.abc import Iterator

from playwright.sync_api import Playwright, expect, sync_playwright
from restaurant import SERVER, as_wave, open_restaurant, silence, speak

from conftest import CHROMIUM, Person, press


@contextlib.contextmanager
def guests(playwright: Playwright, microphone: bytes) -> Iterator[tuple[Person, Person]]:
    with tempfile.NamedTemporaryFile(suffix=".wav") as file:
        file.write(as_wave(microphone))
        file.flush()
        fake = ["ui-for-media-stream", "device-for-media-stream"]
        arguments = [*(f"--use-fake-{one}" for one in fake), f"--use-file-for-fake-audio-capture={file.name}%noloop"]
        with contextlib.closing(playwright.chromium.launch(executable_path=CHROMIUM, args=arguments)) as browser:
            asha, ravi = (Person(browser, name, reduced_motion="reduce") for name in ("Asha", "Ravi"))
            ravi.follow(asha.invite(SERVER), "Garlic Naan")
            yield asha, ravi
            assert asha.faults + ravi.faults == [], asha.faults + ravi.faults


def sees(one: Person, *lines: str) -> None:
    """Asha has exactly these lines in this guest's cart. Each is a pattern."""
    plate = one.cart.locator(".plate", has_text="Asha")
    expect(plate.locator(".item")).to_have_text([re.compile(line) for line in lines])


def converse(playwright: Playwright) -> None:
    print("from a conversation to a line in a second guest's cart", flush=True)
    # The file begins when the page opens the microphone, which is before the agent listens.
    with guests(playwright, silence(4) + speak("I would like three butter chicken.") + silence(60)) as (asha, ravi):
        press(asha.page, "Talk")
        press(asha.page, "Start talking")
        people = ravi.page.locator("order-people")
        expect(people).to_contain_text("talking")
        sees(ravi, "Butter Chicken.*1,020")
        panel = asha.page.get_by_role("region", name="Voice assistant")
        expect(panel.get_by_role("log")).to_contain_text(re.compile("You: .*chicken.*Added 3", re.IGNORECASE))
        press(asha.page, "End the conversation")
        expect(people).not_to_contain_text("talking")


def dictate(playwright: Playwright) -> None:
    print("from dictation to lines in a second guest's cart", flush=True)
    with guests(playwright, silence(0.7) + speak("Two butter naan and one mango lassi.") + silence(10)) as (asha, ravi):
        press(asha.page, "Say or type your order")
        press(asha.page, "Start dictation")
        press(asha.page, "Add 3 items for ₹200")
        sees(ravi, "Butter Naan.*110", "Mango Lassi.*90")


if __name__ == "__main__":
    open_restaurant()
    with sync_playwright() as playwright:
        converse(playwright)
        dictate(playwright)
