// Commands by POST and the webhook, with the example of docs/integrate/vote. VOTE names the program.

import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { createHmac } from "node:crypto";
import { DatabaseSync } from "node:sqlite";
import { Deployment, until, VOTE } from "./deployment.js";

// Below the range that the system assigns.
const RECEIVER_PORT = 14301;
const KEYS = ["k", "l"].map((letter) => letter.repeat(32));
const SECRETS = KEYS.map((key) => `whsec_${btoa(key)}`);
const DAY = 86_400_000;
const open = { type: "open", data: { places: ["dosa", "pizza"], seconds: 3600 }, participantId: "a", opId: "open" };
const vote = (participantId, more) => ({ type: "vote", data: { place: "dosa" }, participantId, opId: "v", ...more });

class Server extends Deployment {
  async serve(...options) {
    this.log = "";
    await this.start(0, ["serve", ...options]);
    return this;
  }

  /** Returns the log of this run. */
  async stop(signal) {
    await this.kill(0, signal);
    return this.log;
  }

  async post(message, { path = "parties/vote/friday", headers } = {}) {
    const body = typeof message === "string" ? message : JSON.stringify(message);
    const response = await fetch(this.url(0, path), { method: "POST", body, headers });
    return { ...await response.json(), status: response.status, headers: response.headers };
  }

  async refusal(...request) {
    const { status, code, headers } = await this.post(...request);
    assert.equal(headers.get("content-type"), "application/problem+json");
    return `${status} ${code}${headers.has("retry-after") ? " later" : ""}`;
  }

  /** Writes events into the outbox as rooms do, as `[room, seq, at]`. The program is stopped afterwards. */
  async fillOutbox(rows) {
    await this.serve();
    await this.stop("SIGTERM");
    const store = new DatabaseSync(`${this.folder}/rooms.sqlite`);
    const insert = store.prepare("INSERT INTO outbox (room, sequence, at, text) VALUES (?, ?, ?, ?)");
    store.exec("BEGIN");
    for (const [room, seq, at = Date.now()] of rows) {
      // The rules cannot decode this event, and need not.
      insert.run(room, seq, at, JSON.stringify([{ at, event: { data: { unknown: { seq } } } }]));
    }
    store.exec("COMMIT");
    store.close();
  }

  async attempts(outcome) {
    return Number((await this.text(0, "metrics")).match(`webhook_attempts_total{outcome="${outcome}"} (\\d+)`)?.[1]);
  }

  async [Symbol.asyncDispose]() {
    await super[Symbol.asyncDispose]();
    assert.deepEqual(this.crashes, []);
  }
}

/** `respond` gets an event's data, and returns a status. */
function receive(respond) {
  const requests = [];
  const server = Deno.serve({ hostname: "127.0.0.1", port: RECEIVER_PORT, onListen() {} }, async (request) => {
    const body = await request.text();
    const { data } = JSON.parse(body);
    requests.push({ ...data, body, headers: Object.fromEntries(request.headers) });
    return new Response(null, { status: await respond(data) });
  });
  return {
    options: ["--webhook", `http://127.0.0.1:${RECEIVER_PORT}/private-path`, "--webhook-secret", SECRETS.join()],
    of: (room) => requests.filter((one) => one.room === room),
    [Symbol.asyncDispose]: () => server.shutdown(),
  };
}

const seqs = (requests) => requests.map(({ seq }) => seq);

Deno.test("a POST is applied once, also after a crash, and its response is only the ack", async () => {
  await using server = await new Server().serve();
  const { status, headers, timestamp: _, ...ack } = await server.post(open);
  assert.deepEqual([status, ack], [200, { type: "ack", opId: "open", seq: 1 }]);
  assert.equal(headers.get("access-control-allow-origin"), "*");
  const paths = ["parties/main/friday", "party/friday", "parties/vote/friday?participantId=b"];
  const acks = await Promise.all(paths.map((path) => server.post(vote("b"), { path })));
  assert.deepEqual(seqs(acks), [2, 2, 2]);
  await server.stop();
  await server.serve();
  assert.equal((await server.post(vote(undefined), { path: paths[2] })).seq, 2);
  assert.deepEqual((await server.get(0, paths[0])).state.votes, { b: ["dosa"] });
});

Deno.test("a retry that the room has forgotten is refused, also without `after`", async () => {
  await using server = await new Server().serve("--message-rate", "off");
  await server.post(open);
  await server.post(vote("first"));
  for (let round = 0; round < 16; round++) {
    await Promise.all(Array.from({ length: 33 }, (_, n) => server.post(vote(`${round}-${n}`, { after: 33 * round }))));
  }
  assert.equal(await server.refusal(vote("first")), "409 operation_expired");
  assert.equal((await server.post(vote("last", { after: 530 }))).seq, 531);
});

Deno.test("a refused POST has the code of the WebSocket's error, and a status", async () => {
  await using server = await new Server().serve("--origins", "https://a.example", "--address-rooms", "1");
  await server.post(open, { headers: { origin: "https://a.example" } });
  for (
    const [expected, ...request] of [
      ["400 invalid_json", "{"],
      ["400 invalid_json", ""],
      ["400 invalid_message", vote("a", { opId: undefined })],
      ["400 invalid_message", vote(undefined)],
      ["400 invalid_message", vote("a", { type: "dance" })],
      ["400 invalid_message", vote("a", { type: undefined, signal: "vote" })],
      ["403 wrong_origin", vote("a"), { headers: { origin: "https://b.example" } }],
      ["404 not_found", vote("a"), { path: "parties/other/friday" }],
      ["409 operation_conflict", vote("a", { opId: "open" })],
      ["413 too_large", vote("a", { data: { place: "x".repeat(65_536) } })],
      ["422 already_open", { ...open, opId: "again" }],
      ["429 rate_limited later", open, { path: "parties/vote/saturday" }],
    ]
  ) assert.equal(await server.refusal(...request), expected);
});

Deno.test("with tokens a POST acts as its token says, and each participant has a rate limit", async () => {
  const secret = "s".repeat(32);
  await using server = await new Server().serve("--auth", "token", "--token-secret", secret, "--message-rate", "1");
  const as = (sub, room = "friday") => {
    const parts = [{ alg: "HS256" }, { sub, room, exp: 2 ** 33 }];
    const text = parts.map((part) => Buffer.from(JSON.stringify(part)).toString("base64url")).join(".");
    const signature = createHmac("sha256", secret).update(text).digest("base64url");
    return { headers: { authorization: `Bearer ${text}.${signature}` } };
  };
  assert.equal(await server.refusal(open), "401 unauthorized");
  assert.equal(await server.refusal(open, as("a", "saturday")), "403 forbidden");
  assert.equal(await server.refusal(open, as("b")), "403 identity_mismatch");
  assert.equal((await server.post({ ...open, participantId: undefined }, as("a"))).seq, 1);
  const burst = () => Promise.all(Array.from({ length: 50 }, () => server.refusal("{", as("a"))));
  await until(async () => (await burst()).includes("429 rate_limited later"));
  assert.equal((await server.post(vote("b"), as("b"))).seq, 2);
});

Deno.test("a room's events arrive in order and signed, while other rooms fail or hang", async () => {
  const hanging = Promise.withResolvers();
  let isFailing = true;
  await using receiver = receive(({ room, seq }) =>
    room === "hangs" ? hanging.promise : room === "fails" && seq === 2 && isFailing ? 500 : 204
  );
  await using server = new Server();
  const all = Array.from({ length: 200 }, (_, n) => n + 1);
  try {
    await server.fillOutbox(all.flatMap((seq) => ["fails", "hangs", "works.well"].map((room) => [room, seq])));
    await server.serve(...receiver.options);
    await until(() => receiver.of("works.well").length === 200 && receiver.of("fails").length > 2);
    assert.deepEqual(seqs(receiver.of("works.well")), all);
    assert.deepEqual(seqs(receiver.of("fails")).slice(0, 3), [1, 2, 2]);
    assert.deepEqual([...new Set(seqs(receiver.of("hangs")))], [1]);
    const log = await server.stop();
    assert.match(log, /status 500.*a webhook was not delivered/);
    for (const secret of [...SECRETS, "private-path"]) assert(!log.includes(secret));
  } finally {
    isFailing = false;
    hanging.resolve(204);
  }
  await server.serve(...receiver.options);
  for (const room of ["fails", "hangs"]) {
    await until(() => receiver.of(room).at(-1).seq === 200);
    assert.deepEqual([...new Set(seqs(receiver.of(room)))], all);
    assert.equal(new Set(receiver.of(room).map(({ headers }) => headers["webhook-id"])).size, 200);
  }
  const [{ headers, body, event }] = receiver.of("works.well");
  assert.deepEqual(event, { unknown: { seq: 1 } });
  const signed = `${headers["webhook-id"]}.${headers["webhook-timestamp"]}.${body}`;
  const signatures = KEYS.map((key) => `v1,${createHmac("sha256", key).update(signed).digest("base64")}`);
  assert.equal(headers["webhook-signature"], signatures.join(" "));
});

Deno.test("when a node is killed, the next owner sends its rooms' events with the same ids", async () => {
  let status = 500;
  await using receiver = receive(() => status);
  await using cluster = new Server();
  const rooms = Array.from({ length: 20 }, (_, n) => `r${n}`);
  await cluster.fillOutbox(rooms.flatMap((room) => [[room, 1], [room, 2]]));
  cluster.options = receiver.options;
  for (const node of [1, 2]) await cluster.join(node);
  await until(() => rooms.every((room) => receiver.of(room).length > 0));
  await cluster.kill(1);
  status = 204;
  await until(() => rooms.every((room) => receiver.of(room).at(-1).seq === 2));
  for (const room of rooms) {
    assert.equal(new Set(receiver.of(room).map(({ headers }) => headers["webhook-id"])).size, 2);
  }
});

Deno.test("an event that still fails after three days is given up, and the next one is sent", async () => {
  await using receiver = receive(({ seq }) => seq === 1 ? 400 : 204);
  await using server = new Server();
  await server.fillOutbox([1, 2].map((seq) => ["old", seq, Date.now() - 4 * DAY]));
  await server.serve(...receiver.options);
  await until(async () => await server.attempts("delivered") === 1);
  assert.deepEqual([seqs(receiver.of("old")), await server.attempts("failed")], [[1, 2], 1]);
  assert.match(await server.stop(), /room=old.*webhooks were given up/);
});

Deno.test("without --webhook events wait for three days, with a warning", async () => {
  await using server = new Server();
  await server.fillOutbox([["a", 1, Date.now() - 4 * DAY], ["a", 2, Date.now() - 2 * DAY]]);
  await server.serve();
  await until(async () => await server.attempts("retry") > 1);
  assert.equal(await server.attempts("failed"), 1);
  assert.match(await server.stop(), /--webhook is not set.*a webhook was not delivered/);
  await using receiver = receive(() => 204);
  await server.serve(...receiver.options);
  await until(() => receiver.of("a").length > 0);
  assert.deepEqual(seqs(receiver.of("a")), [2]);
  await server.stop();
});

Deno.test("a webhook needs a URL and a secret that can be used", async () => {
  for (
    const [message, url, secret] of [
      [/needs --webhook-secret/, `http://127.0.0.1:${RECEIVER_PORT}`, "password"],
      [/--webhook must begin with/, "127.0.0.1", SECRETS[0]],
    ]
  ) {
    const env = { STONEPOT_WEBHOOK: url, STONEPOT_WEBHOOK_SECRET: secret };
    const { code, stderr } = await new Deno.Command(VOTE, {
      args: ["serve"],
      env,
      signal: AbortSignal.timeout(120_000),
    })
      .output();
    assert.equal(code, 64);
    assert.match(new TextDecoder().decode(stderr), message);
  }
});
