import { isLocalNetwork, isLoopback } from "../loopback.js";
import { same } from "./testing.js";

const found = (/** @type {string} */ hosts) => hosts.split(" ").filter((host) => isLoopback(`http://${host}:1999/#x`));

Deno.test("a loopback address is known in each of its spellings", () => {
  const hosts = "127.0.0.1 127.255.3.4 127.1 localhost LocalHost. inn.localhost [::1] [0:0::1] 0.0.0.0 [::] " +
    "[::ffff:127.0.0.1]";
  same(found(hosts), hosts.split(" "));
});

Deno.test("other addresses, and what is none, get no note", () => {
  same(found("192.168.1.127 128.0.0.1 127.0.0.1.example localhost.example notlocalhost [::11] [fe80::1] a.local"), []);
  same([isLoopback(""), isLoopback("https://inn.example/127.0.0.1#localhost")], [false, false]);
});

Deno.test("only private addresses are in the local network", () => {
  const local = ["10.0.0.1", "172.16.0.1", "172.31.9.9", "192.168.1.5", "inn.local"];
  const others = ["110.0.0.1", "172.15.0.1", "172.32.0.1", "192.168.1.5.example", "inn.local.example", "127.0.0.1", ""];
  same([...local, ...others].filter((host) => isLocalNetwork(`http://${host}:1999/`)), local);
});
