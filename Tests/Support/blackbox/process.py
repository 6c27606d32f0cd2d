"""Starts and stops programs."""

import subprocess
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any

from blackbox.polling import TIMEOUT_SECONDS, until

ROOT = Path(__file__).resolve().parents[3]


class ProcessError(Exception):
    """A program is missing, has failed, or did not become ready."""


def run(*command: str | Path, **options: Any) -> str:  # noqa: ANN401
    """Runs a command that must succeed, and returns its output."""
    try:
        result = subprocess.run(command, capture_output=True, text=True, **options)
    except (OSError, subprocess.TimeoutExpired) as error:
        raise ProcessError(f"{command[0]}: {error}") from error
    if result.returncode:
        name = " ".join(map(str, command[:3]))
        raise ProcessError(f"{name} exited with code {result.returncode}: {result.stderr}{result.stdout}".strip())
    return str(result.stdout).strip()


class Process(subprocess.Popen[bytes]):
    """A program that appends its output to a log. The end of a `with` block stops it."""

    def __init__(self, command: Sequence[str | Path], log: Path, name: str = "", **options: Any) -> None:  # noqa: ANN401
        self.name, self.log = name or Path(command[0]).name, log
        with log.open("a") as output:
            try:
                super().__init__(command, stdout=output, stderr=output, **options)
            except OSError as error:
                raise ProcessError(f"{self.name}: {error}") from error

    def __exit__(self, *_: object) -> None:
        self.stop()

    def error(self, reason: object) -> ProcessError:
        return ProcessError(f"{self.name}: {reason}\n{self.log.read_text(errors='replace')}")

    def check_running(self) -> None:
        if self.poll() is not None:
            raise self.error(f"it exited with code {self.returncode}")

    def wait_until(self, poll: Callable[[], bool], timeout: float = TIMEOUT_SECONDS, interval: float = 0.02) -> None:
        """Fails as soon as the process exits."""
        try:
            until(lambda: self.poll() is not None or poll(), "its start", timeout, interval)
        except TimeoutError as error:
            raise self.error(error) from error
        self.check_running()

    def stop(self, timeout: float = 15) -> int:
        """Sends SIGTERM, and SIGKILL after the timeout. Returns the exit code."""
        self.terminate()
        try:
            self.wait(timeout)
        except subprocess.TimeoutExpired:
            self.kill()
        return self.wait()

    def kill(self) -> None:
        """Also waits, so that its ports and files are free."""
        super().kill()
        self.wait()
