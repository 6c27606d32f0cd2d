// One table of scenarios for all clients. CLIENT_DRIVER names the Swift client's program.

import assert from "node:assert/strict";
import { Deployment, signToken, TEST_ROOMS, until, VOTE } from "./deployment.js";
import { Driver } from "./driver.js";
import { Proxy } from "./proxy.js";

const clients = {
  JavaScript: ["node", `${import.meta.dirname}/session-driver.mjs`],
  Swift: [Deno.env.get("CLIENT_DRIVER")],
};

const ROOM = "parties/main/friday";
const SECRET = "s".repeat(32);
const unknown = (code) => ({ code, isOutcomeUnknown: true });
const notApplied = (code) => ({ code, isOutcomeUnknown: false });

const add = (client, amount = 1) => client.send("add", { amount });
const addMany = (client, count) => Array.from({ length: count }, () => add(client));

/** Each command has one event, so its `seq` shows its place. The total shows that nothing else was applied. */
async function assertAppliedInOrder(client, ids) {
  for (const id of ids) assert.deepEqual(await client.result(id), { seq: id });
  await client.until(() => client.state.total === ids.at(-1));
}

/** Sends a command that the room applies, and whose response is lost. */
async function addUnanswered(client, proxy) {
  const lost = proxy.lose("responses", '"ack"');
  const id = add(client);
  await lost;
  return id;
}

const scenarios = {
  async "lost commands and acknowledgements are sent again, and applied once"({ site, proxy, connect }) {
    await site.start(0, ["serve"]);
    const client = connect();
    await assertAppliedInOrder(client, [add(client)]);
    for (const [kind, text] of [["responses", '"ack"'], ["requests"]]) {
      const lost = proxy.lose(kind, text);
      const ids = addMany(client, 3);
      await lost;
      proxy.cut();
      await assertAppliedInOrder(client, ids);
    }
  },

  async "a command that the room has forgotten has an unknown outcome, and the next is applied"(stage) {
    const { site, proxy, connect } = stage;
    await site.start(0, ["serve"]);
    const client = connect();
    await assertAppliedInOrder(client, [add(client)]);
    const [forgotten, next] = [await addUnanswered(client, proxy), add(client)];
    proxy.isDown = true;
    proxy.cut();
    const others = ["ben", "chen"].map((name) => site.connect(name));
    await Promise.all(others.flatMap((other) => Array.from({ length: 300 }, () => other.send("add", { amount: 0 }))));
    proxy.isDown = false;
    assert.deepEqual(await client.result(forgotten), unknown("operation_expired"));
    assert.deepEqual(await client.result(next), { seq: 603 });
    await client.until(() => client.state.total === 3);
  },

  async "commands outlive the room's owner"({ site, connect }) {
    await site.startCluster();
    const client = connect();
    await assertAppliedInOrder(client, [add(client)]);
    const owner = await site.owner();
    const ids = addMany(client, 200);
    await client.result(ids[0]);
    await site.kill(owner);
    await assertAppliedInOrder(client, [...ids, add(client)]);
  },

  async "commands outlive the gateway"({ site, connect }) {
    await site.startCluster();
    const client = connect();
    const ids = addMany(client, 200);
    await client.result(ids[0]);
    await site.kill(0);
    await client.until(() => client.status !== "online");
    ids.push(add(client));
    await site.join(0, "gateway");
    await assertAppliedInOrder(client, ids);
  },

  async "each connection asks for a token, and an expired one ends all commands"({ site, proxy, connect }) {
    await site.start(0, ["serve", "--auth", "token", "--token-secret", SECRET]);
    let expiry = 2 ** 33;
    const client = connect(() => signToken(SECRET, "asha", expiry));
    await assertAppliedInOrder(client, [add(client)]);
    const retried = await addUnanswered(client, proxy);
    proxy.cut();
    await assertAppliedInOrder(client, [retried]);

    const [sent, queued] = [await addUnanswered(client, proxy), add(client)];
    expiry = 1;
    proxy.cut();
    assert.deepEqual(await client.result(sent), unknown("unauthorized"));
    assert.deepEqual(await client.result(queued), notApplied("unauthorized"));
    await client.until(() => client.status === "refused");
    assert.equal(client.code, "unauthorized");
    assert.deepEqual(await client.result(add(client)), notApplied("unauthorized"));
  },

  async "a backlog beyond the rate limit and the room's memory is applied in order"({ site, proxy, connect }) {
    await site.start(0, ["serve", "--message-rate", "40"]);
    const client = connect();
    const ids = addMany(client, 700);
    await client.result(600);
    proxy.cut();
    await assertAppliedInOrder(client, ids);
  },

  async "after a restore the state is the backup's, and a sent command's outcome is unknown"(stage) {
    const { site, proxy, connect } = stage;
    const store = async (command) => {
      const args = ["store", command, `${site.folder}/backup.sqlite`, ...site.store];
      const { success, stderr } = await new Deno.Command(site.program, { args }).output();
      assert(success, new TextDecoder().decode(stderr));
    };
    await site.start(0, ["serve"]);
    const client = connect();
    await assertAppliedInOrder(client, [add(client)]);
    await store("backup");
    await assertAppliedInOrder(client, addMany(client, 3));
    const sent = await addUnanswered(client, proxy);
    await site.kill(0);
    await client.until(() => client.status !== "online");
    const queued = add(client, 10);
    await store("restore");
    await site.start(0, ["serve"]);
    assert.deepEqual(await client.result(sent), unknown("operation_expired"));
    assert.deepEqual(await client.result(queued), { seq: 2 });
    await client.until(() => client.state.total === 11);
  },

  async "a rejection is definite, and holds up no other command"({ site, connect }) {
    await site.start(0, ["serve"], VOTE);
    const client = connect();
    const vote = (place) => client.send("vote", { place });
    const ids = [vote("dosa"), client.send("open", { places: ["dosa", "pizza"], seconds: 3600 }), vote("pizza")];
    const results = await Promise.all(ids.map((id) => client.result(id)));
    assert.deepEqual(results, [notApplied("not_open"), { seq: 1 }, { seq: 2 }]);
    assert.deepEqual((await site.get(0, ROOM)).state.votes, { asha: ["pizza"] });
  },

  async "a client that the circuit breaker keeps out comes back after the release"({ site, connect }) {
    site.env = { RULES: "table" };
    await site.start(0, ["serve", "--admin-token", SECRET]);
    for (const number of [1, 2, 3]) {
      await site.text(0, `parties/main/room${number}?participantId=intruder${number}`);
      await until(() => site.crashes.length === number);
      await site.ready(0);
    }
    const client = connect();
    const id = client.send("keep", { secrets: ["ace"] });
    await client.until(() => client.status === "offline");
    const options = { method: "POST", headers: { authorization: `Bearer ${SECRET}` } };
    assert.equal((await fetch(site.url(0, "v1/cluster/paused-steps/access/release"), options)).status, 204);
    assert((await client.result(id)).seq);
  },

  async "closing ends all commands, and tells which may have been applied"({ site, proxy, connect }) {
    await site.start(0, ["serve"]);
    const client = connect();
    await assertAppliedInOrder(client, [add(client)]);
    const sent = await addUnanswered(client, proxy);
    proxy.isDown = true;
    proxy.cut();
    await client.until(() => client.status !== "online");
    const queued = add(client);
    client.close();
    assert.deepEqual(await client.result(sent), unknown("closed"));
    assert.deepEqual(await client.result(queued), notApplied("closed"));
    await client.until(() => client.status === "closed");
    assert.equal((await site.get(0, ROOM)).state.total, 2);
  },
};

for (const [language, command] of Object.entries(clients)) {
  for (const [name, scenario] of Object.entries(scenarios)) {
    Deno.test(`${language}: ${name}`, { ignore: !command[0] }, async () => {
      await using site = new Deployment({ program: TEST_ROOMS });
      await using proxy = await Proxy.start(site.url(0, ""));
      await using drivers = new AsyncDisposableStack();
      await scenario({ site, proxy, connect: (token) => drivers.use(new Driver(command, proxy.url(ROOM), token)) });
    });
  }
}
