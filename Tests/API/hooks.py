"""Changes valid requests of schemathesis so that they refer to existing customers, circles and orders.

Values that are invalid on purpose stay unchanged.
"""

import functools
import hashlib
import json
import operator
import os
import re
import time
import unicodedata

import schemathesis

SCENE = json.loads(os.environ["STONEPOT_SCENE"])
PHONE = re.compile(r"[0-9]{10}")
ID = re.compile(r"[A-Za-z0-9_.:~-]{1,200}")
TENANT = re.compile(r"[A-Za-z0-9_.~-]{1,64}")
KEY = re.compile(r"[!-~]([ -~]{0,198}[!-~])?")
# Ids that the server has assigned.
MADE = re.compile(r"[0-9a-z]{25}(-[0-9]+)?|[0-9a-f]{32}(-[0-9]+)?")
MONEY = {"price", "amount", "maxTotal", "tax", "delivery", "tip", "discount"}
ERASURES = []
DOCUMENT: dict = {}
YEAR_2100_MILLIS = 4102444800000


@schemathesis.hook
def before_load_schema(context, raw_schema):
    """In open mode no request needs a key."""
    DOCUMENT.update(raw_schema)
    if SCENE["isOpen"]:
        del raw_schema["components"]["securitySchemes"]
        for item in raw_schema["paths"].values():
            for operation in item.values():
                if isinstance(operation, dict):
                    operation.pop("security", None)


def alternatives(part: dict) -> list[dict]:
    """A part of the document, with all that it refers to or consists of."""
    inner = [other for word in ("allOf", "anyOf", "oneOf") for other in part.get(word, [])]
    if "$ref" in part:
        inner.append(functools.reduce(operator.getitem, part["$ref"].split("/")[1:], DOCUMENT))
    return [part, *(found for other in inner for found in alternatives(other))]


def body_schemas(path: str, method: str) -> list[dict]:
    body = DOCUMENT["paths"][path].get(method.lower(), {}).get("requestBody", {})
    return [content.get("schema", {}) for part in alternatives(body) for content in part.get("content", {}).values()]


def without_invented(body: object, schemas: list[dict]) -> object:
    """The schemas allow other fields, because answers get new ones. Most requests refuse them."""
    schemas = [found for schema in schemas for found in alternatives(schema)]
    if isinstance(body, list):
        return [without_invented(element, [one["items"] for one in schemas if "items" in one]) for element in body]
    if not isinstance(body, dict):
        return body
    fields = {name: [one["properties"][name] for one in schemas if name in one.get("properties", {})] for name in body}
    return {name: without_invented(value, fields[name]) for name, value in body.items() if fields[name]}


@schemathesis.hook
def before_call(context, case, kwargs):
    for name, value in list((case.path_parameters or {}).items()):
        case.path_parameters[name] = known(name, value, case.path)
    if isinstance(case.query, dict) and "by" in case.query:
        case.query["by"] = phone(case.query["by"])
    if not re.search("/(operations|split|assistant|mcp)", case.path):
        case.body = without_invented(case.body, body_schemas(case.path, case.method))
    case.body = improved(case.body)
    if SCENE["isOpen"] and case.path.startswith("/v1/rooms/{room}/") and "/invitations" not in case.path:
        # Without tokens, guests have to say who they are.
        if not case.path.endswith("/reminders") and isinstance((case.query or {}).get("participantId", ""), str):
            case.query = (case.query or {}) | {"participantId": SCENE["payer"]}
    if case.method == "DELETE" and case.path.endswith("/customers/{phone}"):
        ERASURES.append(case.path_parameters)
    if case.path.endswith("/customers") and isinstance(case.body, dict) and case.body.get("name") is None:
        # If the customer was erased meanwhile, this creates a new one, who needs a name.
        case.body["name"] = "Guest"
    key = (case.headers or {}).get("Idempotency-Key")
    # After any change of headers, schemathesis would send the Authorization that it meant to leave out.
    is_about_authorization = case.meta and case.meta.phase.data.parameter == "Authorization"
    if isinstance(key, str) and KEY.fullmatch(key) and not is_about_authorization:
        # Equal requests get the same key and others another. After an erasure all requests get new keys.
        text = json.dumps([len(ERASURES), case.method, case.path, case.path_parameters, case.body], default=repr)
        case.headers["Idempotency-Key"] = hashlib.sha256(text.encode()).hexdigest()


def known(name, value, path):
    if not isinstance(value, str):
        return value
    if name == "phone":
        return phone(value)
    if name == "tenant":
        return SCENE["tenant"] if TENANT.fullmatch(value) else value
    if name == "order" and "/collaborative-orders/{order}" in path:
        name = "collaborativeOrder"
    if re.search("/(bill|bills/{order}|payments)(/|$)", path) and name in ("order", "room"):
        # A bill that was cancelled is of no use for other requests.
        name = {"order": "bill", "room": "billRoom"}[name]
        if path.endswith("/cancel"):
            name = {"bill": "endedBill", "billRoom": "endedBillRoom"}[name]
    return SCENE[name] if name in SCENE and ID.fullmatch(value) and not MADE.fullmatch(value) else value


def phone(value):
    """Usually replaces the number by that of an existing customer."""
    # The schema cannot say which lengths a country's numbers have.
    if isinstance(value, str) and re.fullmatch(r"(\+|%2B)[1-9][0-9]{6,14}", value):
        return SCENE["phones"][0]
    if isinstance(value, str) and value.isascii() and PHONE.fullmatch(value) and value[-1] != "9":
        return SCENE["phones"][int(value[-1]) % len(SCENE["phones"])]
    return value


def improved(body):
    """Changes a valid body so that it also keeps the rules that a schema cannot express."""
    if isinstance(body, list):
        return [improved(element) for element in body]
    if not isinstance(body, dict):
        return body
    body = {name: improved(value) for name, value in body.items()}
    for name, value in body.items():
        if name in ("phone", "by", "owner"):
            body[name] = phone(value)
        elif name in MONEY and is_number(value):
            body[name] = round(value, 2)
        elif name == "expiresAt" and is_number(value) and 0 <= value < time.time() * 1000:
            body[name] = YEAR_2100_MILLIS
        elif name in ("participantId", "covers") and isinstance(value, str) and value:
            body[name] = SCENE["payer"]
        elif name in ("url", "endpoint") and isinstance(value, str) and re.match("(?i)https?://", value):
            # A name that never resolves, so that nothing is sent.
            body[name] = "https://receiver.invalid/"
        elif name == "currency" and isinstance(value, str):
            body[name] = "INR"
        elif name == "dishes" and isinstance(value, list):
            body[name] = distinct(value)
    return body


def is_number(value):
    return isinstance(value, (int, float)) and not isinstance(value, bool)


def is_price(value):
    return is_number(value) and 0 <= value <= 10_000_000


def distinct(dishes):
    ids, names, found = set(), set(), []
    for dish in dishes:
        if isinstance(dish, dict) and isinstance(dish.get("id"), str) and isinstance(dish.get("name"), str):
            if dish["id"] in ids or folded(dish["name"]) in names:
                continue
            ids.add(dish["id"])
            names.add(folded(dish["name"]))
        prices = {}
        options = dish.get("options") if isinstance(dish, dict) else None
        for option in options if isinstance(options, list) else []:
            if isinstance(option, dict) and isinstance(option.get("name"), str) and is_price(option.get("price")):
                # An option has the same price in all places.
                option["price"] = prices.setdefault(folded(option["name"]), option["price"])
        found.append(dish)
    return found


def folded(name):
    """Folds at least as much as the server does, so that names that differ here also differ there."""
    name = unicodedata.normalize("NFKC", name).casefold()
    return "".join(character for character in name if unicodedata.category(character)[0] in "LMN" or ord(character) > 0xFFFF)
