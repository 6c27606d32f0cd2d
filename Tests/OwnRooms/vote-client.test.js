// The Swift program of docs/integrate/vote, which is built beside the vote's server.

import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { Deployment, until, VOTE } from "./deployment.js";

const VOTE_CLIENT = `${VOTE}-client`;

Deno.test("the vote's Swift program goes on when the room's owner or the gateway is killed", async () => {
  await using cluster = new Deployment();
  await cluster.startCluster();
  const ben = cluster.connect("ben");
  await ben.send("open", { places: ["dosa", "pizza", "sushi"], seconds: 3600 });
  const counted = (count) =>
    until(async () => (await cluster.get(0, "parties/vote/friday")).state?.votes.asha?.length === count);

  const program = spawn(VOTE_CLIENT, [cluster.url(0, "parties/vote/friday"), "asha"], {
    stdio: ["pipe", "pipe", "inherit"],
    timeout: 300_000,
  });
  const [lines, ended] = [Array.fromAsync(createInterface(program.stdout)), once(program, "close")];
  try {
    program.stdin.write("dosa\n");
    await counted(1);

    // A stopped owner cannot respond, so the next one must.
    const owner = await cluster.owner();
    cluster.process(owner).kill("SIGSTOP");
    await new Promise((written) => program.stdin.write("pizza\n", written));
    await cluster.kill(owner);
    await counted(2);

    await cluster.kill(0);
    program.stdin.end("sushi\ndosa\n");
    await cluster.join(0, "gateway");
    assert.deepEqual(await ended, [0, null]);
  } finally {
    program.kill("SIGKILL");
    await ended;
  }
  assert.deepEqual(await lines, [
    'Choose from ["dosa", "pizza", "sushi"]',
    'Votes: ["dosa"]',
    'Votes: ["dosa", "pizza"]',
    'Votes: ["dosa", "pizza", "sushi"]',
    "Refused: you have used your votes",
  ]);
});

Deno.test("the vote's Swift program has at most 20 lines, and links no server", async () => {
  const source = new URL("../../docs/integrate/vote/Sources/vote-client/main.swift", import.meta.url);
  assert((await Deno.readTextFile(source)).trimEnd().split("\n").length <= 20);
  for (const name of ["Hummingbird", "libsqlite3", "libpq"]) {
    const statuses = [VOTE, VOTE_CLIENT].map((program) => spawnSync("grep", ["--quiet", name, program]).status);
    assert.deepEqual(statuses, [0, 1], `only the server may contain ${name}`);
  }
});
