"""A browser whose microphone is a sound file, and a stand-in for the voice provider that hears it."""

import cmath
import math
import struct
import sys
import wave
from pathlib import Path

from playwright.sync_api import Browser, Playwright

from conftest import CHROMIUM

sys.path.append(str(Path(__file__).parents[1] / "Voice"))

from voice_stand_in import Session, StandIn, stand_in

__all__ = ["PITCH", "Session", "StandIn", "browser_with_microphone", "pitch_of", "stand_in"]

# In hertz.
PITCH = 220


def browser_with_microphone(playwright: Playwright, folder: Path) -> Browser:
    """Its user says one syllable again and again. A steady tone would be removed as noise."""
    rate, path = 44100, folder / "voice.wav"
    angles = [2 * math.pi * PITCH * index / rate for index in range(rate * 3 // 10)]
    syllable = [int(6000 * sum(math.sin(tone * angle) / tone for tone in (1, 2, 3))) for angle in angles]
    with wave.open(str(path), "w") as file:
        file.setparams((1, 2, rate, 0, "NONE", ""))
        file.writeframes(struct.pack(f"<{len(syllable)}h", *syllable) + bytes(2 * (rate // 5)))
    options = ["ui-for-media-stream", "device-for-media-stream"]
    arguments = [*(f"--use-fake-{option}" for option in options), f"--use-file-for-fake-audio-capture={path}"]
    return playwright.chromium.launch(executable_path=CHROMIUM, args=arguments)


def pitch_of(audio: bytes, rate: int) -> int:
    """The loudest tone in the loudest 50 ms, to 20 Hz."""
    samples, length = struct.unpack(f"<{len(audio) // 2}h", audio), rate // 20
    pieces = [samples[start : start + length] for start in range(0, len(samples), length)]
    piece = max(pieces, key=lambda piece: sum(map(abs, piece)))

    def loudness(hertz: int) -> float:
        return abs(sum(sample * cmath.exp(2j * math.pi * hertz * index / rate) for index, sample in enumerate(piece)))

    return max(range(60, 800, 20), key=loudness)
