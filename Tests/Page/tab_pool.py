"""Tabs that serve one test after another. A new one must start a process, and load and compile all scripts again."""

import functools
from collections import defaultdict
from collections.abc import Callable
from contextlib import ExitStack

from playwright.sync_api import Browser, Error, Page

# The methods of pages, contexts and clocks whose effect would outlast a test.
LASTING = ("add_", "emulate_", "expose_", "grant_", "new_cdp", "on", "route", "set_")
LASTING += ("install", "fast_forward", "pause_at", "run_for")
# Those among them whose effect is undone.
UNDONE = ("add_init_script", "set_viewport_size")


class TabPool:
    """Only `origin` is used by more than one test, so only its storage is cleared."""

    def __init__(self, origin: str) -> None:
        self.origin = origin
        self.free: dict[Browser, list] = defaultdict(list)
        self.reusable: set[Page] = set()
        self.init_scripts: dict[Page, ExitStack] = defaultdict(ExitStack)

    def take(self, browser: Browser, create: Callable[[], object]):
        """Returns a person with an empty storage and no history."""
        if self.free[browser]:
            return self.free[browser].pop()
        one = create()
        self.reusable.add(one.page)
        for part in (one.page, one.context):
            part.add_init_script = functools.partial(self._add_init_script, one.page, part.add_init_script)
        for part in (one.page, one.context, one.context.clock):
            for name in dir(part):
                if name.startswith(LASTING) and name not in UNDONE:
                    setattr(part, name, functools.partial(self._retire, one.page, getattr(part, name)))
        return one

    def _add_init_script(self, page: Page, method: Callable, script: str) -> None:
        self.init_scripts[page].enter_context(method(script))

    def _retire(self, page: Page, method: Callable, *arguments: object, **options: object) -> object:
        self.reusable.discard(page)
        return method(*arguments, **options)

    def release(self, one) -> None:
        """Closes the person's browser, unless it can be reset."""
        if one.page in self.reusable and one.context.pages == [one.page] and self._reset(one.page):
            self.free[one.context.browser].append(one)
        else:
            one.context.close()

    def _reset(self, page: Page) -> bool:
        self.init_scripts[page].close()
        try:
            page.goto(f"{self.origin}/healthz")
            page.evaluate("localStorage.clear(), sessionStorage.clear()")
        except Error:
            # The test has stopped its server.
            return False
        page.context.clear_cookies()
        page.mouse.move(0, 0)
        session = page.context.new_cdp_session(page)
        session.send("Page.resetNavigationHistory")
        session.detach()
        return True
