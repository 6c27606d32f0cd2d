// The example of docs/integrate/vote as real processes.

import assert from "node:assert/strict";
import { Deployment, NODES, signToken, STONEPOT, until, VOTE } from "./deployment.js";

const places = ["dosa", "pizza"];

/** Sends everything twice, like a client that has missed the response. */
class RepeatingSocket extends WebSocket {
  send(text) {
    super.send(text);
    super.send(text);
  }
}

Deno.test("when the room's node is killed, nobody is disconnected and each vote counts once", async () => {
  await using cluster = new Deployment();
  await cluster.startCluster();
  const voters = Array.from(
    { length: 40 },
    (_, n) => cluster.connect(`v${n}`, { WebSocket: n % 2 ? RepeatingSocket : WebSocket }),
  );
  await voters[0].send("open", { places, seconds: 3600 });
  let owner;
  await until(async () => {
    const reports = await Promise.all(NODES.map((index) => cluster.get(index, "v1/cluster")));
    owner = NODES[reports.findIndex(({ remoteSessions }) => remoteSessions === voters.length)];
    return owner && reports[0].members.filter(({ slots }) => slots > 280).length === 3;
  });

  const votes = voters.map((voter) => voter.send("vote", { place: "dosa" }));
  await Promise.race(votes);
  const killed = cluster.kill(owner);
  await Promise.all([killed, ...votes, ...voters.map((voter) => voter.send("vote", { place: "pizza" }))]);

  const { state, seq } = await cluster.get(0, "parties/vote/friday");
  assert.deepEqual(state.votes, Object.fromEntries(voters.map((voter) => [voter.participantId, places])));
  await until(() => voters.every((voter) => voter.received("event").at(-1)?.seq === seq));
  await until(() => voters[0].received("online").at(-1)?.online.length === voters.length);
  for (const voter of voters) {
    assert.deepEqual(voter.statuses, ["online"]);
    assert.equal(voter.received("event").filter(({ event }) => event.voted).length, 80);
  }
});

Deno.test("after a crash clients resume, and send what they could not", async () => {
  await using server = new Deployment();
  await server.start(0, ["serve"]);
  const [a, b] = [server.connect("a"), server.connect("b", { fullState: true })];
  await a.send("open", { places, seconds: 3600 });
  await server.kill(0);
  const sent = b.send("vote", { place: "pizza" });
  await server.start(0, ["serve"]);
  assert.equal(await sent, 2);
  await until(() => a.received("event").length === 2);
  assert.deepEqual([a.received("sync").length, a.received("resumed").length], [1, 1]);
  assert.deepEqual(b.received("event").at(-1).state.votes, { b: ["pizza"] });
  b.close();
  await until(() => a.received("presence").some(({ data }) => data.participantId === "b" && !data.isOnline));
});

Deno.test("a deadline survives a crash", async () => {
  await using server = new Deployment();
  await server.start(0, ["serve"]);
  const a = server.connect("a");
  await a.send("open", { places, seconds: 1 });
  await server.kill(0);
  await server.start(0, ["serve"]);
  await until(() => a.received("event").at(-1).event.closed);
  await assert.rejects(a.send("vote", { place: "dosa" }), { code: "not_open" });
});

Deno.test("with tokens everybody acts as their token says", async () => {
  await using server = new Deployment();
  const secret = "s".repeat(32);
  await server.start(0, ["serve", "--auth", "token", "--token-secret", secret]);
  const token = signToken(secret, "a");
  const open = (session) => session.send("open", { places, seconds: 60 });
  await assert.rejects(open(server.connect("a")), { code: "unauthorized" });
  await assert.rejects(open(server.connect("b", { token })), { code: "identity_mismatch" });
  assert.equal(await open(server.connect("a", { token })), 1);
});

Deno.test("a malformed message gets an error that names its cause", async () => {
  await using server = new Deployment();
  await server.start(0, ["serve"]);
  const socket = new WebSocket(server.url(0, "parties/vote/friday").replace("http", "ws"));
  const next = () => new Promise((resolve) => socket.onmessage = ({ data }) => resolve(JSON.parse(data)));
  await next();
  for (
    const [text, cause] of [
      ["[", /not a valid JSON object/],
      ["{}", /^type/],
      ['{"type":"vote"}', /^participantId/],
      ['{"type":"vote","opId":7}', /^opId/],
      ['{"type":"vote","after":-1}', /^after/],
      ['{"type":"vote","participantId":"a"}', /vote.place is missing/],
    ]
  ) {
    socket.send(text);
    assert.match((await next()).error, cause);
  }
  socket.close();
  await assert.rejects(server.connect("a").send("vote", { place: "🍕".slice(0, 1) }), { code: "invalid_json" });
});

Deno.test("the server has the client for a script of any origin, and says when a copy is current", async () => {
  await using server = new Deployment();
  await server.start(0, ["serve", "--origins", "https://example.com"]);
  const url = server.url(0, "page/latest/client/session.js");
  const script = `import { Session } from "${url}";
    const session = new Session("${server.url(0, "parties/vote/friday")}", { participantId: "a" });
    await session.send("open", { places: ["dosa", "pizza"], seconds: 3600 });
    session.send("vote", { place: "dosa" });
    session.send("vote", { place: "pizza" });
    session.close();`;
  const deno = new Deno.Command(Deno.execPath(), { args: ["eval", script], env: { DENO_DIR: server.folder } });
  const { success, stderr } = await deno.output();
  assert(success, new TextDecoder().decode(stderr));
  await until(async () => (await server.get(0, "parties/vote/friday")).seq === 3);

  const response = await fetch(url);
  assert.equal(
    await response.text(),
    Deno.readTextFileSync(new URL("../../Sources/Page/client/session.js", import.meta.url)),
  );
  assert.equal(response.headers.get("access-control-allow-origin"), "*");
  assert.equal((await fetch(url, { headers: { "if-none-match": response.headers.get("etag") } })).status, 304);
});

Deno.test("of the commands of an earlier page, only one that is too large is dropped", async () => {
  await using server = new Deployment();
  const options = { storage: sessionStorage };
  const offline = server.connect("a", options);
  offline.send("vote", { place: "x".repeat(100_000) });
  offline.send("open", { places, seconds: 3600 });
  offline.close();
  await server.start(0, ["serve"]);
  const refused = server.connect("a", options);
  await until(() => refused.statuses.includes("refused"));
  assert.equal(await server.connect("a", options).send("vote", { place: "dosa" }), 2);
});

Deno.test("a store refuses a program with another kind of room", async () => {
  for (const [first, second] of [[VOTE, STONEPOT], [STONEPOT, VOTE]]) {
    await using server = new Deployment();
    await server.start(0, ["serve"], first);
    await server.kill(0);
    assert.match(await server.startFailure(second), /belongs to .*vote rooms/);
  }
});
