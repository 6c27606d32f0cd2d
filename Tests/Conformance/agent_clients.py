"""The program of the part `agents`. Runs in the Python in which the clients are installed: agent_clients.py URL"""

import asyncio
import importlib.metadata
import json
import queue
import sys
import traceback

import mcp
from google import genai
from google.genai import types
from mcp.client.streamable_http import streamable_http_client
from openai.types import realtime
from standardwebhooks import Webhook

from server import expect

from blackbox import Client
from blackbox.http_server import HTTPServer, Response

TENANT = "spice-garden"
ASHA = {"name": "Asha", "phone": "9876543210"}
MENU = {"dishes": [{"id": "dal", "name": "Dal", "type": "veg", "price": 249.5}]}
LIMIT_SECONDS = 30


def receive(answer):
    """Starts a server for the rest of the program. Returns its address and the queue of received requests."""
    received = queue.Queue()

    def respond(request):
        received.put((request.body, request.headers))
        return Response(200, json.dumps(answer))

    return HTTPServer(respond).url, received


class Records:
    def __init__(self, url):
        self.base = f"{url}/v1/tenants/{TENANT}"

    def ask(self, method, path, body=None):
        content = None if body is None else json.dumps(body, default=str).encode()
        return Client(self.base, timeout=LIMIT_SECONDS).request(method, path, content)

    def order_count(self):
        return len(self.ask("GET", f"/customers/{ASHA['phone']}/orders")["orders"])


class Agent:
    """Follows only the tools' descriptions: passes on a returned conversation id if a schema asks for it."""

    def __init__(self, client, tools):
        self.client, self.conversation = client, {}
        self.parameters = {tool.name: tool.input_schema["properties"] for tool in tools}

    async def call(self, tool, **arguments):
        known = {name: value for name, value in self.conversation.items() if name in self.parameters[tool]}
        result = await self.client.call_tool(tool, {**known, **arguments})
        expect(not result.is_error, f"{tool}: {result.structured_content}")
        if "conversationId" in result.structured_content:
            self.conversation = {"conversationId": result.structured_content["conversationId"]}
        return result.structured_content


async def meal(records):
    """mcp: orders a meal in the library's default mode, up to the finalized order"""
    async with mcp.Client(records.base + "/mcp") as client:
        agent = Agent(client, (await client.list_tools()).tools)
        await agent.call("capture_customer_info", **ASHA)
        await agent.call("create_circle", name="Home", type="family")
        await agent.call("start_collaborative_order")
        dish = (await agent.call("get_menu"))["dishes"][0]["name"]
    # The conversation continues over a new connection.
    async with mcp.Client(records.base + "/mcp") as agent.client:
        for _ in range(3):
            await agent.call("add_item", dishName=dish)
        order = (await agent.call("get_order"))["order"]
        expect(order["total"] == 748.5, f"three times a dish of 249.50 is {order['total']}")
        token = (await agent.call("finalize_collaborative_order"))["confirmationToken"]
        order = (await agent.call("finalize_collaborative_order", confirmationToken=token))["order"]
        expect(order["status"] == "finalized", order)
    expect(records.order_count() == 1, "no order was placed")


async def webhook(records):
    """standardwebhooks: verifies the webhook about that order"""
    secret, received = records.webhook
    body, headers = received.get(timeout=LIMIT_SECONDS)
    expect(Webhook(secret).verify(body, headers)["data"], body)


async def gemini_tools(records):
    """google-genai: declares all tools, from the setup message and from an MCP session"""
    declared = records.ask("GET", "/assistant/tools?dialect=gemini")
    setup = types.LiveConnectConfig.model_validate(declared)
    names = [function.name for function in setup.tools[0].function_declarations]
    expect("finalize_collaborative_order" in names, names)

    # A local server takes the platform's place, to see what the library sends.
    platform, received = receive(
        {"candidates": [{"content": {"role": "model", "parts": [{"text": "hello"}]}, "finishReason": "STOP"}]})
    client = genai.Client(api_key="none", http_options=types.HttpOptions(base_url=platform))
    async with streamable_http_client(records.base + "/mcp") as streams:
        async with mcp.ClientSession(streams[0], streams[1]) as session:
            await session.initialize()
            await client.aio.models.generate_content(
                model="gemini", contents="hello", config=types.GenerateContentConfig(tools=[session]))
    sent = json.loads(received.get(timeout=LIMIT_SECONDS)[0])
    sent = [function["name"] for tool in sent["tools"] for function in tool["functionDeclarations"]]
    expect(sent == names, f"of {len(names)} tools {len(sent)} are declared")


async def gemini_calls(records):
    """google-genai: its call objects are accepted in every serialization, and it can parse the answers"""
    session = records.ask("POST", "/assistant/sessions", {"phone": ASHA["phone"]})["id"]
    call = types.FunctionCall(id="1", name="get_menu", args={"search": "dal"})
    tool_call = types.LiveServerToolCall(function_calls=[call])
    for message in (types.LiveServerMessage(tool_call=tool_call), tool_call, call):
        for written in (message.to_json_dict(), message.model_dump(), message.model_dump(by_alias=True)):
            answer = records.ask("POST", f"/assistant/sessions/{session}/tool-calls", written)
            response = types.LiveClientToolResponse.model_validate(answer["toolResponse"]).function_responses[0]
            expect((response.id, response.response["success"]) == ("1", True), answer)


async def openai(records):
    """openai: accepts all tools, its events are accepted as calls, and an interrupted call changes nothing"""
    declared = records.ask("GET", "/assistant/tools?dialect=openai")
    update = realtime.SessionUpdateEvent.model_validate(declared, strict=True)
    expect(all(isinstance(tool, realtime.RealtimeFunctionTool) for tool in update.session.tools), update)

    session = records.ask("POST", "/assistant/sessions", {"phone": ASHA["phone"]})["id"]
    before = records.order_count()
    for status, arguments, count in (("incomplete", "", 0), ("completed", "{}", 1)):
        item = realtime.RealtimeConversationItemFunctionCall(
            type="function_call", call_id=f"call_{status}", name="reorder", arguments=arguments, status=status)
        event = realtime.ResponseOutputItemDoneEvent(
            type="response.output_item.done", event_id="event_1", item=item, output_index=0, response_id="resp_1")
        answer = records.ask("POST", f"/assistant/sessions/{session}/tool-calls", event.to_dict())
        answer = realtime.ConversationItemCreateEvent.model_validate(answer, strict=True)
        expect(answer.item.call_id == item.call_id, answer)
        expect(records.order_count() == before + count, f"{status}: {answer.item.output}")


def main(url):
    records = Records(url)
    records.ask("PUT", "/menu", MENU)
    receiver, received = receive({})
    made = records.ask("POST", "/webhooks", {"url": receiver, "events": ["collaborative_order.finalized"]})
    records.webhook = (made["secret"], received)

    passed = True
    for check in (meal, webhook, gemini_tools, gemini_calls, openai):
        client, _, what = check.__doc__.partition(":")
        name = f"{client} {importlib.metadata.version(client)}:{what}"
        try:
            asyncio.run(asyncio.wait_for(check(records), LIMIT_SECONDS))
            print(f"ok      {name}", flush=True)
        except Exception:  # Any exception of a client is a failure that its users would see.
            print(f"FAILED  {name}\n{traceback.format_exc()}", flush=True)
            passed = False
    return 0 if passed else 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]))
