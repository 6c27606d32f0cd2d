"""Which gateway the examples of load balancers choose. The gateways are stand-ins that respond with their number."""

import contextlib
import functools
import http.client
import ssl
import threading
from pathlib import Path

from server import expect

from blackbox.balancers import HOST, balancer
from blackbox.http_server import HTTPServer, Request, Response

GATEWAYS = 3
PATHS = (
    "/at/{}",
    "/at/{}/desk",
    "/v1/tenants/{}/events",
    "/v1/restaurants/{}/times",
    "/v1/guests?affinity={}",
    "/parties/main/room?v=2&affinity={}",
)


def check(name: str, folder: Path) -> None:
    """a restaurant stays at one gateway, unless it is busy or that gateway fails"""
    held, ended = threading.Event(), threading.Event()

    def respond(number: int, request: Request) -> Response:
        if "hold" in request.query:
            held.set()
            ended.wait()
        return Response(int(request.query.get("status", 200)), str(number))

    with contextlib.ExitStack() as stack:
        gateways = [stack.enter_context(HTTPServer(functools.partial(respond, number))) for number in range(GATEWAYS)]
        port, certificate = stack.enter_context(balancer(name, folder, [one.server_port for one in gateways]))
        stack.callback(ended.set)
        tls = ssl.create_default_context(cafile=certificate)

        def connect() -> http.client.HTTPSConnection:
            connection = http.client.HTTPSConnection(HOST, port, timeout=60, context=tls)
            return stack.enter_context(contextlib.closing(connection))

        client = connect()

        def gateway(path: str, is_browser: bool = True, **headers: str) -> int:
            client.request("GET", path, headers=headers | ({"sec-fetch-site": "same-origin"} if is_browser else {}))
            return int(client.getresponse().read())

        homes = [{gateway(path.format(f"inn-{number}")) for path in PATHS} for number in range(30)]
        expect(all(len(home) == 1 for home in homes), f"a restaurant has several gateways: {homes}")
        expect(len(set.union(*homes)) > 1, "all restaurants have one gateway")
        expect(
            len({gateway("/parties/main/room") for _ in range(60)}) == GATEWAYS, "those without a key are not spread"
        )

        if name == "nginx":
            failing = connect()
            failing.request("GET", "/at/inn-0?status=503")
            cookie = failing.getresponse().headers["set-cookie"].partition(";")[0]
            expect(len({gateway("/at/inn-0", cookie=cookie) for _ in range(9)}) > 1, "a browser stays after a 503")
            events = "/v1/tenants/inn-0/events"
            expect(len({gateway(events, is_browser=False) for _ in range(9)}) > 1, "an API client cannot leave")
            chosen = {gateway(f"{events}?affinity=inn-0", is_browser=False) for _ in range(9)}
            expect(chosen == homes[0], "an API client cannot stay")

        # HAProxy goes by open requests, and nginx by their rate.
        connect().request("GET", "/at/inn-1?hold")
        # Beside another open request, this one would spill over itself, and leave the restaurant's gateway idle.
        expect(held.wait(60), "a request does not reach a gateway")
        expect(any(gateway("/at/inn-1") not in homes[1] for _ in range(2000)), "a busy restaurant does not spill over")
        ended.set()

        gateways[min(homes[2])].stop()
        expect(gateway("/at/inn-2") not in homes[2], "a restaurant stays at a stopped gateway")
