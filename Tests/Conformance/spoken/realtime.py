"""Runs speech-to-speech as a Realtime server: realtime.py PORT MODELS_URL

It would fetch code and data from GitHub when it starts. Its voice detector comes from the package instead, and a
pattern splits sentences. Nothing that concerns the protocol is changed.
"""

import importlib.metadata
import re
import sys

import nltk
import torch

DETECTOR = importlib.metadata.distribution("silero-vad").locate_file("silero_vad/data/silero_vad.jit")


def main() -> None:
    port, models = sys.argv[1:]
    torch.set_num_threads(1)
    torch.hub.load = lambda *_, **__: (torch.jit.load(str(DETECTOR)).eval(), None)
    nltk.download = lambda *_, **__: True
    nltk.sent_tokenize = lambda text, *_, **__: re.split(r"(?<=[.!?])\s+", text.strip())
    options = {
        "host": "127.0.0.1",
        "port": port,
        # A pipeline is free again only some time after its conversation.
        "num_pipelines": "3",
        "smart_turn": "false",
        "min_silence_ms": "700",
        "enable_live_transcription": "false",
        "stt": "openai",
        "openai_stt_base_url": models,
        "tts": "openai",
        "openai_tts_base_url": models,
        "llm_backend": "chat-completions",
        "responses_api_base_url": models,
        "responses_api_api_key": "none",
        "responses_api_stream": "false",
    }
    sys.argv[1:] = ["serve", *(word for name, value in options.items() for word in (f"--{name}", value))]
    # Only now, because importing it downloads.
    from speech_to_speech import cli

    cli.main()


if __name__ == "__main__":
    main()
