"""Starts the examples in cluster/ as a user would: with their commands, arguments, environment, users and limits.
Hosts, ports and folders are replaced by ports of the loopback address and a folder of this run.

Each example must serve many clients from one place, store a record, and keep a room over a restart. Where the files
provide for it, certificates, a restore and a database with TLS are tested too.
"""

import contextlib
import json
import pathlib
import re
import secrets
import shutil
import socket
import ssl
import subprocess
import tempfile
import time

import yaml

from machine import PATIENCE_SECONDS, Database, Machine, Unit, as_user, stop, wait_until
from pods import Pods
from server import HOST, ROOT, Wrong, call, expect, output_of

from blackbox import Client, ProcessError
from blackbox.credentials import make_certificate, sign_token
from blackbox.websocket import WebSocket

ROOM = "/parties/collaborative_order/lunch"


def run(options, scratch):
    """Runs the examples and returns whether all passed."""
    with tempfile.TemporaryDirectory(prefix="stonepot-examples-") as folder:
        folder = pathlib.Path(folder)
        # The services run as other users, who must be able to read this folder.
        folder.chmod(0o755)
        # These users cannot read a developer's folders.
        program = shutil.copy(options.server, folder / "stonepot")
        with Database(folder) as database:
            passed = True
            for example in (one_server, units_of_a_cluster, compose, kubernetes, helm):
                if options.examples and example.__name__ not in options.examples:
                    continue
                started = time.monotonic()
                place = folder / example.__name__
                place.mkdir()
                database.clear()
                if example is helm:
                    shutil.copy(f"{options.server}-load", folder)
                try:
                    with Machine(place, program, options.clients) as machine:
                        example(machine, database)
                    verdict = "ok"
                except (Wrong, OSError, ProcessError, subprocess.SubprocessError) as error:
                    passed, verdict = False, f"FAILED: {error}"
                    for log in sorted(place.glob("*.log")):
                        verdict += f"\n--- {log.name}\n{log.read_text()[-2000:]}"
                print(f"examples: {example.__name__} ({time.monotonic() - started:.1f} s): {verdict}", flush=True)
    return passed


# --- The examples ---


def one_server(machine, database):
    """cluster/systemd/stonepot.service with cluster/serve.json, restored by root."""
    unit = Unit(machine, "stonepot", {})
    unit.install()
    process = unit.start()
    keys = unit.environment()
    gateway = Place(machine.port("stonepot", 1999), keys)
    gateway.try_out(machine.clients)
    stop(process)

    store = machine.folder / "var/lib/stonepot/stonepot.sqlite"
    rooms = call([machine.program, "rooms", "export", "--store", f"sqlite:{store}"]).stdout
    expect(rooms, "no room was exported")
    (machine.folder / "rooms.jsonl").write_text(rooms)
    for file in store.parent.iterdir():
        file.unlink()
    restored = call([machine.program, "rooms", "import", machine.folder / "rooms.jsonl", "--store", f"sqlite:{store}"])
    expect(restored.returncode == 0, restored.stderr)
    unit.start()
    gateway.wait_until_ready()
    gateway.expect_room()


def units_of_a_cluster(machine, database):
    """cluster/systemd/stonepot-node.service and stonepot-gateway.service, with certificates of both kinds."""
    make_certificate(machine.folder, "fullchain.pem", "privkey.pem")
    keys = {name: secrets.token_hex(32) for name in ("TOKEN_SECRET", "PEER_SECRET", "ADMIN_TOKEN", "PAYMENT_SECRET")}
    machine.hosts["10.0.0.9"] = f"localhost:{database.port}"
    units = [Unit(machine, name, keys, database.password) for name in ("stonepot-node", "stonepot-gateway")]
    for unit in units:
        unit.install()
        shutil.copy(database.authority, machine.folder / "etc/stonepot/database.pem")
    processes = [unit.start() for unit in units]
    gateway = Place(
        machine.port("stonepot-gateway", 443), units[1].environment(),
        ssl.create_default_context(cafile=machine.folder / "fullchain.pem"))
    gateway.try_out(machine.clients)
    for process in reversed(processes):
        stop(process)
    for unit in units:
        unit.start()
    gateway.wait_until_ready()
    gateway.expect_room()


def compose(machine, database):
    """cluster/compose.yaml without its database, as the user of cluster/Dockerfile."""
    user = re.search(r"^USER (\d+)", (ROOT / "cluster/Dockerfile").read_text(), re.MULTILINE)[1]
    text = (ROOT / "cluster/compose.yaml").read_text()
    keys = {name: secrets.token_hex(32) for name in re.findall(r"\$\{(STONEPOT_\w+):\?\}", text)}
    keys["POSTGRES_PASSWORD"] = database.password
    machine.hosts["database"] = f"{HOST}:{database.port}"
    text = re.sub(r"\$\{\w+:-(\w+)\}", r"\1", text)
    services = yaml.safe_load(re.sub(r"\$\{(\w+):\?\}", lambda match: keys[match[1]], text))["services"]
    processes = {}

    def start():
        for name, service in services.items():
            if name != "database":
                settings = {key: value for key, value in service["environment"].items() if value is not None}
                processes[name] = machine.start(
                    name, service["command"], settings, files=service["ulimits"]["nofile"],
                    **as_user(int(user)))
        for name, service in services.items():
            if name != "database":
                check = [machine.map(word, name) for word in service["healthcheck"]["test"][1:]]
                wait_until(lambda: call(check).returncode == 0, f"{name} to be healthy")

    start()
    gateway = Place(machine.port("gateway-1", 1999), keys)
    gateway.try_out(machine.clients)
    for name in reversed(processes):
        stop(processes[name])
    start()
    gateway.expect_room()


def kubernetes(machine, database):
    """cluster/kubernetes/."""
    texts = [(ROOT / "cluster/kubernetes" / name).read_text() for name in ("nodes.yaml", "gateways.yaml")]
    # Creates the secret as the command at the top of the file does.
    secret = dict(re.findall(r"--from-literal=([\w-]+)=['\"]([^'\"]+)['\"]", texts[0]))
    secret = {key: secrets.token_hex(32) if "openssl" in value else value.replace("…", database.password)
              for key, value in secret.items()}
    machine.hosts["database"] = f"localhost:{database.port}"
    pods = Pods(machine, "".join(texts), secret | {"database.pem": database.authority.read_text()})
    pods.start()
    keys = {"STONEPOT_TOKEN_SECRET": secret["token-secret"], "STONEPOT_ADMIN_TOKEN": secret["admin-token"]}
    gateway = Place(machine.port("stonepot-gateway-0", 1999), keys)
    gateway.try_out(machine.clients)
    pods.stop()
    pods.start()
    gateway.expect_room()


def helm(machine, database):
    """cluster/helm with the Secret of docs/operate/kubernetes.md: its hooks, and secrets that are rotated while it runs."""
    def generate_secrets():
        password = secrets.token_hex(16)
        database.set_password(password)
        service = f"[stonepot]\nhost=localhost\nport={database.port}\ndbname=stonepot\nuser=stonepot\npassword={password}\n"
        service += f"sslmode=verify-full\nsslrootcert={machine.folder}/etc/stonepot/database.pem\n"
        keys = output_of([machine.program, "admin", "token-keys", "new", "--alg", "EdDSA", "--kid", secrets.token_hex(4)])
        return {"pg_service.conf": service, "token-keys": keys, "admin-token": secrets.token_hex(32),
                "peer-secret": secrets.token_hex(32), "metrics-token": secrets.token_hex(32)}

    secret = generate_secrets() | {"store": "postgres://?service=stonepot", "payment-keys": secrets.token_hex(32),
                                   "database.pem": database.authority.read_text()}
    load = {"drivers": 2, "parameters": {"ordersPerSecond": 1, "measuredSeconds": 5, "restaurants": 1, "tableShare": 0}}
    template = ["helm", "template", "lunch", ROOT / "cluster/helm", f"--set-json=load={json.dumps(load)}",
                "--set=metricsTokenKey=metrics-token"]
    pods = Pods(machine, output_of(template), secret)
    pods.start()
    merged = output_of([machine.program, "load", "merge", *pods.run_job("lunch-load")])
    expect(merged.startswith("Passed: ") and " 10 orders reached" in merged, merged)
    pods.run_hook("lunch-test")
    expect("no migration is due" in pods.run_hook("lunch-migration"), "the migration has not found the store")
    port = machine.port("lunch-gateway-0", 1999)
    for path in ("/metrics", "/v1/cluster"):
        response = output_of(["curl", "--header", "X-Forwarded-For: 192.0.2.1", f"http://{HOST}:{port}{path}"])
        expect("unauthorized" in response, f"{path} is public")
        response = output_of(["curl", "--header", "X-Forwarded-For: 192.0.2.1", f"http://{HOST}:{port}{path}",
                              "--oauth2-bearer", secret["metrics-token"]])
        expect(("# TYPE" if path == "/metrics" else "unauthorized") in response, f"the metrics token at {path}: {response}")
    for command in ("hold", "finalize"):
        Pods(machine, output_of([*template, f"--set=featureLevel={command}"]), secret).run_hook(f"lunch-{command}")

    pods.update_secret(generate_secrets())
    for process in pods.processes:
        wait_until(lambda: "the admin token was replaced" in process.log.read_text(), f"{process.name} to reload")
    database.query("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = user AND pid <> pg_backend_pid()")
    # A gateway that only knows the new secrets joins processes that began with the old ones.
    stop(pods.processes.pop())
    pods.processes.append(pods.start_pod("lunch-gateway-1", pods.specs["lunch-gateway-1"]))
    pods.wait_for_probes()
    pods.run_hook("lunch-test")
    expect(Place(port, {"STONEPOT_ADMIN_TOKEN": secret["admin-token"]}).ask("GET", "/v1/tenants")[0] == 401, "the old token works")
    pods.stop()


# --- What is asked of them ---


class Place:
    """An address of the server, with the keys of operators and tenants."""

    def __init__(self, port, keys, tls=None):
        self.port, self.keys, self.tls = port, keys, tls
        self.client = Client(f"//{'localhost' if tls else HOST}:{port}", keys.get("STONEPOT_ADMIN_TOKEN", ""), 10, tls)

    def try_out(self, clients):
        self.wait_until_ready()
        self.expect_record()
        self.begin_order()
        with contextlib.ExitStack() as stack:
            for number in range(clients):
                stack.enter_context(self.visit(f"guest-{number}", f"table-{number // 5}", household=number // 5))
            expect(self.client.is_ready("/healthz"), f"nothing answers beside {clients} clients")
        self.expect_room()

    def wait_until_ready(self):
        wait_until(self.client.is_ready, "clients to be taken")

    def ask(self, method, path, body=None):
        response = self.client.send(method, path, body)
        return response.status, response.text

    def expect_record(self):
        tenant = "/v1/tenants/spice-garden"
        for method, path, body in (("PUT", tenant, {"name": "Spice Garden"}),
                                   ("POST", f"{tenant}/customers", {"phone": "9000000001", "name": "Asha"})):
            status, text = self.ask(method, path, body)
            expect(status in (200, 201), f"{method} {path}: {status} {text}")
        status, text = self.ask("GET", f"{tenant}/customers/9000000001")
        expect(status == 200 and "Asha" in text, f"the customer is not there: {status} {text}")
        # The form of a key is checked after the server's own secret, and before any provider is asked.
        status, text = self.ask("PATCH", f"{tenant}/payment-settings", {"stripe": {"secretKey": "x", "webhookSecret": "y"}})
        expect(status == 422 and "must begin with" in text, f"keys of providers cannot be stored: {status} {text}")

    def token(self, guest, room):
        return sign_token(self.keys["STONEPOT_TOKEN_SECRET"], room, guest)

    def visit(self, guest, room, household=0):
        """Opens a WebSocket to a room. There is no proxy, so each household needs its own address."""
        address = f"127.0.{1 + household // 250}.{1 + household % 250}"
        connection = socket.create_connection((HOST, self.port), timeout=PATIENCE_SECONDS, source_address=(address, 0))
        if self.tls:
            connection = self.tls.wrap_socket(connection, server_hostname="localhost")
        path = f"{ROOM.rsplit('/', 1)[0]}/{room}?v=2&token={self.token(guest, room)}"
        return contextlib.closing(WebSocket(connection, path))

    def begin_order(self):
        with self.visit("asha", "lunch") as room:
            room.request({"type": "join", "participantId": "asha", "participantName": "Asha",
                          "data": {"tenantId": "spice-garden", "circleId": "family"}}, "participant_joined")

    def expect_room(self):
        status, text = self.ask("GET", f"{ROOM}?token={self.token('asha', 'lunch')}")
        expect(status == 200 and "asha" in text, f"the order is not there: {status} {text}")
