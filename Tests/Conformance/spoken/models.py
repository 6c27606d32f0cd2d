"""Serves Whisper, Piper and the scripted waiter with OpenAI's API: models.py PORT FOLDER

The first start downloads the two models into the folder. What they hear and say is printed.
"""

import io
import sys
import threading
from typing import Annotated, Any, BinaryIO

import av
import numpy
import soxr
import torch
import uvicorn
import waiter
from fastapi import Body, FastAPI, Form, Response, UploadFile
from huggingface_hub import hf_hub_download
from piper import PiperVoice, SynthesisConfig
from transformers import WhisperForConditionalGeneration, WhisperProcessor

WHISPER = "openai/whisper-tiny"
PIPER = "rhasspy/piper-voices", "en/en_US/ljspeech/medium/en_US-ljspeech-medium.onnx"
HEARD_RATE, SPOKEN_RATE = 16_000, 24_000
# Without noise a text always sounds the same.
MANNER = SynthesisConfig(noise_scale=0, noise_w_scale=0, length_scale=1.15)

Json = dict[str, Any]


class Whisper:
    def __init__(self, folder: str) -> None:
        self.processor = WhisperProcessor.from_pretrained(WHISPER, cache_dir=folder)
        self.model = WhisperForConditionalGeneration.from_pretrained(WHISPER, cache_dir=folder)

    def hear(self, recording: BinaryIO, prompt: str) -> str:
        resampler = av.AudioResampler("flt", "mono", HEARD_RATE)
        with av.open(recording) as container:
            frames = [part for frame in (*container.decode(audio=0), None) for part in resampler.resample(frame)]
        samples = numpy.concatenate([frame.to_ndarray()[0] for frame in frames])
        features = self.processor(samples, sampling_rate=HEARD_RATE, return_tensors="pt").input_features
        hints = self.processor.get_prompt_ids(prompt, return_tensors="pt") if prompt else None
        tokens = self.model.generate(features, prompt_ids=hints, language="en", max_new_tokens=96)
        return self.processor.decode(tokens[0], skip_special_tokens=True).strip()


class Piper:
    def __init__(self, folder: str) -> None:
        repository, path = PIPER
        files = [hf_hub_download(repository, name, cache_dir=folder) for name in (path, f"{path}.json")]
        self.voice = PiperVoice.load(*files)

    def say(self, text: str) -> bytes:
        samples = numpy.concatenate([chunk.audio_int16_array for chunk in self.voice.synthesize(text, MANNER)])
        return soxr.resample(samples, self.voice.config.sample_rate, SPOKEN_RATE).tobytes()


def application(whisper: Whisper, piper: Piper) -> FastAPI:
    app, turns = FastAPI(), threading.Lock()

    @app.post("/v1/audio/transcriptions")
    def transcribe(file: UploadFile, prompt: Annotated[str, Form()] = "") -> Json:
        with turns:
            text = whisper.hear(io.BytesIO(file.file.read()), prompt)
        print(f"heard in {file.filename}: {text!r}; prompt {prompt!r}", flush=True)
        return {"text": text}

    @app.post("/v1/audio/speech")
    def speak(request: Annotated[Json, Body()]) -> Response:
        print(f"said: {request['input']!r}", flush=True)
        with turns:
            return Response(piper.say(request["input"]), media_type="audio/pcm")

    @app.post("/v1/chat/completions")
    def chat(request: Annotated[Json, Body()]) -> Json:
        answer = waiter.answer(request["messages"], [tool["function"] for tool in request.get("tools", [])])
        print(f"asked: {request['messages'][-1]}\nanswered: {answer}", flush=True)
        choice = {"index": 0, "message": answer, "finish_reason": "tool_calls" if "tool_calls" in answer else "stop"}
        return {"id": "chat", "object": "chat.completion", "created": 0, "model": "waiter", "choices": [choice]}

    return app


if __name__ == "__main__":
    port, folder = sys.argv[1:]
    torch.set_num_threads(1)
    uvicorn.run(application(Whisper(folder), Piper(folder)), host="127.0.0.1", port=int(port), log_level="warning")
