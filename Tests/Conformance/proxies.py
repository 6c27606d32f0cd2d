"""nginx and HAProxy in front of the server, with the examples in cluster/."""

import asyncio
import json
import pathlib
import ssl
import tempfile

import affinity
from clients import LIMIT_SECONDS, connect, report, rooms
from server import HOST, call, expect, serving

from blackbox.balancers import EXAMPLES, balancer

ROUNDS = 20
STARTS = 20


def run(options, _):
    passed = True
    with tempfile.TemporaryDirectory(prefix="stonepot-conformance-") as folder:
        folder = pathlib.Path(folder)
        for name in EXAMPLES:
            # The options that the examples recommend.
            with serving(options.server, "--trusted-proxies", HOST, "--address-rooms", str(STARTS)) as port, \
                    balancer(name, folder, [port]) as (own_port, certificate):
                trusting = ssl.create_default_context(cafile=certificate)
                for check in (rooms, behind_requests, forwarded, addresses):
                    passed &= report(f"{name}: {check.__doc__}", lambda: asyncio.run(asyncio.wait_for(
                        check(f"wss://{HOST}:{own_port}", trusting), LIMIT_SECONDS * 3)))
            passed &= report(f"{name}: {affinity.check.__doc__}", lambda: affinity.check(name, folder))
    return passed


async def behind_requests(origin, context):
    """WebSockets open on connections that earlier requests have used, and refusals arrive"""
    for number in range(ROUNDS):
        await asyncio.gather(*[fetch(origin, "/healthz", 200) for _ in range(3)])
        async with connect(origin, f"/parties/main/later-{number}?v=2", context) as socket:
            expect(json.loads(await socket.recv())["type"] == "sync", "a room does not begin with its state")
            await socket.send("ping")
            expect(json.loads(await socket.recv()) == "pong", "a ping is not answered")
        await fetch(origin, "/parties/main/a%20b", 404)


async def forwarded(origin, _):
    """operators' paths are hidden, large bodies and those after `Expect: 100-continue` arrive, and room addresses are correct"""
    for path in ("/metrics", "/v1/cluster"):
        await fetch(origin, path, 404)
    async def post(path, body, *options):
        return json.loads(await fetch(origin, f"/v1/tenants/dhaba/{path}", 201, "--data", json.dumps(body), *options))

    await post("customers", {"phone": "9876543210", "name": "Asha"}, "--header", "Expect: 100-continue")
    circle = (await post("circles", {"name": "Home", "type": "family", "owner": "9876543210"}))["id"]
    seat = await post(f"circles/{circle}/collaborative-orders", {"phone": "9876543210"})
    expect(seat["roomUrl"].startswith(origin + "/"), f"the room is at {seat['roomUrl']}, not at {origin}")
    # A file as large as a workbook with pictures reaches the server, which refuses it for its contents.
    with tempfile.NamedTemporaryFile() as file:
        file.write(b"PK\x03\x04" + bytes(1_500_000))
        file.flush()
        await fetch(origin, "/v1/tenants/dhaba/menu/import", 422, "--data-binary", f"@{file.name}",
                    "--header", "Content-Type: application/octet-stream")


async def addresses(origin, _):
    """each client has its own limits, whatever it writes into X-Forwarded-For"""
    async def start(address, claimed, status):
        await fetch(origin, "/v1/guests", status, "--interface", address, "--header", f"X-Forwarded-For: {claimed}",
                    "--data", json.dumps({"guest": "a secret of a browser", "tenantId": "dhaba"}))

    for number in range(STARTS + 1):
        await start("127.0.0.2", f"192.0.2.{number}", 200 if number < STARTS else 409)
    await start("127.0.0.3", "127.0.0.2", 200)


async def fetch(origin, path, status, *options):
    answer = await asyncio.to_thread(call, [
        "curl", "--silent", "--show-error", "--insecure", "--max-time", "10", *options, "--write-out", "\n%{http_code}",
        origin.replace("wss", "https") + path])
    expect(answer.stdout.endswith(f"\n{status}"), f"{path} is not answered with {status}: {answer.stdout}{answer.stderr}")
    return answer.stdout.rpartition("\n")[0]
