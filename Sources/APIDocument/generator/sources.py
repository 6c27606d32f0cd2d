"""Reads the YAML files and the route table."""

import json
from collections import defaultdict
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml

JSON = dict[str, Any]
SECTIONS = "info prefixes securitySchemes operations parameters headers responses errors patterns schemas"


class SourceError(Exception):
    """A mistake in a source."""


@contextmanager
def located(place: object) -> Iterator[None]:
    """Says where an error is. A value of the wrong shape shows as one of Python's own errors."""
    try:
        yield
    except (SourceError, yaml.YAMLError, AttributeError, TypeError) as error:
        raise SourceError(f"{place}: {error}") from error


def check_keys(value: object, required: str = "", optional: str = "") -> None:
    if not isinstance(value, dict):
        raise SourceError(f"expected a mapping, not `{value}`")
    allowed = required.split() + optional.split()
    if unknown := [key for key in value if key not in allowed]:
        raise SourceError(f"unknown key `{unknown[0]}`; expected one of {', '.join(allowed)}")
    if missing := [key for key in required.split() if key not in value]:
        raise SourceError(f"`{missing[0]}` is missing")


def check_lists(value: JSON, keys: str) -> None:
    if wrong := [key for key in keys.split() if not isinstance(value.get(key, []), list)]:
        raise SourceError(f"`{wrong[0]}` must be a list")


def parse(node: yaml.Node) -> object:
    """Refuses duplicate keys, and what YAML would silently convert: `no`, `on`, `18:00`, `007`, dates."""
    if isinstance(node, yaml.SequenceNode):
        return [parse(item) for item in node.value]
    if isinstance(node, yaml.MappingNode):
        mapping = {}
        # `<<: *anchor` repeats the entries of another mapping.
        merged = (value.value if key.value == "<<" else [(key, value)] for key, value in node.value)
        for key, value in (entry for entries in merged for entry in entries):
            if key.value in mapping:
                raise SourceError(f"line {key.start_mark.line + 1}: duplicate key `{key.value}`")
            mapping[key.value] = parse(value)
        return mapping
    try:
        return node.value if node.tag.endswith(":str") else json.loads(node.value)
    except ValueError:
        problem = f"`{node.value}` must be quoted" if node.value else "a value is missing, or a comma must be quoted"
        raise SourceError(f"line {node.start_mark.line + 1}: {problem}") from None


@dataclass
class Definition:
    file: Path
    resource: str
    value: Any


class Sources:
    """The definitions of all files by section and name, and each route's callers."""

    def __init__(self, folder: Path) -> None:
        self.sections: dict[str, dict[str, Definition]] = defaultdict(dict)
        self.descriptions: dict[str, str] = {}
        for resource in [folder / "common", *sorted(folder.glob("resources/[!.]*"))]:
            files = [resource] if resource.suffix == ".yaml" else resource.glob("[!.]*.yaml")
            for file in sorted(files, key=lambda file: (file.stem != file.parent.name, file)):
                with located(file):
                    self.read(file, resource.stem)
        self.route_table = folder / "routes.txt"
        rows = [line.split() for line in self.route_table.read_text().splitlines() if not line.startswith("#")]
        self.routes = {f"{method} {path}": callers for method, path, *callers in rows}

    def read(self, file: Path, resource: str) -> None:
        node = yaml.compose(file.read_text(), yaml.CSafeLoader)
        content: Any = node and parse(node)
        check_keys(content, optional=f"description {SECTIONS}")
        self.descriptions[resource] = content.pop("description", self.descriptions.get(resource, ""))
        for section, values in content.items():
            for name, value in values.items():
                if other := self.sections[section].get(name):
                    raise SourceError(f"`{name}` is also defined in {other.file}")
                self.sections[section][name] = Definition(file, resource, value)

    def find(self, section: str, name: str) -> Definition:
        if name not in self.sections[section]:
            raise SourceError(f"`{name}` is not defined under `{section}`")
        return self.sections[section][name]

    def ref(self, section: str, name: str) -> JSON:
        self.find(section, name)
        return {"$ref": f"#/components/{'responses' if section == 'errors' else section}/{name}"}
