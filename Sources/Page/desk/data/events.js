/**
 * One stream of events for all tabs of a browser, which has only six connections to a server over HTTP/1.1.
 *
 * One tab leads: it reads the stream and passes everything on. The others ask now and then whether it is still there,
 * and one of them goes on where it was if it is closed or frozen. They ask, because browsers slow down the timers of a
 * hidden tab, but not its answers. Web Locks would need HTTPS, and a frozen tab keeps its lock.
 *
 * @module
 */

import { TenantEvents } from "../../client/events.js";

/** @import { EventListeners, TenantEvent } from "../../client/events.js" */

/** @typedef {Parameters<EventListeners["status"]>[0]} Status */

/**
 * What the leading tab says.
 *
 * @typedef {object} News
 * @property {"news"} kind
 * @property {number} rank Of two tabs that lead, the one with the lower rank stops.
 * @property {string} [before] The id of the last event before this message.
 * @property {string} [last] The same after it.
 * @property {Status} [status]
 * @property {TenantEvent} [event]
 * @property {boolean} [hasGap]
 */

/** @typedef {News | { kind: "question" | "farewell" } | { kind: "wake" }} Message */

/** In milliseconds. */
const times = { question: 1500, firstAnswer: 300 };

/** After this many questions without an answer, a tab takes the lead. */
const mostQuestions = 2;

export class SharedEvents {
  #channel;
  #open;
  #listeners;
  /** Undefined unless this tab leads. @type {TenantEvents | undefined} */
  #stream;
  /** The highest that this tab has heard of. */
  #rank = 0;
  /** @type {string | undefined} */
  #last;
  /** @type {Status | undefined} */
  #status;
  #questions = mostQuestions - 1;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;

  /**
   * @param {string} name The same for tabs that get the same events.
   * @param {string} url
   * @param {EventListeners} listeners They hear of a status once.
   * @param {() => string | undefined} token
   */
  constructor(name, url, listeners, token) {
    this.#listeners = listeners;
    this.#open = () =>
      new TenantEvents(
        url,
        {
          event: (event) => this.#tell({ event }),
          gap: () => this.#tell({ hasGap: true }),
          status: (status) => this.#tell({ status }),
        },
        token,
        this.#last,
      );
    this.#channel = new BroadcastChannel(name);
    this.#channel.onmessage = ({ data }) => this.#hear(data);
    addEventListener("pagehide", () => this.#resign());
    document.addEventListener("freeze", () => this.#resign());
    addEventListener("online", () => this.#wake());
    document.addEventListener("visibilitychange", () => document.hidden || this.#wake());
    this.#ask(times.firstAnswer);
  }

  /** @param {Message} message */
  #send(message) {
    this.#channel.postMessage(message);
  }

  /** Leads if the last questions had no answer, and else asks again. @param {number} [wait] */
  #ask(wait = times.question) {
    this.#askIn(wait);
    if (this.#stream) return;
    if (this.#questions++ < mostQuestions) return this.#send({ kind: "question" });
    this.#rank = Math.floor(this.#rank) + 1 + Math.random();
    this.#stream = this.#open();
    this.#tell({});
  }

  /** @param {number} wait */
  #askIn(wait) {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#ask(), wait);
  }

  /** Connects at once if there is no connection. */
  #wake() {
    if (this.#stream) this.#stream.wake();
    else this.#send({ kind: "wake" });
  }

  #resign() {
    if (!this.#stream) return;
    this.#follow();
    this.#send({ kind: "farewell" });
  }

  #follow() {
    this.#stream?.close();
    this.#stream = undefined;
    this.#questions = 0;
  }

  /** Passes on what the stream has brought. @param {Pick<News, "status" | "event" | "hasGap">} part */
  #tell(part) {
    if (!this.#stream) return;
    /** @type {News} */
    const news = { kind: "news", rank: this.#rank, before: this.#last, last: this.#stream.last, status: this.#status };
    this.#send(Object.assign(news, part));
    this.#take(news);
  }

  /** @param {Message} message */
  #hear(message) {
    if (message.kind === "question") return this.#tell({});
    if (message.kind === "wake") return this.#stream?.wake();
    if (message.kind !== "news") {
      this.#questions = mostQuestions;
      // Not all at the same moment.
      return this.#askIn(Math.random() * times.firstAnswer);
    }
    if (this.#stream && message.rank < this.#rank) return this.#tell({});
    this.#follow();
    this.#rank = Math.max(this.#rank, message.rank);
    this.#take(message);
  }

  /** @param {News} news */
  #take({ before, last, status, event, hasGap }) {
    // This tab has slept, or followed another leader.
    const isBehind = this.#status !== undefined && before !== this.#last;
    this.#last = last;
    if (hasGap || isBehind) this.#listeners.gap();
    if (event) this.#listeners.event(event);
    if (!status || status === this.#status) return;
    this.#status = status;
    this.#listeners.status(status);
  }
}
