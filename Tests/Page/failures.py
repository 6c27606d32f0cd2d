"""Fails a test whose browsers have logged errors, and keeps what explains a failure in data/test/failures."""

import re
from dataclasses import dataclass, field
from pathlib import Path

import pytest
from playwright.sync_api import Error

FOLDER = Path(__file__).parents[2] / "data/test/failures"


@dataclass
class Evidence:
    people: list = field(default_factory=list)
    servers: list = field(default_factory=list)

    def save(self, folder: Path) -> None:
        folder.mkdir(parents=True, exist_ok=True)
        for number, server in enumerate(self.servers):
            (folder / f"{server.command}-{number}.log").write_text(server.log)
        for number, one in enumerate(self.people):
            name, lines = f"{number}-{file_name(one.name)}", [*one.console, *one.faults]
            for tab, page in enumerate(one.context.pages):
                try:
                    page.screenshot(path=folder / f"{name}-tab-{tab}.png", timeout=10_000)
                except Error as error:
                    lines.append(f"no screenshot of tab {tab}: {error}")
            (folder / f"{name}-console.log").write_text("\n".join(lines))


EVIDENCE = pytest.StashKey[Evidence]()


def file_name(text: str) -> str:
    return re.sub(r"\W+", "_", text, flags=re.ASCII)[:200]


@pytest.fixture(autouse=True)
def evidence(request) -> Evidence:
    return request.node.stash.setdefault(EVIDENCE, Evidence())


@pytest.hookimpl(wrapper=True)
def pytest_runtest_call(item):
    result = yield
    assert [f"{one.name}: {fault}" for one in item.stash[EVIDENCE].people for fault in one.faults] == []
    return result


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item):
    report = yield
    if report.failed and report.when != "teardown" and EVIDENCE in item.stash:
        folder = FOLDER / file_name(item.nodeid)
        item.stash[EVIDENCE].save(folder)
        report.sections.append(("screenshots, consoles and server logs", str(folder)))
    return report
