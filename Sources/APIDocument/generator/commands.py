"""Writes the reference of commands and settings from the program's help."""

import json
import subprocess
from collections.abc import Iterator

from reference import page, table
from sources import JSON

INTRODUCTION = """`--help` has details and examples. `node` and `gateway` have the options of `serve`, which can also be
environment variables or be in a file: docs/operate/install.md#configure.
`load` and `drill` have their own pages: docs/operate/load.md, docs/operate/drills.md."""


def commands_page(program: str) -> str:
    root = json.loads(subprocess.check_output([program, "--experimental-dump-help"]))["command"]
    return page("Commands and settings", [INTRODUCTION, *sections(root, "stonepot")])


def sections(command: JSON, name: str) -> Iterator[str]:
    if "subcommands" in command:
        for child in command["subcommands"]:
            if child["shouldDisplay"] and child["commandName"] != "help":
                yield from sections(child, f"{name} {child['commandName']}")
        return
    yield from [f"## {name}", command["abstract"]]
    if name not in ("stonepot node", "stonepot gateway"):
        described = [one for one in command["arguments"] if one["shouldDisplay"] and "abstract" in one]
        rows = [row(one) for one in described if one["valueName"] not in ("help", "version")]
        yield table(["argument", "meaning"], rows)


def row(argument: JSON) -> list[str]:
    usage = [f"--{argument['preferredName']['name']}"] if argument["kind"] != "positional" else []
    meaning = [argument["abstract"], *argument.get("discussion", "").split()]
    if argument["kind"] != "flag":
        usage.append(f"<{'|'.join(argument.get('allValues') or [argument['valueName']])}>")
        if "defaultValue" in argument:
            meaning.append(f"Default: `{argument['defaultValue']}`.")
    return [f"`{' '.join(usage)}`", " ".join(meaning)]
