// What only the Swift client has. CLIENT_DRIVER names its program, and order-client is beside it.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { dirname } from "node:path";
import { promisify } from "node:util";
import { Deployment, STONEPOT, TEST_ROOMS, until } from "./deployment.js";
import { Driver } from "./driver.js";
import { Proxy } from "./proxy.js";

const DRIVER = Deno.env.get("CLIENT_DRIVER");
const ROOM = "parties/main/friday";
const test = (name, body) => Deno.test(`Swift: ${name}`, { ignore: !DRIVER }, body);
const run = (program, ...args) => promisify(execFile)(program, args, { timeout: 120_000 });
const connect = (url, options, token) => new Driver([DRIVER, ...options], url, token);

test("the example starts or joins an order, and adds a dish", async () => {
  await using site = new Deployment({ program: STONEPOT });
  await site.start(0, ["serve"]);
  const example = async () => (await run(`${dirname(DRIVER)}/order-client`, site.url(0, ROOM))).stdout;
  assert.equal(await example(), "2 Dal Makhani\nTotal: 499\n");
  assert.equal(await example(), "2 Dal Makhani\n2 Dal Makhani\nTotal: 998\n");
  assert.deepEqual((await site.get(0, ROOM)).data.participants.map(({ name }) => name), ["Asha"]);
});

test("a client with the rules resumes, and applies each missed event once", async () => {
  await using site = new Deployment({ program: TEST_ROOMS });
  await site.start(0, ["serve"]);
  await using proxy = await Proxy.start(site.url(0, ""));
  await using client = connect(proxy.url(ROOM), ["--as", "room"]);
  await client.result(client.send("add", { amount: 1 }));
  proxy.isDown = true;
  proxy.cut();
  const ben = site.connect("ben");
  for (const amount of [2, 3]) await ben.send("add", { amount });
  proxy.isDown = false;
  assert.deepEqual(await client.result(client.send("add", { amount: 4 })), { seq: 4 });
  await client.until(() => client.state.events?.at(-1).added.amount === 4);
  assert.deepEqual(client.state.events.map(({ added }) => added.amount), [1, 2, 3, 4]);
});

test("a client gets its view, until the room removes it", async () => {
  await using site = new Deployment({ program: TEST_ROOMS, env: { RULES: "table" } });
  await site.start(0, ["serve"]);
  await using client = connect(site.url(0, ROOM), ["--as", "views"]);
  const ben = site.connect("ben");
  await ben.send("keep", { secrets: ["king"] });
  await client.result(client.send("keep", { secrets: ["ace"] }));
  await client.until(() => client.state?.secret && client.state.seats.length === 2);
  assert.deepEqual(client.state, { seats: ["asha", "ben"], secret: "ace" });
  await ben.send("ban", { participant: "asha" });
  await client.until(() => client.status === "refused" && client.statesEndedBy);
  assert.deepEqual([client.code, client.statesEndedBy], ["banned", "banned"]);
});

test("wss needs a trusted certificate for the URL's host", async () => {
  for (
    const [name, trusted, other] of [["DNS:localhost", "localhost", "127.0.0.1"], [
      "IP:127.0.0.1",
      "127.0.0.1",
      "localhost",
    ]]
  ) {
    await using site = new Deployment({ program: TEST_ROOMS });
    const [certificate, key] = ["pem", "key"].map((suffix) => `${site.folder}/server.${suffix}`);
    const request = `req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=test -addext subjectAltName=${name}`;
    await run("openssl", ...request.split(" "), "-out", certificate, "-keyout", key);
    // The deployment's own check does not speak TLS.
    site.ready = () => {};
    await site.start(0, ["serve", "--tls-certificate", certificate, "--tls-key", key]);
    const url = (host) => site.url(0, ROOM).replace("http://127.0.0.1", `wss://${host}`);
    const roots = ["--roots", await Deno.readTextFile(certificate)];

    await using client = connect(url(trusted), roots);
    assert.deepEqual(await client.result(client.send("add", { amount: 1 })), { seq: 1 });
    for (
      const [host, options, reason] of [[other, roots, /is not for|failedToValidateHostname/], [
        trusted,
        [],
        /CERTIFICATE_VERIFY_FAILED/,
      ]]
    ) {
      await using stranger = connect(url(host), options);
      await stranger.until(() => stranger.status && stranger.status !== "connecting");
      assert.equal(stranger.status, "offline");
      assert.match(stranger.reason, reason);
    }
  }
});

test("a token that is no header value is never sent", async () => {
  await using site = new Deployment();
  await using client = connect(site.url(0, ROOM), [], () => "a\r\nb: c");
  assert.deepEqual(await client.result(client.send("add")), { code: "unauthorized", isOutcomeUnknown: false });
});

test("after a response that is not the server's, the client tries again", async () => {
  const upgrade = (message) => (request) => {
    const { socket, response } = Deno.upgradeWebSocket(request);
    socket.onopen = () => socket.send(message);
    return response;
  };
  const sync = (state) => upgrade(JSON.stringify({ type: "sync", state, seq: 0, history: "h" }));
  for (
    const first of [
      () => new Response("x".repeat(100_000), { status: 404 }),
      upgrade("<html>"),
      upgrade(new Uint8Array(1)),
      sync("x".repeat(8 << 20)),
    ]
  ) {
    const responses = [first];
    await using server = Deno.serve(
      { hostname: "127.0.0.1", port: 0, onListen() {} },
      (request) => (responses.pop() ?? sync(7))(request),
    );
    await using client = connect(`ws://127.0.0.1:${server.addr.port}/${ROOM}`, []);
    await until(() => client.state);
    assert.equal(client.state, 7);
  }
});
