"""Writes the client's types: those of the API, and the declarations of the package's modules."""

import json
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from openapi import NOTICE, alternatives, operations
from sources import JSON

HEADER = f"// deno-fmt-ignore-file\n// deno-lint-ignore-file\n// {NOTICE}\n"
# Routes are grouped by the base URL that `requests` gets.
BASES = {
    "TenantRoutes": "/v1/tenants/{tenant}/",
    "RoomRoutes": "/v1/rooms/{room}/",
    "RestaurantRoutes": "/v1/restaurants/{tenant}/",
    "ServerRoutes": "/",
}


def comment(text: str | None) -> str:
    return "/** " + text.replace("*/", "*\\/") + " */\n" if text else ""


def block(members: list[str]) -> str:
    return "\n".join(["{", *members]).replace("\n", "\n  ") + "\n}"


def union(types: list[str]) -> str:
    members = [member for text in types for member in ([text] if re.search('[({<"]', text) else text.split(" | "))]
    return " | ".join(dict.fromkeys(members)) or "undefined"


def operand(text: str) -> str:
    return f"({text})" if re.search(" [|&] ", text) else text


def optional_type(schema: JSON) -> str:
    """Requests may send `null` for an absent field, but responses do not."""
    return type_of(schema).removesuffix(" | null")


def member(name: str, schema: JSON, is_required: bool) -> str:
    text = f": {type_of(schema)}" if is_required else f"?: {optional_type(schema)}"
    return f'{comment(schema.get("description"))}"{name}"{text};'


def type_of(schema: JSON) -> str:
    if "enum" in schema or "const" in schema:
        return union([json.dumps(value) for value in schema.get("enum") or [schema["const"]]])
    parts = [type_of(part) for part in schema.get("allOf", [])]
    if "$ref" in schema:
        parts.append(schema["$ref"].split("/")[-1])
    if choices := alternatives(schema):
        parts.append(union([type_of(part) for part in choices]))
    if names := schema.get("type", "object" if "required" in schema else None):
        parts.append(union([basic_type(name, schema) for name in ([names] if isinstance(names, str) else names)]))
    return parts[0] if len(parts) == 1 else " & ".join(map(operand, parts)) or "unknown"


def basic_type(name: str, schema: JSON) -> str:
    if name == "array":
        return operand(type_of(schema.get("items", {}))) + "[]"
    if name != "object":
        return "number" if name == "integer" else name
    properties, required = schema.get("properties", {}), schema.get("required", [])
    members = [member(key, value, key in required) for key, value in properties.items()]
    # These get their types from another part of an `allOf`.
    members += [f"{json.dumps(key)}: {{}};" for key in required if key not in properties]
    values = schema.get("additionalProperties")
    return block(members) if members else f"Record<string, {type_of(values if isinstance(values, dict) else {})}>"


def body_types(message: JSON, fallback: str) -> list[str]:
    content = message.get("content", {})
    return [type_of(content[name]["schema"]) if name.endswith("json") else fallback for name in content]


def route_type(route: str, operation: JSON) -> str:
    request = []
    for place in ("path", "query"):
        found = [one for one in operation["parameters"] if one["in"] == place]
        if found := [one for one in found if place == "query" or f"{{{one['name']}}}" in route]:
            required = [one["name"] for one in found if one.get("required")]
            schema = {"properties": {one["name"]: one["schema"] for one in found}, "required": required}
            request.append(f"{place}{'' if required else '?'}: {basic_type('object', schema)};")
    if body := operation.get("requestBody"):
        request.append(f"body{'' if body['required'] else '?'}: {union(body_types(body, 'Blob'))};")
    successes = [union(body_types(one, "string")) for status, one in operation["responses"].items() if status < "300"]
    members = [f"request: {block(request) if request else '{}'};", f"response: {union(successes)};"]
    return f'{comment(operation["summary"])}"{route}": {block(members)};'


def api_types(api: JSON) -> str:
    parts = [
        f"{comment(schema.get('description'))}export type {name} = {optional_type(schema)};\n"
        for name, schema in api["components"]["schemas"].items()
    ]
    remaining = operations(api)
    for name, base in BASES.items():
        routes = [route for route in remaining if f" {base}" in route]
        members = [route_type(route.replace(base, "/", 1), remaining.pop(route)) for route in routes]
        parts.append(f"/** The routes below `{base}`. */\nexport type {name} = {block(members)};\n")
    return "\n".join([HEADER, *parts])


def declarations(client: Path) -> dict[str, str]:
    """What TypeScript makes of the JSDoc of the package's exports, by file name."""
    exports = json.loads((client / "package.json").read_text())["exports"].values()
    modules = [export["default"] for export in exports if export["types"].startswith("./types/")]
    deno = Path(sys.executable).with_name("deno")
    # Without Deno's own types, which the package's users may not have.
    config = {"compilerOptions": {"checkJs": True, "lib": ["dom", "dom.iterable", "esnext"]}}
    with tempfile.TemporaryDirectory() as folder:
        shutil.copytree(client, folder, dirs_exist_ok=True)
        Path(folder, "deno.json").write_text(json.dumps(config))
        # Deno only takes JavaScript that a TypeScript file imports.
        Path(folder, "index.ts").write_text("".join(f'import "{module}";' for module in modules))
        options = ["--quiet", "--declaration", "--outdir=out"]
        subprocess.check_call([deno, "transpile", *options, "index.ts"], cwd=folder)
        names = [f"{Path(module).stem}.d.ts" for module in modules]
        texts = {name: Path(folder, "out", name).read_text() for name in names}
    return {name: HEADER + relocate(text) for name, text in texts.items()}


def relocate(declaration: str) -> str:
    """Removes the first line, which names a temporary file, and makes the imports work in types/."""
    text = re.sub(r'"\./(\w+\.d\.ts)"', r'"../\1"', declaration.partition("\n")[2])
    return re.sub(r'"\./(\w+)\.js"', r'"./\1.d.ts"', text)
