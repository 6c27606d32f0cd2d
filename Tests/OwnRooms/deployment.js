// Processes of a library program on one store, and their clients. VOTE, TEST_ROOMS and STONEPOT name the programs.

import assert from "node:assert/strict";
import { createHmac } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { Session } from "../../Sources/Page/client/session.js";

export const [VOTE, TEST_ROOMS, STONEPOT] = ["VOTE", "TEST_ROOMS", "STONEPOT"].map((name) =>
  Deno.env.get(name) || assert.fail(`${name} is not set: it must be the path of a program`)
);
export const NODES = [1, 2, 3];
// Below the range that the system assigns.
const PORT = Number(Deno.env.get("PORT") ?? 13500);

export async function until(condition) {
  for (let attempt = 0; !await condition(); attempt++) {
    assert(attempt < 6000, `timeout: ${condition}`);
    await sleep(20);
  }
}

export function signToken(secret, sub, exp = 2 ** 33) {
  const encode = (part) => btoa(JSON.stringify(part)).replace(/=+$/, "");
  const text = [{ alg: "HS256" }, { sub, room: "friday", exp }].map(encode).join(".");
  return `${text}.${createHmac("sha256", secret).update(text).digest("base64url")}`;
}

export class Deployment {
  folder = Deno.makeTempDirSync();
  store = ["--store", `sqlite:${this.folder}/rooms.sqlite`];
  /** What all processes have logged. */
  log = "";
  /** The signals by which processes have ended on their own. Each is started again, as by a supervisor. */
  crashes = [];
  /** The log is not read while this promise is pending. */
  logStall;
  #processes = new Map();
  #sessions = [];

  /** The options are for every process. */
  constructor({ program = VOTE, env = {}, options = [], stdout = "inherit" } = {}) {
    Object.assign(this, { program, env, options, stdout });
  }

  url = (index, path) => `http://127.0.0.1:${PORT + index}/${path}`;
  get = async (index, path) => (await fetch(this.url(index, path))).json();
  text = (index, path) => fetch(this.url(index, path)).then((one) => one.text(), () => "");
  ready = (index) => until(async () => await this.text(index, "readyz") === "ready\n");

  async start(index, args, program = this.program) {
    this.#spawn(index, program, [...args, ...this.options, ...this.store, "--listen", `127.0.0.1:${PORT + index}`]);
    await this.ready(index);
  }

  #spawn(index, program, args) {
    const env = { SWIFT_BACKTRACE: "enable=no", ...this.env };
    const process = new Deno.Command(program, { args, env, stdout: this.stdout, stderr: "piped" }).spawn();
    const ended = (async () => {
      for await (const text of process.stderr.pipeThrough(new TextDecoderStream())) {
        this.log += text;
        await this.logStall;
      }
      const { signal } = await process.status;
      if (!this.#processes.has(index)) return;
      assert(signal, `a process has exited:\n${this.log}`);
      this.crashes.push(signal);
      this.#spawn(index, program, args);
    })();
    this.#processes.set(index, { process, ended });
  }

  join(index, command = "node") {
    const peers = [
      "--peer-listen",
      `127.0.0.1:${PORT + 10 + index}`,
      "--join",
      NODES.map((node) => `127.0.0.1:${PORT + 10 + node}`).join(),
    ];
    return this.start(index, [command, "--name", `n${index}`, ...peers]);
  }

  /** Three nodes, and a gateway with the index 0. */
  async startCluster() {
    for (const index of NODES) await this.join(index);
    await this.join(0, "gateway");
  }

  /** The index of the node that has the only loaded room. */
  async owner() {
    let owners;
    await until(async () => {
      const texts = await Promise.all(NODES.map((index) => this.text(index, "metrics")));
      owners = NODES.filter((_, place) => /^stonepot_rooms_warm 1/m.test(texts[place]));
      return owners.length === 1;
    });
    return owners[0];
  }

  async startFailure(program) {
    const args = ["serve", ...this.store, "--listen", "127.0.0.1:0"];
    const { code, stderr } = await new Deno.Command(program, { args, signal: AbortSignal.timeout(120_000) }).output();
    assert.equal(code, 1);
    return new TextDecoder().decode(stderr);
  }

  process = (index) => this.#processes.get(index).process;
  pid = (index) => this.#processes.get(index).process.pid;

  async kill(index, signal = "SIGKILL") {
    const { process, ended } = this.#processes.get(index);
    this.#processes.delete(index);
    process.kill(signal);
    await ended;
  }

  connect(participantId, { room = "friday", ...options } = {}) {
    const [messages, statuses] = [[], []];
    const session = new Session(this.url(0, `parties/main/${room}`), {
      participantId,
      storage: null,
      onMessage: (message) => messages.push(message),
      onStatus: (status, refusal) => {
        statuses.push(status);
        session.refusal = refusal;
      },
      ...options,
    });
    this.#sessions.push(session);
    return Object.assign(session, {
      participantId,
      statuses,
      messages,
      received: (type) => messages.filter((one) => one.type === type),
    });
  }

  async [Symbol.asyncDispose]() {
    for (const session of this.#sessions) session.close();
    for (const index of [...this.#processes.keys()]) await this.kill(index);
    await Deno.remove(this.folder, { recursive: true });
  }
}
