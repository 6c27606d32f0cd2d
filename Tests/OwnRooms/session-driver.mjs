// `Session` behind the interface of driver.js, in Node with the package `ws`.

import { webcrypto } from "node:crypto";
import { createRequire } from "node:module";
import process from "node:process";
import { createInterface } from "node:readline";
import { Session } from "../../Sources/Page/client/session.js";

// Debian 12 has Node 18, where it is no global.
globalThis.crypto ??= webcrypto;

const [url, participantId, needsToken] = process.argv.slice(2);
const print = (line) => console.log(JSON.stringify(line));
let giveToken;

const session = new Session(url, {
  participantId,
  fullState: true,
  WebSocket: createRequire(import.meta.url)("/usr/share/nodejs/ws"),
  token: needsToken && (() => {
    print({ needsToken: true });
    return new Promise((resolve) => giveToken = resolve);
  }),
  onMessage: ({ state }) => state && print({ state }),
  onStatus: (status, refusal) => print({ status, code: refusal?.code }),
});

for await (const line of createInterface(process.stdin)) {
  const { id, type, data, token, close } = JSON.parse(line);
  if (token) giveToken(token);
  else if (close) session.close();
  else {
    session.send(type, data).then(
      (seq) => print({ id, seq }),
      ({ code, isOutcomeUnknown }) => print({ id, code, isOutcomeUnknown }),
    );
  }
}
session.close();
