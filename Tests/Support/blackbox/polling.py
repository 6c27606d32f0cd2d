"""Waiting for what another process does."""

import time
from collections.abc import Callable
from typing import TypeVar

Result = TypeVar("Result")

# Only ends what hangs. On a busy machine everything can be slow.
TIMEOUT_SECONDS = 300


def until(poll: Callable[[], Result | None]) -> Result:
    """Polls until the result is true, and returns it."""
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while not (result := poll()):
        assert time.monotonic() < deadline, f"timeout after {TIMEOUT_SECONDS} s"
        time.sleep(0.02)
    return result
