"""Writes the reference in Markdown: an index, and for each resource its routes and schemas."""

import json
import re
from collections import defaultdict
from pathlib import Path

from openapi import NOTICE, alternatives, operations
from sources import JSON, SourceError, Sources

LIMITS = ["minimum", "maximum", "minLength", "maxLength", "minItems", "maxItems", "format", "default"]
INTRODUCTION = """The server has the same as OpenAPI 3.1 at `/openapi.json`, with patterns and examples.
`?` marks what is optional. [The guide](../integrate/http-api.md) explains paging, retries and conditions.
A route only lists its own errors, not [the general ones](common.md#errors)."""
OTHER_PAGES = [
    ["[Errors](errors.md)", "Each error code of the HTTP API, with its status."],
    ["[Retries](retries.md)", "Which HTTP requests may be sent again after a lost response."],
    ["[Commands](commands.md)", "The program's commands and options."],
    ["[Metrics](metrics.md)", "What `/metrics` reports."],
]
# The folders of hand-written pages, with their headings in the index.
DETAILS = {
    "restaurant": "Details for restaurants",
    "operate": "Details for operators",
    "integrate": "Details for integrators",
}
RETRIES = """If a response is lost, you cannot know whether the server has executed the request. This page says for each
writing route what happens if you send the same request again. `GET` is always safe.
[The guide](../integrate/http-api.md#retries) has an example, and `/openapi.json` has each class as `x-retry`.

The classes describe a repeat with no other change in between. If somebody else has changed the record meanwhile, even a
safe repeat can overwrite their change; `If-Match` prevents that on the routes that accept it. In every class, a repeat
may count against a quota, raise a record's `version` and `updatedAt`, cause another `menu.updated` or
`settings.updated`, and appear in the log of staff actions. Paths without `/v1` are under `/v1/tenants/{tenant}`."""
# Each class with its heading and its explanation.
RETRY_SECTIONS = {
    "unsafe": ("Unsafe", "A repeat has an effect of its own, which is often harmless. The table says what to do."),
    "key": (
        "Safe with a key",
        "A repeat changes nothing more if both requests have the same key. Unless the table names another key, that is "
        "the header `Idempotency-Key`. Without the key, a repeat counts as a new request.",
    ),
    "safe": ("Safe", "A repeat changes nothing more. Its response may differ: a second `DELETE` may get 404."),
}


def table(headings: list[str], rows: list[list[str]]) -> str:
    lines = [" | ".join(cell.replace("|", "\\|") for cell in row) for row in [headings, ["---"] * len(headings), *rows]]
    return "\n".join(f"| {line} |" for line in lines) if rows else ""


def page(title: str, blocks: list[str]) -> str:
    text = "\n\n".join(filter(None, [f"<!-- {NOTICE} -->", f"# {title}", *blocks]))
    return re.sub(r"\bdocs/(([\w/-]+)\.md(#[\w-]+)?)", r"[\2](../\1)", text) + "\n"


def code(words: list[str]) -> str:
    return ", ".join(f"`{word}`" for word in words)


def anchor(heading: str) -> str:
    return re.sub(r"[^\w -]", "", heading).lower().replace(" ", "-")


def title_of(file: Path) -> str:
    if not (heading := re.search(r"(?m)^# (.+)", file.read_text())):
        raise SourceError(f"{file} has no title")
    return heading[1]


class Reference:
    def __init__(self, sources: Sources, api: JSON, folder: Path) -> None:
        self.sources, self.api, self.folder = sources, api, folder

    def pages(self) -> dict[str, str]:
        resources = {f"{name}.md": self.resource(name) for name in self.sources.descriptions}
        return {"README.md": self.index(), "errors.md": self.errors(), "retries.md": self.retries()} | resources

    def retries(self) -> str:
        rows = defaultdict(list)
        for route, one in operations(self.api).items():
            if retry := one.get("x-retry"):
                link = f"[{one['summary']}]({one['tags'][0]}.md#{anchor(one['summary'])})"
                short = route.replace("/v1/tenants/{tenant}/", "/")
                rows[retry["class"]].append([f"`{short}`", link, retry.get("description", "")])
        blocks = [RETRIES]
        for name, (heading, text) in RETRY_SECTIONS.items():
            blocks += [f"## {heading}", text, table(["route", "what", "on a repeat"], rows[name])]
        return page("Retries", blocks)

    def errors(self) -> str:
        resources: dict[tuple[str, int], set[str]] = defaultdict(set)
        for error in self.sources.sections["errors"].values():
            for name in error.value["codes"]:
                resources[name, error.value["status"]].add(error.resource)
        rows = [
            [f"`{name}`", str(status), ", ".join(f"[{one}]({one}.md#errors)" for one in sorted(places))]
            for (name, status), places in sorted(resources.items())
        ]
        introduction = "See also docs/integrate/http-api.md#errors and docs/integrate/client-protocol.md#errors."
        return page("Errors", [introduction, table(["code", "status", "explained in"], rows)])

    def index(self) -> str:
        resources = [[f"[{name}]({name}.md)", text] for name, text in self.sources.descriptions.items()]
        schemes = [[f"`{name}`", one["description"]] for name, one in self.api["components"]["securitySchemes"].items()]
        blocks = ["Pages for looking things up: lists, the rare cases that the guides leave out, and the HTTP API."]
        blocks.append(table(["page", "what"], OTHER_PAGES))
        for name, heading in DETAILS.items():
            if files := sorted(self.folder.glob(f"{name}/*.md")):
                blocks += [f"## {heading}", "\n".join(f"- [{title_of(one)}]({name}/{one.name})" for one in files)]
        blocks += ["## HTTP API", self.api["info"]["description"], INTRODUCTION, table(["resource", "what"], resources)]
        return page("Reference", [*blocks, "### Access", table(["credential", "what"], schemes)])

    def resource(self, resource: str) -> str:
        def names(section: str) -> list[str]:
            return [name for name, one in self.sources.sections[section].items() if one.resource == resource]

        blocks = [f"{self.sources.descriptions[resource]} See also [access and conventions](README.md#http-api)."]
        expanded = operations(self.api)
        for route in names("operations"):
            blocks += self.operation(route, expanded[route])
        if resource == "common":
            headers = [one for one in self.api["components"]["parameters"].values() if one["in"] == "header"]
            blocks += ["## Request headers", self.parameters(headers)]
        if errors := [self.sources.find("errors", name).value for name in names("errors")]:
            rows = sorted([str(one["status"]), code(one["codes"]), one["description"]] for one in errors)
            blocks += ["## Errors", table(["status", "codes", "when"], rows)]
        blocks += ["## Schemas"] if names("schemas") else []
        for name in names("schemas"):
            schema = self.api["components"]["schemas"][name]
            summary = f"Type: {self.type_of(schema)}. {schema.get('description', '')}".removeprefix("Type: object.")
            blocks += [f"### {name}", summary.strip(), table(["field", "type", ""], self.fields(schema))]
        return page("HTTP API: " + resource.replace("-", " "), blocks)

    def operation(self, route: str, operation: JSON) -> list[str]:
        source = self.sources.find("operations", route).value
        access = [" ".join([name, *roles]) for one in operation["security"] for name, roles in one.items()]
        facts, fields = [f"Access: {code(access) or 'anybody'}"], []
        if headers := [one["name"] for one in operation["parameters"] if one["in"] == "header"]:
            facts.append(f"[Headers](common.md#request-headers): {code(headers)}")
        if retry := operation.get("x-retry"):
            heading, _ = RETRY_SECTIONS[retry["class"]]
            label = f"Retry: [{heading.lower()}](retries.md#{anchor(heading)})"
            facts.append(". ".join(filter(None, [label, retry.get("description")])))
        body = operation.get("requestBody")
        messages = {"Body" if body["required"] else "Body?": body} if body else {}
        messages |= {status: operation["responses"][status] for status in source["responses"]}
        for label, message in messages.items():
            types = []
            for media, one in message.get("content", {}).items():
                types.append(self.type_of(one["schema"]) if media.endswith("json") else f"`{media}`")
                fields += [[label, *row] for row in self.fields(one["schema"])]
            facts.append(f"{label}: " + ". ".join(filter(None, [" or ".join(types), message.get("description")])))
        for name in source.get("errors", []):
            error = self.sources.find("errors", name)
            facts.append(f"[{error.value['status']}]({error.resource}.md#errors): {code(error.value['codes'])}")
        return [
            f"## {operation['summary']}",
            f"`{route}` (`{operation['operationId']}`)",
            operation.get("description", ""),
            "\n".join(f"- {fact}" for fact in facts),
            self.parameters([one for one in operation["parameters"] if needs_row(one)]),
            table(["in", "field", "type", ""], fields),
        ]

    def parameters(self, parameters: list[JSON]) -> str:
        rows = [self.row(one["name"], one.get("required", False), one["schema"] | one) for one in parameters]
        return table(["parameter", "type", ""], rows)

    def row(self, name: str, is_required: bool, schema: JSON) -> list[str]:
        return [f"`{name}`{'' if is_required else '?'}", self.type_of(schema), schema.get("description", "")]

    def fields(self, schema: JSON, prefix: str = "") -> list[list[str]]:
        """One row for each field, also of nested objects that have no name."""
        rows = []
        for name, value in schema.get("properties", {}).items():
            rows.append(self.row(prefix + name, name in schema.get("required", []), value))
            rows += self.fields(value, f"{prefix}{name}.")
        for part in schema.get("allOf", []) + alternatives(schema):
            rows += self.fields(part, prefix)
        return rows + (self.fields(schema["items"], f"{prefix[:-1]}[].") if "items" in schema else [])

    def type_of(self, schema: JSON) -> str:
        if "$ref" in schema:
            name = schema["$ref"].split("/")[-1]
            text = f"[{name}]({self.sources.find('schemas', name).resource}.md#{name.lower()})"
        elif "enum" in schema or "const" in schema:
            text = code([json.dumps(value) for value in schema.get("enum") or [schema["const"]]])
        elif parts := schema.get("allOf") or alternatives(schema):
            text = (" and " if "allOf" in schema else " or ").join(map(self.type_of, parts))
        elif "items" in schema:
            text = f"array of {self.type_of(schema['items'])}"
        elif isinstance(schema.get("additionalProperties"), dict):
            text = f"map of {self.type_of(schema['additionalProperties'])}"
        elif names := schema.get("type"):
            text = names if isinstance(names, str) else " or ".join(names)
        else:
            text = f"with {code(schema['required'])}" if "required" in schema else "any"
        limits = ", ".join(f"{key} {json.dumps(schema[key])}" for key in LIMITS if key in schema)
        return f"{text} ({limits})" if limits else text


def needs_row(parameter: JSON) -> bool:
    """Headers have one table for all routes, and a plain id in a path explains itself."""
    is_plain = "description" not in parameter and "enum" not in parameter["schema"]
    return parameter["in"] != "header" and not (parameter["in"] == "path" and is_plain)
