"""Reads the JUnit XML that Swift Testing, pytest and Deno write."""

from dataclasses import dataclass
from pathlib import Path
from xml.etree import ElementTree


@dataclass
class Test:
    name: str
    seconds: float
    has_failed: bool
    # Why it was skipped; None if it has run.
    skip_reason: str | None


def read(path: Path) -> list[Test]:
    """Returns nothing for a file that is missing or that a crash has cut short."""
    try:
        root = ElementTree.parse(path)  # noqa: S314
    except (FileNotFoundError, ElementTree.ParseError):
        return []
    tests = []
    for case in root.iter("testcase"):
        skipped = case.find("skipped")
        tests.append(
            Test(
                name=f"{case.get('classname', '')} {case.get('name')}".strip(),
                seconds=float(case.get("time", 0)),
                has_failed=any(child.tag in ("failure", "error") for child in case),
                skip_reason=None if skipped is None else skipped.get("message") or skipped.text or "no reason is given",
            )
        )
    return tests


def record_exit_status(path: Path, has_passed: bool) -> None:
    """Lets a program count as a test, if it has reported none or has failed without a failed one."""
    tests = read(path)
    if tests and (has_passed or any(test.has_failed for test in tests)):
        return
    root = ElementTree.parse(path).getroot() if tests else ElementTree.Element("testsuite")  # noqa: S314
    case = ElementTree.SubElement(root, "testcase", name=path.stem)
    if not has_passed:
        ElementTree.SubElement(case, "failure")
    ElementTree.ElementTree(root).write(path)


def summary(tests: list[Test]) -> str:
    """A line for each skipped and each failed test, and the counts."""
    failed = [f"failed: {test.name}" for test in tests if test.has_failed]
    skipped = [
        f"skipped: {test.name}: {test.skip_reason}" for test in tests if test.skip_reason and not test.has_failed
    ]
    return "\n".join([*skipped, *failed, f"{len(tests) - len(failed) - len(skipped)} passed, {len(failed)} failed"])
