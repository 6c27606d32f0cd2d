"""Spoken orders with real speech: Piper speaks for the guests, Whisper listens, and Hugging Face's speech-to-speech
is the Realtime server. Only the model that chooses tools is a script. The programs are in spoken/."""

import contextlib
import os
import pathlib
import subprocess

from server import HOST, ROOT, NotReady, free_port, install, listening, serving

FOLDER = pathlib.Path(__file__).parent / "spoken"
# Their other dependencies are for models that are not used here, and take gigabytes.
WITHOUT_DEPENDENCIES = ["speech-to-speech==1.1.0", "silero-vad==6.3"]
# The first start downloads the models.
START_SECONDS = 900
LIMIT_SECONDS = 600


def run(options, scratch):
    python = install(FOLDER / "requirements.txt", scratch / "speech", WITHOUT_DEPENDENCIES) / "python"
    with_browser = pathlib.Path(os.environ.get("TOOLS") or f"{scratch.parent}-tools", "bin", "python")
    if not with_browser.exists():
        raise NotReady(f"{with_browser} is missing; `make setup-page` installs it")
    with contextlib.ExitStack() as stack:

        def start(name, *arguments: object) -> str:
            port = free_port()
            command = [python, FOLDER / f"{name}.py", str(port), *arguments]
            stack.enter_context(listening(command, port, scratch / f"speech-{name}.log", START_SECONDS))
            return f"{HOST}:{port}"

        models = f"http://{start('models', scratch / 'models')}/v1"
        realtime = f"ws://{start('realtime', models)}/v1/realtime"
        port = stack.enter_context(serving(
            options.server, "--voice-provider", "openai", "--voice-url", realtime, "--transcription-url", models,
            "--transcription-model", "whisper"))
        # The guests in browsers are those of the pages' tests.
        environment = os.environ | {"BUILT": options.server, "PYTHONPATH": str(ROOT / "Tests" / "Page")}
        failed = [
            guests for program, guests in ((python, "caller.py"), (with_browser, "browsers.py"))
            if subprocess.run([program, FOLDER / guests, f"http://{HOST}:{port}", models], env=environment,
                              timeout=LIMIT_SECONDS, check=False).returncode]
    if failed:
        print(f"what the models heard and said is in {scratch / 'speech-models.log'}")
    return not failed
