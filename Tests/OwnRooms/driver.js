// A client in any language, as a process with the arguments `URL PARTICIPANT [--token]` and one JSON object per line.
//
// input    {"id":1,"type":"add","data":{…}}  {"token":"…"}  {"close":true}
// output   {"id":1,"seq":7}  {"id":1,"code":"…","isOutcomeUnknown":false}  {"state":…}  {"status":"online","code":…}
//          {"needsToken":true}, with --token before each connection

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { until } from "./deployment.js";

export class Driver {
  state;
  status;
  /** The code that came with the status. */
  code;
  #results = [];
  #count = 0;
  #process;
  #ended;

  /**
   * @param {string[]} command
   * @param {string} url
   * @param {() => string} [token]
   */
  constructor([program, ...args], url, token) {
    this.#process = spawn(program, [...args, url, "asha", ...token ? ["--token"] : []], {
      stdio: ["pipe", "pipe", "inherit"],
    });
    this.#ended = once(this.#process, "close");
    createInterface(this.#process.stdout).on("line", (line) => {
      const { id, needsToken, ...rest } = JSON.parse(line);
      if (needsToken) return this.#write({ token: token() });
      if (id === undefined) return Object.assign(this, rest);
      assert.equal(this.#results[id], undefined, `command ${id} has a second result: ${line}`);
      this.#results[id] = rest;
    });
  }

  #write = (message) => this.#process.stdin.write(`${JSON.stringify(message)}\n`);

  /** @returns {number} The command's id. */
  send(type, data = {}) {
    this.#write({ id: ++this.#count, type, data });
    return this.#count;
  }

  /** @returns {Promise<{ seq: number } | { code: string, isOutcomeUnknown: boolean }>} */
  async result(id) {
    if (!this.#results[id]) await this.until(() => this.#results[id]);
    return this.#results[id];
  }

  until = (condition) =>
    until(() => {
      const failure = this.#process.exitCode || this.#process.signalCode;
      return condition() || failure && assert.fail(`the client has ended with ${failure}`);
    });

  close = () => this.#write({ close: true });

  async [Symbol.asyncDispose]() {
    this.#process.kill("SIGKILL");
    await this.#ended;
  }
}
