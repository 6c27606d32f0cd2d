// A TCP proxy that loses what a client or its server sends.

import { once } from "node:events";
import { connect, createServer } from "node:net";

export class Proxy {
  /** Whether new connections fail. */
  isDown = false;
  /** @type {Set<{ client, server, loses?: "requests" | "responses" }>} */
  #links = new Set();
  #listener;

  /** @param {string} url The server's. */
  static async start(url) {
    const proxy = new Proxy();
    proxy.#listener = createServer((client) => proxy.#accept(client, new URL(url))).listen(0, "127.0.0.1");
    await once(proxy.#listener, "listening");
    return proxy;
  }

  url = (path) => `ws://127.0.0.1:${this.#listener.address().port}/${path}`;

  #accept(client, { hostname, port }) {
    if (this.isDown) return client.destroy();
    const link = { client, server: connect(Number(port), hostname) };
    this.#links.add(link);
    for (const [from, to, kind] of [[client, link.server, "requests"], [link.server, client, "responses"]]) {
      from.setNoDelay();
      from.on("data", (bytes) => link.loses === kind ? link.onLoss(bytes) : to.write(bytes));
      from.on("error", () => to.destroy());
      from.on("close", () => to.end());
    }
  }

  /**
   * Drops one direction of the open connections.
   * @param {"requests" | "responses"} kind
   * @returns {Promise<void>} When the lost bytes contain the text. A client's are masked.
   */
  lose(kind, text = "") {
    let lost = "";
    return new Promise((resolve) => {
      const onLoss = (bytes) => (lost += bytes).includes(text) && resolve();
      for (const link of this.#links) Object.assign(link, { loses: kind, onLoss });
    });
  }

  cut() {
    for (const { client, server } of this.#links) [client, server].forEach((socket) => socket.destroy());
    this.#links.clear();
  }

  async [Symbol.asyncDispose]() {
    this.cut();
    await once(this.#listener.close(), "close");
  }
}
