import { same } from "./shared/tests/testing.js";

/** What browsers have only over HTTPS and on loopback, where tests run. On a local network the pages lack it. */
const secure = new RegExp(
  "crypto\\.(randomUUID|subtle)|\\b(caches|cookieStore|audioWorklet|Notification)\\.\\w|show\\w+FilePicker|" +
    "navigator\\.(canShare|clipboard|credentials|geolocation|locks|mediaDevices|serviceWorker|share|storage|wakeLock)",
);

/** Each does without it, or says why it cannot. */
const prepared = [
  "app.js",
  "conversation/microphone.js",
  "conversation/talk.js",
  "desk/desk.js",
  "desk/orders/awake.js",
  "invite/invite.js",
  "notices/offer.js",
  "notices/push.js",
  "shared/dictation/microphone.js",
  "visits/browser.js",
  "worker.js",
];

const root = new URL(".", import.meta.url);

/** @returns {string[]} */
const scripts = (folder = "") =>
  [...Deno.readDirSync(new URL(folder, root))].flatMap(({ name, isDirectory }) =>
    isDirectory ? scripts(`${folder}${name}/`) : /(?<!\.test|^testing)\.js$/.test(name) ? [folder + name] : []
  );

Deno.test("only files that are prepared for plain HTTP use what needs a secure context", () => {
  same(scripts().filter((path) => secure.test(Deno.readTextFileSync(new URL(path, root)))).sort(), prepared);
});
