"""nginx and HAProxy in front of the server, with the examples in cluster/."""

import asyncio
import contextlib
import json
import pathlib
import re
import shutil
import ssl
import tempfile

from clients import LIMIT_SECONDS, connect, report, rooms
from server import HOST, ROOT, NotReady, call, expect, free_port, listening, serving

from blackbox.credentials import make_certificate

ROUNDS = 20
STARTS = 20


def run(options, _):
    passed = True
    with tempfile.TemporaryDirectory(prefix="stonepot-conformance-") as folder:
        folder = pathlib.Path(folder)
        certificate, key = make_certificate(folder)
        both = folder / "both.pem"
        both.write_text(pathlib.Path(certificate).read_text() + pathlib.Path(key).read_text())
        trusting = ssl.create_default_context(cafile=certificate)
        for proxying, name in ((nginx, "nginx"), (haproxy, "HAProxy")):
            # The options that the examples recommend.
            with serving(options.server, "--trusted-proxies", HOST, "--address-rooms", str(STARTS)) as port, \
                    proxying(folder, port, certificate, key, both) as own_port:
                for check in (rooms, behind_requests, forwarded, addresses):
                    passed &= report(f"{name}: {check.__doc__}", lambda: asyncio.run(asyncio.wait_for(
                        check(f"wss://{HOST}:{own_port}", trusting), LIMIT_SECONDS * 3)))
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


@contextlib.contextmanager
def nginx(folder, port, certificate, key, _):
    own_port = free_port()
    example(folder, "nginx.conf", {
        "listen 443 ssl": f"listen {HOST}:{own_port} ssl", "127.0.0.1:1999": f"{HOST}:{port}",
        "/etc/stonepot/tls/fullchain.pem": certificate, "/etc/stonepot/tls/privkey.pem": key})
    # The settings around it in Debian's nginx.conf, with folders of this run.
    paths = "".join(f"{kind}_temp_path {folder}/{kind}; " for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
    # Started by root, its workers run as another user, and keep large bodies there.
    folder.chmod(0o711)
    (folder / "all.conf").write_text(
        f"daemon off; pid {folder}/nginx.pid; error_log stderr warn; events {{}} "
        f"http {{ access_log off; {paths} include {folder}/nginx.conf; }}")
    with proxy(folder, own_port, "nginx", "-p", folder, "-c", folder / "all.conf"):
        yield own_port


@contextlib.contextmanager
def haproxy(folder, port, _, __, both):
    own_port = free_port()
    example(folder, "haproxy.cfg", {
        "bind :443": f"bind {HOST}:{own_port}", "127.0.0.1:1999": f"{HOST}:{port}",
        "/etc/stonepot/tls/haproxy.pem": str(both)})
    with proxy(folder, own_port, "haproxy", "-db", "-f", folder / "haproxy.cfg"):
        yield own_port


def example(folder, name, changes):
    """Copies an example and replaces its addresses and files by those of this run."""
    text = (ROOT / "cluster" / name).read_text()
    head, rest = re.match(r"((?:#[^\n]*\n)*)(.*)", text, re.DOTALL).groups()
    for old, new in changes.items():
        if old not in rest:
            raise NotReady(f"cluster/{name} does not have {old!r}")
        rest = rest.replace(old, new)
    (folder / name).write_text(head + rest)


def proxy(folder, port, program, *arguments):
    # Debian installs both in folders that are only in root's PATH.
    path = shutil.which(program, path="/usr/sbin:/usr/local/sbin:/usr/bin:/usr/local/bin")
    if path is None:
        raise NotReady(f"{program} is missing: Debian has it as {program}")
    return listening([path, *arguments], port, folder / f"{program}.log")
