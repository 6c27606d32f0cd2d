/**
 * Who in a room is speaking. A speaker repeats it, so that a marker ends even if the last message is lost.
 *
 * @module
 */

/** In milliseconds. */
const times = { repeat: 4000, marker: 10_000 };

export class Speakers {
  /** @type {Map<string, ReturnType<typeof setTimeout>>} */
  #markers = new Map();
  /** @type {ReturnType<typeof setInterval> | undefined} */
  #repeating;
  #send;
  #tell;

  /**
   * @param {(speaking: boolean) => void} send
   * @param {(participantId: string, speaking: boolean) => void} tell
   */
  constructor(send, tell) {
    this.#send = send;
    this.#tell = tell;
  }

  get all() {
    return [...this.#markers.keys()];
  }

  /** @param {boolean} speaking */
  speak(speaking) {
    clearInterval(this.#repeating);
    if (speaking) this.#repeating = setInterval(() => this.#send(true), times.repeat);
    this.#send(speaking);
  }

  /** @param {string} id @param {boolean} speaking */
  hear(id, speaking) {
    clearTimeout(this.#markers.get(id));
    if (speaking) this.#markers.set(id, setTimeout(() => this.hear(id, false), times.marker));
    else this.#markers.delete(id);
    this.#tell(id, speaking);
  }

  /** Ends all markers. @param {boolean} isFinal Whether the connection will not come back. */
  lose(isFinal) {
    if (isFinal) clearInterval(this.#repeating);
    for (const id of this.all) this.hear(id, false);
  }
}
