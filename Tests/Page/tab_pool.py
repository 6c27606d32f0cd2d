"""Tabs that serve one test after another. A new one must start a process, and load and compile all scripts again."""

import functools
from collections import defaultdict
from collections.abc import Callable

from playwright.sync_api import Browser, Error, Page

# The methods of pages, contexts and clocks whose effect would outlast a test.
LASTING = ("add_", "emulate_", "expose_", "grant_", "new_cdp", "on", "route", "set_")
LASTING += ("install", "fast_forward", "pause_at", "run_for")


class TabPool:
    """Only `origin` is used by more than one test, so only its storage is cleared."""

    def __init__(self, origin: str) -> None:
        self.origin = origin
        self.free: dict[tuple[Browser, str], list] = defaultdict(list)
        self.reusable: dict[Page, tuple[Browser, str]] = {}

    def take(self, browser: Browser, options: dict, create: Callable[[], object]):
        """Returns a person with these options, an empty storage and no history."""
        key = (browser, repr(options))
        if self.free[key]:
            return self.free[key].pop()
        one = create()
        self.reusable[one.page] = key
        for part in (one.page, one.context, one.context.clock):
            for name in dir(part):
                if name.startswith(LASTING):
                    setattr(part, name, functools.partial(self._retire, one.page, getattr(part, name)))
        return one

    def _retire(self, page: Page, method: Callable, *arguments: object, **options: object) -> object:
        self.reusable.pop(page, None)
        return method(*arguments, **options)

    def release(self, one) -> None:
        """Closes the person's browser, unless it can be reset."""
        key = self.reusable.pop(one.page, None)
        if key and one.context.pages == [one.page] and self._reset(one.page):
            self.reusable[one.page] = key
            self.free[key].append(one)
        else:
            one.context.close()

    def _reset(self, page: Page) -> bool:
        try:
            page.goto(f"{self.origin}/healthz")
            page.evaluate("localStorage.clear(), sessionStorage.clear()")
        except Error:
            # The test has stopped its server.
            return False
        page.mouse.move(0, 0)
        session = page.context.new_cdp_session(page)
        session.send("Page.resetNavigationHistory")
        session.detach()
        return True
