/**
 * A server for tests, and random test data.
 *
 * @module
 */

/** The tested program, built by `make test-page`. */
const program = Deno.env.get("STONEPOT") ?? "bin/stonepot";

export class Server {
  #process;
  #port;
  #folder;

  /**
   * @param {Deno.ChildProcess} process
   * @param {number} port
   * @param {string} folder
   */
  constructor(process, port, folder) {
    this.#process = process;
    this.#port = port;
    this.#folder = folder;
  }

  /** @param {{ folder?: string, port?: number, options?: string[] }} [settings] */
  static async start({ folder = Deno.makeTempDirSync(), port = 0, options = [] } = {}) {
    const process = new Deno.Command(program, {
      args: ["serve", "--listen", `127.0.0.1:${port}`, "--store", `sqlite:${folder}/rooms.sqlite`, ...options],
      stdout: "null",
      stderr: "piped",
    }).spawn();
    let text = "";
    const reader = process.stderr.pipeThrough(new TextDecoderStream()).getReader();
    for (;;) {
      const { value, done } = await reader.read();
      text += value ?? "";
      const found = text.match(/listening: ws:\/\/127\.0\.0\.1:(\d+)/);
      if (found) {
        // Read the output, or the server would block.
        (async () => {
          while (!(await reader.read()).done);
        })();
        return new Server(process, Number(found[1]), folder);
      }
      if (done) throw new Error(`the server has ended: ${text}`);
    }
  }

  /** @param {string} room */
  url(room) {
    return `ws://127.0.0.1:${this.#port}/parties/collaborative_order/${room}`;
  }

  /** @param {string} room */
  async state(room) {
    return (await (await fetch(this.url(room).replace("ws", "http"))).json()).data;
  }

  /**
   * Sets a record of the tenant `test`.
   *
   * @param {string} path
   * @param {object} body
   */
  async put(path, body) {
    const answer = await fetch(`http://127.0.0.1:${this.#port}/v1/tenants/test/${path}`, {
      method: "PUT",
      body: JSON.stringify(body),
    });
    if (!answer.ok) throw new Error(await answer.text());
    await answer.body?.cancel();
  }

  /** Kills the server and starts it again on the same port. */
  async restart() {
    this.#process.kill("SIGKILL");
    await this.#process.status;
    const next = await Server.start({ folder: this.#folder, port: this.#port });
    this.#process = next.#process;
  }

  async [Symbol.asyncDispose]() {
    this.#process.kill("SIGKILL");
    await this.#process.status;
    await Deno.remove(this.#folder, { recursive: true });
  }
}

/**
 * Deterministic random numbers.
 *
 * @param {number} seed
 */
export function chance(seed) {
  return {
    /** @param {number} bound */
    below(bound) {
      seed = (Math.imul(seed, 1664525) + 1013904223) >>> 0;
      return Math.floor(seed / 2 ** 32 * bound);
    },
    /**
     * @template One
     * @param {readonly One[]} all
     */
    pick(all) {
      return all[this.below(all.length)];
    },
  };
}

/** @returns {Storage} */
export function memoryStorage() {
  /** @type {Map<string, string>} */
  const entries = new Map();
  return {
    get length() {
      return entries.size;
    },
    key: (index) => [...entries.keys()][index] ?? null,
    getItem: (key) => entries.get(key) ?? null,
    setItem: (key, value) => void entries.set(key, value),
    removeItem: (key) => void entries.delete(key),
    clear: () => entries.clear(),
  };
}

/**
 * Waits until a condition is true.
 *
 * @param {import("./stonepot.js").Room} room
 * @param {() => boolean} isSo
 * @returns {Promise<void>}
 */
export function until(room, isSo) {
  if (isSo()) return Promise.resolve();
  return new Promise((resolve) => {
    /** @type {(() => void)[]} */
    const ends = [];
    const look = () => {
      if (!isSo()) return;
      ends.forEach((end) => end());
      resolve();
    };
    ends.push(room.on("change", look), room.on("status", look));
  });
}

/**
 * @param {unknown} actual
 * @param {unknown} expected
 * @param {string} [what]
 */
export function equal(actual, expected, what = "") {
  const [left, right] = [actual, expected].map((value) => JSON.stringify(sorted(value), null, 1));
  if (left !== right) throw new Error(`${what}\n${left}\nis not\n${right}`);
}

/** @param {any} value @returns {any} */
const sorted = (value) =>
  value && typeof value === "object" && !Array.isArray(value)
    ? Object.fromEntries(Object.keys(value).sort().map((key) => [key, sorted(value[key])]))
    : Array.isArray(value)
    ? value.map(sorted)
    : value;
