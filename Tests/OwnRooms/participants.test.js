// Presence, access, signals and views, with the rules `Table`.

import assert from "node:assert/strict";
import { Deployment, TEST_ROOMS, until } from "./deployment.js";

async function start(isCluster, options = []) {
  const deployment = new Deployment({ program: TEST_ROOMS, env: { RULES: "table" }, options });
  await (isCluster ? deployment.startCluster() : deployment.start(0, ["serve"]));
  return deployment;
}

const seats = (session) => session.messages.findLast((message) => message.state)?.state.seats.join();

/** A socket without `Session`, and all that it has received. */
function listen(deployment, query) {
  const socket = new WebSocket(deployment.url(0, `parties/test/friday?${query}`));
  const messages = [];
  socket.onmessage = ({ data }) => messages.push(JSON.parse(data));
  return Object.assign(socket, { messages, closed: new Promise((resolve) => socket.onclose = resolve) });
}

Deno.test("the log warns at the start that secrets without tokens are open", async () => {
  await using deployment = await start(false);
  await until(() => /warning .* rules of Table: --auth token is off.* clients get views/.test(deployment.log));
});

for (const isCluster of [false, true]) {
  Deno.test(`seats, signals and secrets ${isCluster ? "through a failover" : "on one server"}`, async () => {
    await using deployment = await start(isCluster);
    const [asha, ben] = [deployment.connect("asha", { fullState: true }), deployment.connect("ben")];
    await until(() => seats(asha) === "asha,ben");
    await until(() => asha.online.length === 2 && ben.online.length === 2);
    const chen = deployment.connect("chen");
    await assert.rejects(chen.send("keep", { secrets: ["x"] }), { code: "full" });
    assert.deepEqual(chen.messages.filter((message) => message.type !== "error"), []);
    assert.equal((await deployment.get(0, "parties/test/friday")).code, "full");

    await asha.send("keep", { secrets: ["asha's first"] });
    await assert.rejects(ben.send("spoil"), { code: "unstorable" });
    if (isCluster) await deployment.kill(await deployment.owner());
    await ben.send("keep", { secrets: Array(9).fill("ben's second") });
    if (isCluster) await until(() => ben.received("online").length);
    const seq = await asha.send("keep", { secrets: ["asha's third"] });
    await until(() => ben.messages.some((message) => message.seq === seq));
    assert.equal(seq, 13, "nobody has left a seat");

    ben.signal("cursor", { x: 1 });
    ben.signal("other");
    ben.signal("cursor", "x".repeat(4096));
    await until(() => asha.received("signal").length && ben.received("error").length === 3);
    assert.deepEqual(asha.received("signal").map((one) => [one.participantId, one.data]), [["ben", { x: 1 }]]);

    const resumed = listen(deployment, "v=2&since=0&participantId=ben");
    await until(() => resumed.messages.some((message) => message.type === "unchanged" && message.seq === seq));
    resumed.close();
    await resumed.closed;
    const read = await deployment.get(0, "parties/test/friday?participantId=ben");
    assert.equal(read.state.secret, "ben's second");
    assert.doesNotMatch(JSON.stringify([ben.messages, resumed.messages, read]), /asha's/);
    assert.doesNotMatch(JSON.stringify(asha.messages), /ben's/);
    assert.equal(asha.received("event").at(-1).state.secret, "asha's third");
    assert.deepEqual(ben.received("unchanged").map((one) => one.participantId), [undefined, undefined]);

    await ben.send("ban", { participant: "ben" });
    await until(() => ben.refusal && seats(asha) === "asha" && asha.online.length === 1);
    assert.deepEqual([ben.refusal.code, ben.refusal.message], ["banned", "not in friday"]);
    deployment.connect("chen");
    await until(() => seats(asha) === "asha,chen");
  });
}

Deno.test("seats of clients that do not come back after a restart are freed", async () => {
  await using server = await start(false);
  const sessions = ["asha", "ben"].map((name) => server.connect(name, { fullState: true }));
  await until(() => seats(sessions[0]) === "asha,ben");
  await server.kill(0);
  for (const session of sessions) session.close();
  await server.start(0, ["serve"]);
  await until(async () => (await server.get(0, "parties/test/friday")).state?.seats.length === 0);
});

Deno.test("a client gets its own view when its first command names it", async () => {
  await using server = await start(false);
  await server.connect("asha").send("keep", { secrets: ["asha's"] });
  const socket = listen(server, "v=2");
  await until(() => socket.messages.length);
  socket.send(JSON.stringify({ type: "keep", data: { secrets: [] }, participantId: "asha", opId: "1" }));
  await until(() => socket.messages.some((message) => message.type === "ack"));
  assert.deepEqual(socket.messages.flatMap(({ state }) => state ? [state.secret] : []), [undefined, "asha's"]);
  socket.close();
  await socket.closed;
});

Deno.test("a room that begins with a join counts for --address-rooms", async () => {
  await using server = await start(false, ["--address-rooms", "1"]);
  const first = server.connect("asha", { room: "first", fullState: true });
  await until(() => seats(first) === "asha");
  const socket = listen(server, "v=2&participantId=ben");
  assert.equal((await socket.closed).code, 1013);
  assert.equal(socket.messages.at(-1).data.code, "rate_limited");
});
