"""Waiting for what another process does."""

import time
from collections.abc import Callable
from typing import TypeVar

Result = TypeVar("Result")

# Only ends what hangs. On a busy machine everything can be slow.
TIMEOUT_SECONDS = 300


def until(
    poll: Callable[[], Result | None], what: str = "a result", timeout: float = TIMEOUT_SECONDS, interval: float = 0.02
) -> Result:
    """Polls until the result is true, and returns it."""
    deadline = time.monotonic() + timeout
    while not (result := poll()):
        if time.monotonic() > deadline:
            raise TimeoutError(f"timeout after {timeout} s of waiting for {what}")
        time.sleep(interval)
    return result
