"""A script in place of a chat model. It knows no dish, name or number: they come from speech, and from the tools."""

import json
import re
from typing import Any

import jsonschema

Json = dict[str, Any]
NUMBERS = {"a": 1, "one": 1, "1": 1, "two": 2, "2": 2, "three": 3, "3": 3}


def answer(messages: list[Json], tools: list[Json]) -> Json:
    """The next message of a chat. A call must fit the declarations that have reached the model."""
    results = [json.loads(message["content"]) for message in messages if message["role"] == "tool"]
    if messages[-1]["role"] == "tool":
        return {"role": "assistant", "content": tell(results[-1])}
    content = messages[-1]["content"]
    heard = content if isinstance(content, str) else " ".join(part["text"] for part in content)
    if not (call := choose(heard, results)):
        return {"role": "assistant", "content": "What would you like?"}
    name, arguments = call
    jsonschema.validate(arguments, {tool["name"]: tool for tool in tools}[name].get("parameters", {}))
    function = {"name": name, "arguments": json.dumps(arguments)}
    return {"role": "assistant", "tool_calls": [{"id": "call", "type": "function", "function": function}]}


def choose(heard: str, results: list[Json]) -> tuple[str, Json] | None:
    if found := re.search(rf"would like ({'|'.join(NUMBERS)}) ([\w ]+)", heard, re.IGNORECASE):
        return "add_item", {"dishName": found[2], "quantity": NUMBERS[found[1].lower()]}
    if found := re.search(r"name is (\w+).* number is,? (.+?)\.?$", heard, re.IGNORECASE):
        return "capture_customer_info", {"name": found[1], "phone": found[2]}
    if re.search(r"that is all", heard, re.IGNORECASE):
        return "finalize_collaborative_order", {}
    if re.match(r"\W*yes", heard, re.IGNORECASE) and results and "confirmationToken" in results[-1]:
        return "finalize_collaborative_order", {"confirmationToken": results[-1]["confirmationToken"]}
    return None


def tell(result: Json) -> str:
    if "phoneReadBack" in result:
        return f"Let me confirm: {result['phoneReadBack']}."
    return result.get("summary") or result["message"]
