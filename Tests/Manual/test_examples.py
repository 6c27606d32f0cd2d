"""Runs the manual's examples; see "The manual" in docs/internals/testing.md."""

import json
import re
import shlex
import subprocess
import sys
from pathlib import Path

import pytest

from blackbox import Server

ROOT = Path(__file__).resolve().parents[2]
PAGES = [page for page in sorted(ROOT.glob("docs/**/*.md")) if "```sh\n" in page.read_text()]
# The one page that shows all output.
SESSION = ROOT / "docs/integrate/example-session.md"
BLOCK = re.compile(r"```(sh|js)\n(.*?)```\n(?:\n```json\n(.*?)```)?", re.DOTALL)
DENO = shlex.quote(str(Path(sys.executable).with_name("deno")))


def matches(expected, actual):
    if isinstance(expected, dict) and isinstance(actual, dict):
        names = expected.keys() - {"…"}
        has_names = names <= actual.keys() if "…" in expected else names == actual.keys()
        return has_names and all(matches(expected[name], actual[name]) for name in names)
    if isinstance(expected, list) and isinstance(actual, list):
        return len(expected) == len(actual) and all(map(matches, expected, actual))
    return expected == "…" or json.dumps(expected) == json.dumps(actual)


@pytest.mark.parametrize("page", PAGES, ids=lambda page: str(page.relative_to(ROOT)))
def test_examples_print_what_the_page_says(page, tmp_path):
    blocks = BLOCK.findall(page.read_text())
    assert sum(bool(expected) for *_, expected in blocks) == page.read_text().count("```json"), (
        "an output has no command"
    )
    script = 'stonepot() { "$BUILT" "$@"; }\n'
    for language, text, _ in blocks:
        script += text if language == "sh" else f"{DENO} eval {shlex.quote(text)}\n"
        script += "printf '\\0'\n"
    (tmp_path / "Sources").symlink_to(ROOT / "Sources")
    (tmp_path / "data").mkdir()
    server = Server(tmp_path / "data")
    try:
        command = ["bash", "-euo", "pipefail", "-c", script.replace(":1999", f":{server.port}")]
        outputs = subprocess.check_output(command, cwd=tmp_path, text=True, timeout=600).split("\0")
        server.process.terminate()
        assert server.process.wait(timeout=600) == 0
    finally:
        server.kill()
    for (_, text, expected), output in zip(blocks, outputs[:-1], strict=True):
        if expected:
            assert matches(json.loads(expected), json.loads(output)), f"{text}printed {output}"
        elif page == SESSION:
            assert not output.strip(), text
        else:
            assert "urn:stonepot:problem" not in output, text


def test_the_example_session_is_run():
    assert SESSION in PAGES
    assert len(BLOCK.findall(SESSION.read_text())) >= 10
    assert SESSION.read_text().count("```json") >= 9


@pytest.mark.parametrize(
    ("actual", "is_match"),
    [
        ({"a": 7, "b": [1, {"c": 2, "d": 3}]}, True),
        ({"a": None, "b": [1, {"c": 2}]}, True),
        ({"b": [1, {"c": 2}]}, False),
        ({"a": 7, "b": [1, {"d": 3}]}, False),
        ({"a": 7, "b": [1, {"c": 3}]}, False),
        ({"a": 7, "b": [1]}, False),
        ({"a": 7, "b": [1, {"c": 2}, 3]}, False),
        ({"a": 7, "b": [1, {"c": 2}], "e": 1}, False),
    ],
)
def test_an_ellipsis_matches_any_value_or_more_fields(actual, is_match):
    assert matches({"a": "…", "b": [1, {"c": 2, "…": "…"}]}, actual) == is_match
