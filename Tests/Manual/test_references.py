"""What the manual names exists, and the reference is complete."""

import functools
import json
import os
import re
import subprocess
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
MANUAL = ["*.md", "docs/*/*.md", "docs/reference/*/*.md"]


def find(pattern, globs):
    files = {file for glob in globs for file in ROOT.glob(glob) if file.is_file() and file.suffix != ".pyc"}
    found = [(file, match) for file in files for match in re.findall(pattern, file.read_text(errors="replace"))]
    assert found
    return found


@functools.cache
def anchors(page):
    return {
        re.sub(r"[^\w -]", "", text).lower().replace(" ", "-") for text in re.findall(r"(?m)^#+ (.*)", page.read_text())
    }


def resolves(file, link):
    path, _, anchor = link.partition("#")
    target = file.parent / path if path else file
    return target.exists() and (not anchor or anchor in anchors(target))


def test_links_and_pictures_resolve():
    pages = [*MANUAL, ".github/*.md", "cluster/*.md", "benchmarks/*.md", "benchmarks/baselines/*.md"]
    links = find(r'(?:\]\(|<img src=")(?!https?:)([^)"]+)', pages)
    assert [one for one in links if not resolves(*one)] == []


def test_pages_that_sources_and_messages_name_exist():
    files = [*MANUAL, "Package.swift", "Sources/**/*", "cluster/**/*", "benchmarks/*"]
    names = find(r"(?<![\w/])docs/[\w/-]+\.md(?:#[\w-]+)?", files)
    assert [(file, name) for file, name in names if not resolves(ROOT / "README.md", name)] == []


def test_make_targets_exist():
    targets = {name for _, name in find(r"(?m)^([a-z-]+):", ["Makefile"])}
    assert [one for one in find(r"(?m)(?:`|^    )make ([a-z][a-z-]*)", MANUAL) if one[1] not in targets] == []


@functools.cache
def command_tree(program):
    return json.loads(subprocess.check_output([program, "--experimental-dump-help"]))["command"]


def options(words):
    """Those of the command that the words name. Further words are its arguments."""
    # `load` and `drill` are passed on to another program.
    is_load = words[0] in ("load", "drill")
    command = command_tree(os.environ["BUILT"] + ("-load" if is_load else ""))
    for word in words:
        children = {one["commandName"]: one for one in command.get("subcommands", [])}
        if children:
            command = children.get(word) or children[command.get("defaultSubcommand", word)]
    return {f"--{name['name']}" for argument in command["arguments"] for name in argument.get("names", [])}


def test_commands_have_the_options_that_examples_give():
    commands = find(r"(?m)(?:`|^|  |sudo |\$ |bin/)stonepot((?: [a-z][a-z-]*)+)((?:\\\n|[^`#\n])*)", MANUAL)
    for file, (words, rest) in commands:
        assert set(re.findall(r"--[a-z-]+", rest)) <= options(words.split()), f"{file}: stonepot{words}{rest}"


def test_the_reference_has_the_metrics_of_the_sources():
    documented = {name for _, name in find(r"`(stonepot_\w+)", ["docs/reference/metrics.md"])}
    labels = find(r'(?:label: |count\()"(stonepot_[^"]+)"', ["Sources/**/*.swift"])
    # Webhooks and pushes share their code.
    assert documented == {label.replace(r"\(item)", item) for _, label in labels for item in ("webhook", "push")}
