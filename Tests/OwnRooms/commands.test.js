// The commands `admin` and `store` of a library program.

import assert from "node:assert/strict";
import { DatabaseSync } from "node:sqlite";
import { Session } from "../../Sources/Page/client/session.js";
import { Deployment, STONEPOT, TEST_ROOMS, until, VOTE } from "./deployment.js";

const ADMIN_TOKEN = "a".repeat(16);

/**
 * @param {string[]} args
 * @param {{program?: string, code?: number | string, input?: string, token?: string}} options
 * @returns {Promise<string>} its output and errors
 */
async function run(args, { program = VOTE, code = 0, input = "", token = ADMIN_TOKEN } = {}) {
  const env = { STONEPOT_ADMIN_TOKEN: token, SWIFT_BACKTRACE: "enable=no" };
  const child = new Deno.Command(program, { args, env, stdin: "piped", stdout: "piped", stderr: "piped" }).spawn();
  await ReadableStream.from(input ? [new TextEncoder().encode(input)] : []).pipeTo(child.stdin);
  const done = await child.output();
  const text = [done.stdout, done.stderr].map((bytes) => new TextDecoder().decode(bytes)).join("");
  assert.equal(done.signal ? "crash" : done.code, code, `${args.join(" ")}: ${text}`);
  return text;
}

class Site extends Deployment {
  urlOption = ["--url", this.url(0, "")];

  constructor(program = VOTE) {
    super({ program, options: ["--admin-token", ADMIN_TOKEN] });
  }

  /** @param {string} room */
  async openVote(room, options = {}) {
    const session = new Session(this.url(0, `parties/vote/${room}`), { participantId: "asha", ...options });
    try {
      return await session.send("open", { places: ["dosa", "pizza"], seconds: 3600 });
    } finally {
      session.close();
    }
  }

  /** @param {string} room */
  read = (room) => this.get(0, `parties/vote/${room}`);

  /**
   * Moves to a store with these rooms and crashes. The events of `broken` cannot be read, so a replay would be noticed.
   * @param {string[]} rooms
   * @param {Record<string, string>[]} crashes
   */
  async plant(rooms, crashes) {
    await this.start(0, ["serve"]);
    for (const room of rooms) await this.openVote(room);
    await this.kill(0);
    const lines = (await run(["store", "export", ...this.store])).trim().split("\n")
      .map((line) => line.startsWith('{"room":"broken"') ? line.replace('"opened"', '"unknown"') : line);
    const { end } = JSON.parse(lines.pop() ?? "");
    for (const [index, crash] of crashes.entries()) {
      const value = JSON.stringify({ node: `n${index}`, at: 1e12 + index, kind: "trap", cause: "timer", ...crash });
      lines.push(JSON.stringify({ table: "meta", row: { key: `crash ${crash.room} n${index}`, value } }));
    }
    lines.push(JSON.stringify({ end: { ...end, rows: end.rows + crashes.length } }));
    this.store = ["--store", `sqlite:${this.folder}/planted.sqlite`];
    await run(["store", "import", "-", ...this.store], { input: lines.join("\n") });
  }
}

Deno.test("help and errors name the program, and speak of no restaurant", async () => {
  const texts = [await run(["--experimental-dump-help"])];
  for (const option of ["--origins", "--public-url", "--trace-headers"]) {
    texts.push(await run(["serve", option, "?"], { code: 64 }));
  }
  await using site = new Site();
  await site.start(0, ["serve"]);
  texts.push(await (await fetch(site.url(0, "healthz"), { headers: { "Stonepot-Public": "1" } })).text());
  texts.push(await run(["store", "restore", VOTE, ...site.store], { code: 1 }));
  assert.match(texts[0], /Example: vote store new-history/);
  for (const text of texts) {
    assert.equal(text.match(/.{0,60}(order|restaurant|kitchen|guest|stonepot [a-z]).{0,60}/i)?.[0], undefined);
  }
});

Deno.test("a store is backed up while it is used, checked, and restored with a new history", async () => {
  await using site = new Site();
  const [store, backup] = [[...site.store, "--cluster", "east"], `${site.folder}/backup.sqlite`];
  await site.start(0, ["serve", "--cluster", "east"]);
  await site.openVote("early");
  assert.match(await run(["store", "backup", backup, ...store]), /written and checked. Rooms: 1/);
  assert.match(await run(["store", "backup", backup, ...store], { code: 1 }), /exists/);
  await site.openVote("late");
  assert.match(await run(["store", "check", ...store]), /^rooms: 2\n[^]*findings: 0/);
  const { history } = await site.read("early");
  await site.kill(0);

  assert.match(await run(["store", "restore", backup, ...store]), /Rooms: 1. Start the server now/);
  const renewed = await run(["store", "new-history", ...site.store, "--cluster", "east (vote rooms)"]);
  await site.start(0, ["serve", "--cluster", "east"]);
  assert.equal((await site.read("late")).seq, 0);
  const early = await site.read("early");
  assert(early.history !== history && renewed.includes(early.history));
});

Deno.test("the feature level of an earlier release stays until the store is finalized", async () => {
  await using site = new Site();
  const query = (/** @type {string} */ sql) => {
    const database = new DatabaseSync(`${site.folder}/rooms.sqlite`);
    const rows = database.prepare(`${sql} WHERE key = 'feature_level'`).all();
    database.close();
    return rows[0]?.value;
  };
  await run(["store", "finalize", ...site.store], { code: 1 });
  await site.start(0, ["serve"]);
  await site.openVote("early");
  await site.kill(0);
  const current = query("SELECT value FROM meta");
  query("UPDATE meta SET value = '5'");
  assert.match(await run(["store", "hold", ...site.store]), /level 5 is held: .* until vote store finalize/);
  assert.match(await run(["store", "migrate", ...site.store]), /no migration is due/);

  await site.start(0, ["serve"]);
  await run(["store", "finalize", ...site.store], { code: 1 });
  await site.kill(0);
  assert.equal(query("SELECT value FROM meta"), "5");
  assert.match(await run(["store", "finalize", ...site.store]), /the upgrade is complete/);
  assert.equal(query("SELECT value FROM meta"), current);
  await site.start(0, ["serve"]);
  assert.equal((await site.read("early")).seq, 1);
});

Deno.test("only a room's own program replays it", async () => {
  await using site = new Site();
  await site.plant(["broken"], []);
  assert.match(await run(["store", "check", ...site.store], { code: 1 }), /room broken: .* cannot be read/);
  const [program, input] = [STONEPOT, await run(["store", "export", ...site.store])];
  const remedy = /run `vote store check`\nrooms: 1\n[^]*findings: 0/;
  assert.match(await run(["store", "check", ...site.store, "--cluster", "stonepot (vote rooms)"], { program }), remedy);
  assert.match(await run(["store", "check", "-"], { program, input }), remedy);
  const target = ["--store", `sqlite:${site.folder}/orders.sqlite`];
  assert.match(await run(["store", "import", "-", ...target], { program, input, code: 1 }), /vote store import/);
});

Deno.test("a check that a room crashes names that room", async () => {
  await using site = new Site(TEST_ROOMS);
  await site.start(0, ["serve"]);
  const session = new Session(site.url(0, "parties/test/fragile"), { participantId: "asha" });
  await session.send("trapWhenLoaded").finally(() => session.close());
  const output = await run(["store", "check", ...site.store], { program: TEST_ROOMS, code: "crash" });
  assert.match(output, /^room fragile: replaying it crashes this program$/m);
});

Deno.test("a token that is signed with a new key opens its room", async () => {
  await using site = new Site();
  const keys = `${site.folder}/keys.json`;
  await run(["admin", "token-keys", "new", "--alg", "EdDSA", "--kid", "one", "--file", keys]);
  await site.start(0, ["serve", "--auth", "token", "--token-keys", keys]);
  const token = (await run(["admin", "token", "--room", "ours", "--participant", "asha", "--token-keys", keys])).trim();
  assert.equal(await site.openVote("ours", { token }), 1);
  await assert.rejects(site.openVote("theirs", { token }));
});

Deno.test("members are listed, slots move, and a node is drained", async () => {
  await using site = new Site();
  for (const index of [1, 0]) await site.join(index);
  await until(async () =>
    /n0 \* +node +alive +100 +\d{3}[^]*owner: 0/.test(await run(["admin", "members", ...site.urlOption]))
  );
  assert.match(await run(["admin", "move", "--slot", "7", "--to", "n1", ...site.urlOption]), /slot 7 is n1's/);
  assert.match(await run(["admin", "drain", ...site.urlOption]), /n0 owns no slots/);
});

const command = {
  cause: "command",
  participantId: "ravi",
  opId: "o1",
  fingerprint: "1f",
  command: "vote \x1b[2J\x9b\u202e",
};
const crashes = [
  ...["broken", "broken", "aside", "aside", "unborn", "unborn", "once"].map((room) => ({ room })),
  ...[1, 2].map(() => ({ room: "picky", ...command })),
];

Deno.test("quarantined rooms are listed, shown, released and deleted at a gateway", async () => {
  await using site = new Site();
  await site.plant(["broken", "aside", "picky", "once"], crashes);
  await site.join(1);
  await site.join(0, "gateway");
  /** @type {(words: string, options?: object) => Promise<string>} */
  const quarantine = (words, options) => run(["admin", "quarantine", ...words.split(" "), ...site.urlOption], options);

  for (const words of ["list", "show aside", "release aside", "delete aside --yes"]) {
    assert.match(await quarantine(words, { token: "b".repeat(16), code: 1 }), /admin token is required/);
  }
  const list = await quarantine("list");
  assert.match(list, /^aside +room set aside +timer +2 +2001-09-09T01:46:40Z$/m);
  assert.match(list, /^once +suspected +timer +1 /m);
  assert.match(list, /^picky +command refused +command +2 /m);
  assert.match(await quarantine("show broken"), /stored events: 1\njournal at 1: \[.*"unknown"/);
  assert.match(await quarantine("show picky"), /trap +command +ravi +o1 +vote \\u001b\[2J\\u009b\\u202e\n/);
  const json = await quarantine("show picky --json");
  assert.match(json, /^[ -~]*\n$/);
  assert.equal(JSON.parse(json).crashes[0].command, command.command);
  assert.match(await quarantine("show other", { code: 1 }), /has no crashes/);
  await quarantine("show a/b", { code: 64 });

  assert.match(await quarantine("delete picky --yes", { code: 1 }), /only has a command refused/);
  assert.match(await quarantine("delete once --yes", { code: 1 }), /only one node/);
  assert.match(await quarantine("delete broken", { code: 1 }), /use --yes/);
  assert.match(await quarantine("delete broken", { input: "n\n" }), /Nothing has changed/);
  for (const room of ["broken", "aside"]) assert.equal((await site.read(room)).status, 423);

  await quarantine("delete broken", { input: "y\n" });
  await quarantine("delete unborn --yes");
  await quarantine("release aside");
  await until(async () => (await site.read("aside")).seq === 1 && (await site.read("broken")).seq === 0);
  assert.equal(await site.openVote("broken"), 1);
  assert.deepEqual(JSON.parse(await quarantine("list --json")).total, 2);
  await quarantine("release", { code: 64 });
  assert.equal(await quarantine("release --all"), "once is released\npicky is released\n");
});

Deno.test("a room that is set aside is reported instead of replayed, and stops no backup", async () => {
  await using site = new Site();
  await site.plant(["broken", "picky", "once"], crashes);
  const report = /^room broken: it was not replayed.*\nrooms: 3\n[^]*findings: 1\n$/;
  assert.match(await run(["store", "check", ...site.store], { code: 1 }), report);
  const input = await run(["store", "export", ...site.store]);
  assert.match(await run(["store", "check", "-"], { input, code: 1 }), report);
  await run(["store", "backup", `${site.folder}/backup.sqlite`, ...site.store]);
  await run(["store", "restore", `${site.folder}/backup.sqlite`, ...site.store]);
  assert.match(await run(["store", "check", ...site.store], { code: 1 }), report);
});
