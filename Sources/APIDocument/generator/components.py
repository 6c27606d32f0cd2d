"""Expands the shorthands of schemas, parameters and responses to OpenAPI."""

import re

from sources import JSON, SourceError, Sources, check_keys, check_lists, located

TYPES = {"string", "integer", "number", "boolean", "object", "array", "null"}
# Those that the tests' validator knows, in JSONSchema.swift.
KEYWORDS = """type enum const pattern minLength maxLength minimum maximum minItems maxItems items properties required
    additionalProperties allOf anyOf oneOf description examples default format"""


def schema_type(sources: Sources, text: str) -> JSON:
    """`string`, `Phone`, or alternatives such as `Phone | null`."""
    names = text.split(" | ")
    if len(names) == 1:
        return {"type": text} if text in TYPES else sources.ref("schemas", text)
    return {"type": names} if TYPES.issuperset(names) else {"anyOf": [schema_type(sources, name) for name in names]}


def schema(sources: Sources, source: JSON | str) -> JSON:
    if isinstance(source, str):
        return schema_type(sources, source)
    check_keys(source, optional=KEYWORDS)
    check_lists(source, "enum required examples allOf anyOf oneOf")
    result: JSON = {"type": "object"} if "properties" in source and "type" not in source else {}
    for key, value in source.items():
        match key:
            case "type" if isinstance(value, str):
                result |= schema_type(sources, value)
            case "type":
                raise SourceError("`type` must be a string, such as `string | null`")
            case "properties":
                result[key] = properties(sources, value)
            case "items" | "additionalProperties" if not isinstance(value, bool):
                result[key] = schema(sources, value)
            case "allOf" | "anyOf" | "oneOf":
                result[key] = [schema(sources, part) for part in value]
            case "pattern":
                result[key] = re.sub(r"<(\w+)>", lambda name: "".join(sources.find("patterns", name[1]).value), value)
            case _:
                result[key] = value
    if required := [name for name in source.get("properties", {}) if not name.endswith("?")]:
        result["required"] = list(dict.fromkeys(required + source.get("required", [])))
    return result


def properties(sources: Sources, source: JSON) -> JSON:
    result = {}
    for key, value in source.items():
        if (name := key.removesuffix("?")) in result:
            raise SourceError(f"duplicate key `{name}`")
        with located(name):
            result[name] = schema(sources, value)
    return result


def header(sources: Sources, source: JSON) -> JSON:
    check_keys(source, "schema", "name description required")
    return {key: schema(sources, value) if key == "schema" else value for key, value in source.items() if key != "name"}


def parameter(sources: Sources, source: JSON) -> JSON:
    check_keys(source, "name in schema", "description required example")
    required = {"required": True} if source["in"] == "path" else {}
    # `Request.query` treats an empty value as absent, for every parameter.
    empty = {"allowEmptyValue": True} if source["in"] == "query" and not source.get("required") else {}
    return source | required | empty | {"schema": schema(sources, source["schema"])}


def content(sources: Sources, body: JSON | str) -> JSON:
    """A body is a schema of JSON, or schemas by media type."""
    media = body if isinstance(body, dict) and any("/" in key for key in body) else {"application/json": body}
    return {name: {"schema": schema(sources, value)} for name, value in media.items()}


def response(sources: Sources, source: JSON, is_rate_limited: bool = True) -> JSON:
    check_keys(source, "description", "headers body links")
    check_lists(source, "headers")
    result: JSON = {key: source[key] for key in ("description", "links") if key in source}
    if headers := source.get("headers", []) + (["RateLimit", "RateLimit-Policy"] if is_rate_limited else []):
        result["headers"] = {
            sources.find("headers", key).value.get("name", key): sources.ref("headers", key) for key in headers
        }
    if "body" in source:
        result["content"] = content(sources, source["body"])
    for link in source.get("links", {}).values():
        check_keys(link, "operationId parameters")
        if all(other.value.get("id") != link["operationId"] for other in sources.sections["operations"].values()):
            raise SourceError(f"no operation has the id `{link['operationId']}`")
    return result


def error(sources: Sources, source: JSON) -> JSON:
    check_keys(source, "status codes description", "headers body")
    check_lists(source, "codes")
    rest = {key: value for key, value in source.items() if key not in ("status", "codes")}
    result = response(sources, rest, is_rate_limited=False)
    problem = {"allOf": [sources.ref("schemas", "Problem"), {"properties": {"code": {"enum": source["codes"]}}}]}
    result.setdefault("content", {})["application/problem+json"] = {"schema": problem}
    return result
