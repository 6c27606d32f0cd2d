"""The generator in Sources/APIDocument, with the real sources and one more resource."""

import re
import shutil
from pathlib import Path

import pytest

import components
import generate
import openapi
import typescript
from sources import SourceError, Sources

ROOT = Path(__file__).parents[2]
ROUTE = "PUT /v1/tenants/{tenant}/riders"


def operation(more="", route=ROUTE, name="putRiders", retry="retry: safe,"):
    return f"operations:\n  {route}: {{id: {name}, summary: Riders, responses: {{204: Done}}, {retry} {more}}}"


@pytest.fixture
def build(tmp_path, monkeypatch):
    folder = shutil.copytree(ROOT / generate.SOURCES, tmp_path / generate.SOURCES)
    monkeypatch.chdir(tmp_path)

    def document(text, callers="") -> dict:
        (folder / "resources/riders.yaml").write_text(text)
        with (folder / "routes.txt").open("a") as table:
            print(ROUTE, callers, file=table)
        return openapi.document(Sources(folder))

    return document


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("schemas: {Rider: Nmae}", "`Nmae` is not defined under `schemas`"),
        ("schemas: {Rider: {maxLenght: 1}}", "unknown key `maxLenght`"),
        ("schemas: {Rider: {enum: [no]}}", "line 1: `no` must be quoted"),
        ("schemas: {Rider: {enum: [18:00]}}", "`18:00` must be quoted"),
        ("schemas: {Rider: {description: One, two}}", "a comma must be quoted"),
        ("schemas: {Rider: string, Rider: number}", "duplicate key `Rider`"),
        ("schemas: {Phone: string}", "also defined in .*schemas.yaml"),
        ("schemas: [", "while parsing"),
        (operation(name="getCustomer"), "also has the id `getCustomer`"),
        (operation(route="GET /v1/riders"), "no such route"),
        (operation("errors: NotFound"), "`errors` must be a list"),
        (operation("errors: [OrderNotFound, MenuNotFound]"), "the same status"),
        (operation(retry=""), "`retry` must be `safe`"),
        (operation(retry="retry: unsafe,"), "with a sentence"),
        (operation(retry="retry: {harmless: Yes.},"), "with a sentence"),
        (operation("parameters: [idempotencyKey]", retry="retry: {unsafe: Twice.},"), "cannot be `unsafe`"),
    ],
)
def test_a_mistake_names_its_file(build, text, message):
    with pytest.raises(SourceError, match=f"riders.yaml: .*{message}"):
        build(text)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("retry: safe", {"class": "safe"}),
        ("parameters: [idempotencyKey]", {"class": "key"}),
        ("retry: {unsafe: It adds another.}", {"class": "unsafe", "description": "It adds another."}),
    ],
)
def test_a_writing_operation_has_a_retry_class(build, text, expected):
    assert openapi.operations(build(operation(text, retry="")))[ROUTE]["x-retry"] == expected


@pytest.mark.parametrize(
    ("fields", "is_allowed"), [("in: query", True), ("in: query, required: true", False), ("in: header", False)]
)
def test_an_optional_query_parameter_allows_an_empty_value(build, fields, is_allowed):
    document = build(operation(f"parameters: [{{name: limit, {fields}, schema: integer}}]"))
    parameter = openapi.operations(document)[ROUTE]["parameters"][-1]
    assert parameter["name"] == "limit"
    assert parameter.get("allowEmptyValue", False) == is_allowed


def test_a_route_needs_an_operation(build):
    with pytest.raises(SourceError, match="riders has no operation"):
        build("description: Riders.")


@pytest.mark.parametrize(
    ("more", "statuses"),
    [
        ("", ""),
        ("body: Name", "413 415 422"),
        ("body: {text/csv: string}", "413 422"),
        ("parameters: [ifMatch]", "412"),
    ],
)
def test_general_errors_follow_from_the_request(build, more, statuses):
    responses = openapi.operations(build(operation(more)))[ROUTE]["responses"]
    assert list(responses) == f"204 400 401 403 404 {statuses} 429 431 503".split()


@pytest.mark.parametrize(
    ("callers", "security"),
    [("", [{"adminToken": []}]), ("key till", [{"tenantKey": []}, {"adminToken": []}, {"staffToken": ["till"]}])],
)
def test_access_follows_from_the_route_table(build, callers, security):
    assert openapi.operations(build(operation(), callers))[ROUTE]["security"] == security


@pytest.mark.parametrize(
    ("source", "expected"),
    [
        ({"type": "array", "items": "Phone | integer"}, "(Phone | number)[]"),
        ({"properties": {"a": "Id | null", "b?": "Id | null"}}, '{ "a": Id | null; "b"?: Id; }'),
        ({"type": "object", "additionalProperties": {"enum": ["x", 1]}}, 'Record<string, "x" | 1>'),
    ],
)
def test_schemas_become_types(source, expected):
    schema = components.schema(Sources(ROOT / generate.SOURCES), source)
    assert typescript.type_of(schema).split() == expected.split()


def test_a_stale_file_names_the_command(build):
    build(operation())
    with pytest.raises(SystemExit, match="json is out of date: run `make api`"):
        generate.main(check_only=True, program="stonepot")


@pytest.mark.parametrize(("field", "value"), [("country", "AE"), ("currency", "CHF"), ("timeZone", "Asia/Dubai")])
def test_the_settings_allow_more_than_their_examples(field, value):
    schemas = openapi.document(Sources(ROOT / generate.SOURCES))["components"]["schemas"]
    schema = schemas["SettingsChange"]["properties"][field]["anyOf"][0]
    assert value in schema.get("enum", [value])
    assert re.search(schema.get("pattern", ""), value)
