/**
 * A tenant's events as they happen. After a lost connection it continues where it was, so no event is missed.
 *
 * @module
 */

/**
 * @typedef {object} TenantEvent
 * @property {string} type Such as `order.created`.
 * @property {string} timestamp ISO 8601.
 * @property {any} data
 */

/**
 * @typedef {object} EventListeners
 * @property {(event: TenantEvent) => void} event
 * @property {() => void} gap Some events are lost, because the connection was away for more than a day, or because the
 * store has lost changes. Read everything again, and accept it even if its version is lower.
 * @property {(status: "open" | "away" | "refused") => void} status
 */

/** In milliseconds. */
const times = { firstPause: 500, longestPause: 15_000, /** The server sends something every 15 s. */ silence: 40_000 };

export class TenantEvents {
  /** @type {string | undefined} */
  #last;
  /** The store's history id when the stream last opened. @type {string | undefined} */
  #history;
  #attempts = 0;
  #isOver = false;
  #stop = new AbortController();

  /**
   * @param {string | URL} url `/v1/tenants/{tenant}/events`
   * @param {EventListeners} listeners
   * @param {() => string | undefined} [token]
   * @param {string} [last] Continues after this event, which an earlier stream has named.
   */
  constructor(url, listeners, token = () => undefined, last = undefined) {
    this.#last = last;
    this.url = url;
    this.listeners = listeners;
    this.token = token;
    this.#run();
  }

  /** The id of the last event. */
  get last() {
    return this.#last;
  }

  close() {
    this.#isOver = true;
    this.#stop.abort();
  }

  /** Connects at once instead of after the present pause. */
  wake() {
    this.#wake?.();
  }

  /** @type {(() => void) | undefined} */
  #wake;

  async #run() {
    while (!this.#isOver) {
      try {
        await this.#listen();
      } catch {
        // The connection is lost, which is normal.
      }
      if (this.#isOver) return;
      this.listeners.status("away");
      const pause = Math.min(times.longestPause, times.firstPause * 2 ** this.#attempts++) * (.5 + Math.random() / 2);
      await new Promise((/** @type {(value?: void) => void} */ resolve) => {
        const timer = setTimeout(resolve, pause);
        this.#wake = () => {
          clearTimeout(timer);
          resolve();
        };
      });
    }
  }

  async #listen() {
    this.#stop = new AbortController();
    const headers = new Headers({ accept: "text/event-stream" });
    const token = this.token();
    if (token) headers.set("authorization", `Bearer ${token}`);
    if (this.#last) headers.set("last-event-id", this.#last);
    let timer = setTimeout(() => this.#stop.abort(), times.silence);
    try {
      const response = await fetch(this.url, { headers, signal: this.#stop.signal, cache: "no-store" });
      if (response.status === 401 || response.status === 403) {
        this.#isOver = true;
        return this.listeners.status("refused");
      }
      if (!response.ok || !response.body) return;
      this.#attempts = 0;
      const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
      let rest = "";
      for (let part = await reader.read(); !part.done; part = await reader.read()) {
        clearTimeout(timer);
        timer = setTimeout(() => this.#stop.abort(), times.silence);
        const blocks = (rest + part.value).split("\n\n");
        rest = blocks.pop() ?? "";
        for (const block of blocks) this.#take(block);
      }
    } finally {
      clearTimeout(timer);
    }
  }

  /** @param {string} block */
  #take(block) {
    const fields = new Map(
      block.split("\n").map((line) => {
        const end = line.indexOf(":");
        return [line.slice(0, end), line.slice(end + 1).trimStart()];
      }),
    );
    const data = fields.get("data");
    this.#last = fields.get("id") ?? this.#last;
    if (!data) return;
    if (fields.get("event") !== "stream.opened") return this.listeners.event(JSON.parse(data));
    // Older servers name no history.
    const { hasGap, history = this.#history } = JSON.parse(data);
    const isOtherHistory = this.#history !== undefined && history !== this.#history;
    this.#history = history;
    if (hasGap || isOtherHistory) this.listeners.gap();
    this.listeners.status("open");
  }
}
