// A server whose standard output and standard error are not read.

import assert from "node:assert/strict";
import { Deployment, TEST_ROOMS, until } from "./deployment.js";

// Of 1 KB each, so they fill the pipes and the queues.
const LINES = 3000;

async function withStalledLog(body) {
  await using server = new Deployment({ program: TEST_ROOMS, stdout: "piped" });
  await server.start(0, ["serve"]);
  const [process, stall, asha] = [server.process(0), Promise.withResolvers(), server.connect("asha")];
  [server.logStall, server.stdout] = [stall.promise, "null"];
  const resume = () => (stall.resolve(), process.stdout.cancel());
  try {
    await asha.send("print", { lines: LINES });
    await body({ server, process, asha, resume });
  } finally {
    await resume();
  }
}

Deno.test("rooms go on while the log is stalled; the oldest lines are dropped whole, and counted", () =>
  withStalledLog(async ({ server, asha, resume }) => {
    await asha.send("add", { amount: 1 });
    await until(async () => /^stonepot_log_lines_dropped_total [1-9]/m.test(await server.text(0, "metrics")));
    await resume();
    await server.kill(0, "SIGTERM");
    const lines = server.log.match(/^line .*/gm);
    for (const line of lines) assert.match(line, /^line \d+ \.{1000}$/);
    assert(lines.at(-1).startsWith(`line ${LINES - 1} `));
    const gaps = server.log.match(/(?<=warning test: lines=)\d+(?=.* log lines were dropped)/g);
    assert(gaps.reduce((sum, gap) => sum + Number(gap), lines.length) >= LINES);
    assert.match(server.log.slice(-2000), /stopped\n$/);
  }));

Deno.test("a crash ends a process whose log stays stalled", () =>
  withStalledLog(async ({ server, process, resume }) => {
    const killed = server.kill(0, "SIGABRT");
    assert.equal((await process.status).signal, "SIGABRT");
    await Promise.all([resume(), killed]);
  }));
