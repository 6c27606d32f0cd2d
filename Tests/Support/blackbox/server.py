"""The program that the variable BUILT names, as a server."""

import contextlib
import json
import os
import re
import signal
import subprocess
import time
import urllib.error
import urllib.request
from pathlib import Path
from typing import Any

from blackbox.polling import until
from blackbox.ports import free_port


class Server:
    """The server program with its own store, or as a part of a cluster."""

    def __init__(
        self, folder: Path, *options: str, command: str = "serve", port: int | None = None, program: str = "stonepot"
    ) -> None:
        """Another program than `stonepot` is looked for beside it."""
        self.program = os.environ["BUILT"] if program == "stonepot" else str(Path(os.environ["BUILT"]).parent / program)
        self.folder = folder
        self.command = command
        self.options = options
        self.port = port or free_port()
        self.start()

    def start(self) -> None:
        command = [self.program, self.command, "--listen", f"127.0.0.1:{self.port}", *self.options]
        if self.command == "serve":
            command += ["--store", f"sqlite:{self.folder}/stonepot.sqlite"]
        log = self.folder / f"{time.monotonic_ns()}.log"
        with log.open("w") as output:
            self.process = subprocess.Popen(command, stderr=output, stdout=output)

        def is_listening() -> bool:
            assert self.process.poll() is None, log.read_text()
            return re.search(r"listening.*: \w+://127\.0\.0\.1:\d+", log.read_text()) is not None

        until(is_listening)

    @property
    def log(self) -> str:
        """What it has written in all of its runs."""
        return "".join(file.read_text() for file in sorted(self.folder.glob("*.log")))

    def wait_until_ready(self) -> None:
        """A gateway listens before it knows a node."""

        def is_ready() -> bool:
            with contextlib.suppress(urllib.error.HTTPError), urllib.request.urlopen(f"{self.url}/readyz"):  # noqa: S310
                return True
            return False

        until(is_ready)

    def kill(self) -> None:
        self.process.send_signal(signal.SIGKILL)
        self.process.wait()

    @property
    def url(self) -> str:
        return f"http://127.0.0.1:{self.port}"

    def ask(self, method: str, path: str, body: object = None, token: str = "") -> dict[str, Any]:
        """Sends a request as a restaurant's own programs do."""
        data = None if body is None else json.dumps(body).encode()
        headers = {"authorization": f"Bearer {token}"}
        request = urllib.request.Request(self.url + path, data, headers, method=method)  # noqa: S310
        try:
            with urllib.request.urlopen(request) as response:  # noqa: S310
                text = response.read()
                return json.loads(text) if text else {}
        except urllib.error.HTTPError as error:
            raise AssertionError(error.read().decode()) from error
