// Rules that really trap or hang, under a supervisor.

import assert from "node:assert/strict";
import { Deployment, NODES, TEST_ROOMS, until } from "./deployment.js";

async function serve(options = []) {
  const server = new Deployment({ program: TEST_ROOMS, options });
  await server.start(0, ["serve"]);
  return server;
}

const blamed = (deployment) => deployment.log.match(/(?<=critical .*: )cause=.*(?= \[.*has crashed this node)/g) ?? [];

Deno.test("a command ends two nodes, and is then refused with any id; other rooms lose nothing", async () => {
  await using cluster = new Deployment({ program: TEST_ROOMS });
  await cluster.startCluster();
  const others = Array.from({ length: 8 }, (_, index) => cluster.connect("ben", { room: `other${index}` }));
  let [isOver, rounds] = [false, 0];
  const counting = (async () => {
    for (; !isOver; rounds++) await Promise.all(others.map((other) => other.send("add", { amount: 1 })));
  })();

  const asha = cluster.connect("asha");
  await asha.send("add", { amount: 2 ** 62 + 1024 });
  for (const sender of [asha, asha, cluster.connect("chen")]) {
    await assert.rejects(sender.send("add", { amount: 2 ** 62 }), { code: "command_quarantined" });
  }
  await until(() => cluster.crashes.length === 2);
  await asha.send("add", { amount: -1 });
  isOver = true;
  await counting;

  assert.deepEqual(blamed(cluster), Array(2).fill("cause=command kind=trap room=friday"));
  for (const [index, other] of others.entries()) {
    assert.equal((await cluster.get(0, `parties/test/other${index}`)).state.total, rounds);
    assert.deepEqual(other.statuses, ["online"]);
  }
  await until(async () => {
    const metrics = await Promise.all(NODES.map((index) => cluster.text(index, "metrics")));
    return /^stonepot_rooms_quarantined{scope="command"} 1/m.test(metrics.join(""));
  });
  assert.equal(cluster.crashes.length, 2);
});

const ADMIN = ["--admin-token", "a".repeat(16)];

async function admin(server, ...args) {
  const options = ["admin", "quarantine", ...args, "--url", server.url(0, "")];
  const env = { STONEPOT_ADMIN_TOKEN: ADMIN[1] };
  const { stdout } = await new Deno.Command(TEST_ROOMS, { args: options, env, stderr: "inherit" }).output();
  return new TextDecoder().decode(stdout);
}

Deno.test("a command that crashes in three rooms is paused for its sender, their address, then all", async () => {
  await using server = await serve([...ADMIN, "--trusted-proxies", "127.0.0.1"]);
  const crash = (name, room) => server.connect(name, { room }).send("recurse").catch((error) => error.code);
  const codes = [];
  for (let room = 0; room < 10; room++) codes.push(await crash("ben", `game${room}`));
  assert.deepEqual(codes, [...Array(2).fill("command_quarantined"), ...Array(8).fill("step_paused")]);
  assert.equal(server.crashes.length, 5);
  assert.match(await admin(server, "list"), /^command:recurse +participant ben +[0-9a-f]{12} +3 /m);
  await server.connect("ben").send("add", { amount: 1 });

  for (const name of ["chen", "dev"]) assert.equal(await crash(name, name), "step_paused");
  assert.equal(server.crashes.length, 6);
  assert.match(await admin(server, "list"), /^command:recurse +network /m);
  await until(() =>
    fetch(server.url(0, "parties/test/far"), {
      method: "POST",
      headers: { "x-forwarded-for": "192.0.2.7" },
      body: JSON.stringify({ type: "recurse", participantId: "eva", opId: "1" }),
    }).then(async (response) => (await response.json()).code === "step_paused", () => false)
  );
  assert.equal(server.crashes.length, 7);
  assert.match(await admin(server, "list"), /^command:recurse +everybody /m);
  await until(async () => /^stonepot_steps_paused 1/m.test(await server.text(0, "metrics")));

  assert.equal(await admin(server, "release", "--step", "command:recurse"), "command:recurse is released\n");
  await until(async () => /^stonepot_steps_paused 0/m.test(await server.text(0, "metrics")));
  assert.equal(await crash("ben", "game0"), "command_quarantined");
  assert.equal(server.crashes.length, 7);
  assert.equal(await crash("dev", "later"), "command_quarantined");
});

for (const [step, command] of [["timer", "trapLater"], ["loading:decided", "trapWhenLoaded"]]) {
  Deno.test(`a hundred rooms whose ${step} traps cause at most eight crashes`, async () => {
    await using server = await serve(ADMIN);
    const rooms = Array.from({ length: 100 }, (_, index) => `parties/test/room${index}`);
    const request = (path, options) =>
      until(() =>
        fetch(server.url(0, path), options).then(async (one) => await one.text() && one.status !== 503, () => false)
      );
    for (const [index, room] of rooms.entries()) {
      const body = JSON.stringify({ type: command, participantId: `p${index}`, opId: "1" });
      await request(room, { method: "POST", body });
    }
    await server.ready(0);
    await server.kill(0);
    await server.start(0, ["serve"]);
    for (const room of rooms) await request(room);
    await until(async () => /^stonepot_steps_paused 1/m.test(await server.text(0, "metrics")));
    await server.connect("asha").send("add", { amount: 1 });
    assert.match(await admin(server, "list"), new RegExp(`^${step} +everybody `, "m"));
    assert(server.crashes.length <= 8, `${server.crashes}`);
  });
}

Deno.test("a spectator whose view traps is refused, later ones get no view, and the player goes on", async () => {
  await using server = new Deployment({ program: TEST_ROOMS, env: { RULES: "table" } });
  await server.start(0, ["serve"]);
  const asha = server.connect("asha");
  await asha.send("keep", { secrets: ["first"] });
  for (let number = 0; number < 5; number++) {
    const spectator = server.connect(`spectator${number}`);
    if (number < 2) await until(() => spectator.refusal?.code === "view_quarantined");
    else await until(() => /is paused/.test(spectator.received("sync")[0]?.error));
    await asha.send("keep", { secrets: ["next"] });
    spectator.close();
    await until(() => asha.online.length === 1);
  }
  assert.deepEqual(blamed(server), Array(3).fill("cause=view kind=trap room=friday"));
});

Deno.test("a command that never ends counts as a crash", async () => {
  await using server = await serve(["--turn-timeout", "3"]);
  await assert.rejects(server.connect("asha").send("hang"), { code: "command_quarantined" });
  assert.deepEqual(blamed(server), Array(2).fill("cause=command kind=timeout room=friday"));
});

for (const [cause, command] of [["timer", "trapLater"], ["loading", "trapWhenLoaded"]]) {
  Deno.test(`a room whose ${cause} traps is set aside, and its clients give up`, async () => {
    await using server = await serve();
    const asha = server.connect("asha");
    await asha.send(command);
    if (cause === "loading") {
      await server.kill(0);
      await server.start(0, ["serve"]);
    }
    await until(() => asha.refusal);
    assert.equal(asha.refusal.code, "room_quarantined");
    await assert.rejects(asha.send("add", { amount: 1 }), { code: "room_quarantined" });
    await server.connect("ben", { room: "other" }).send("add", { amount: 1 });
    assert.deepEqual(blamed(server), Array(2).fill(`cause=${cause} kind=trap room=friday`));
    assert.equal(server.crashes.length, 2);
  });
}

Deno.test("a stack overflow names its room, and another command's crash then sets the room aside", async () => {
  await using server = await serve();
  const asha = server.connect("asha");
  await assert.rejects(asha.send("recurse"), { code: "command_quarantined" });
  await assert.rejects(asha.send("recurse", { other: true }), { code: "room_quarantined" });
  assert.deepEqual(server.crashes, Array(3).fill("SIGSEGV"));
});

Deno.test("a slow command that ends, and signals from outside, quarantine nothing", async () => {
  await using server = await serve(ADMIN);
  const request = new Request(server.url(0, "v1/cluster/quarantine"), {
    headers: { authorization: `Bearer ${ADMIN[1]}` },
  });
  const suspects = async () => (await (await fetch(request)).json()).total;
  const asha = server.connect("asha");
  for (const signal of ["SIGABRT", "SIGSEGV", "SIGKILL"]) {
    await asha.send("sleep", { seconds: 1 });
    await until(async () => await suspects() === 0);
    await server.kill(0, signal);
    await server.start(0, ["serve"]);
  }
  // A stop before the next check for stalls.
  await asha.send("sleep", { seconds: 1 });
  await server.kill(0, "SIGTERM");
  await server.start(0, ["serve"]);
  assert.equal(await suspects(), 0);
  assert.deepEqual(blamed(server), []);
});

Deno.test("a signal from outside does not blame the room that is running", async () => {
  await using server = await serve(["--turn-timeout", "off"]);
  const sent = server.connect("asha").send("hang");
  await Promise.race([sent, until(() => server.log.includes("hanging"))]);
  await server.kill(0, "SIGABRT");
  assert.deepEqual(blamed(server), []);
});

Deno.test("the port is closed before the crash reporter runs", async () => {
  await using server = new Deployment({ program: TEST_ROOMS });
  // A reporter that ends when it is told to. The runtime waits for it.
  const [reporter, started, finish] = ["reporter", "started", "finish"].map((name) => `${server.folder}/${name}`);
  const script = `#!/bin/sh\n: > ${started}\nwhile [ -e ${started} ] && [ ! -e ${finish} ]; do /bin/sleep 0.1; done\n`;
  await Deno.writeTextFile(reporter, script, { mode: 0o755 });
  server.env = { SWIFT_BACKTRACE: `enable=yes,interactive=no,swift-backtrace=${reporter}` };
  await server.start(0, ["serve"]);
  const asha = server.connect("asha");
  await asha.send("trapLater");
  await until(() => Deno.stat(started).then(Boolean, () => false));
  await assert.rejects(Deno.connect({ port: Number(new URL(server.url(0, "")).port) }), Deno.errors.ConnectionRefused);
  await until(() => asha.statuses.includes("offline"));
  assert.deepEqual(server.crashes, []);
  await Deno.writeTextFile(finish, "");
  await until(() => server.crashes.length);
});

Deno.test("a node that hangs ends after its crash reporter has run", async () => {
  await using server = new Deployment({ program: TEST_ROOMS, options: ["--turn-timeout", "3"] });
  server.env = { SWIFT_BACKTRACE: "enable=yes,interactive=no,symbolicate=off" };
  await server.start(0, ["serve"]);
  const asha = server.connect("asha");
  asha.send("hang");
  await until(() => server.crashes.length);
  assert.equal(server.crashes[0], "SIGABRT");
  assert.match(server.log, /Program crashed/);
});
