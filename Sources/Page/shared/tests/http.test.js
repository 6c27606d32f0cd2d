import hindi from "../../words/hi.js";
import { reason, Refused, request, Unanswered, withAffinity } from "../http.js";
import { words } from "../text.js";
import { same } from "./testing.js";

/** @param {string} detail */
const invalid = (detail) => new Refused({ code: "invalid_field", detail });

Deno.test("a refusal is explained in the reader's language, without the names that programs use", () => {
  const old = new Refused({ code: "version_mismatch", detail: "there is no such record, and If-Match asks for one" });
  same(reason(old), "Someone else has just changed this. Please review it.");
  same(reason(invalid("taxNumber must have 1 to 64 characters")), "Tax number must have 1 to 64 characters");
  same(reason(invalid("tax.rates[1].rate must be at most 100"), "Tax"), "Tax must be at most 100");
  same(reason(invalid("a kitchen that begins at once cannot cancel")), "A kitchen that begins at once cannot cancel");
  const gone = new Refused({ code: "invalid_item", detail: "data.dishName is not on the menu" });
  same(reason(gone), "This dish is not on the menu");
  const english = { ...words };
  try {
    Object.assign(words, hindi);
    same(reason(old), hindi.problems?.version_mismatch);
    same(reason(invalid("upi.address must be like spicegarden@okbank")), hindi.fieldRules?.["upi.address"]);
    same(reason(new Unanswered(true)), hindi.noReply);
  } finally {
    Object.assign(words, english);
  }
});

Deno.test("every refusal that has English words has Hindi ones", () => {
  for (const part of /** @type {const} */ (["problems", "fieldRules", "fieldNames"])) {
    same(Object.keys(words[part]).filter((key) => !hindi[part]?.[key]).join(), "");
  }
});

Deno.test("a proxy's page and a request that hangs are explained, too", async () => {
  const real = globalThis.fetch;
  /** @param {typeof fetch} answer */
  const said = (answer) => {
    globalThis.fetch = answer;
    return request("/", { method: "PUT" }, 0).then(() => "accepted", (error) => reason(error));
  };
  try {
    same(await said(() => Promise.resolve(new Response("<h1>Bad Gateway", { status: 502 }))), words.noReply);
    same(await said(() => Promise.resolve(new Response("<h1>Too large", { status: 413 }))), words.problems.too_large);
    same(
      await said((_, options) => new Promise((_, reject) => options?.signal?.addEventListener("abort", reject))),
      words.noReply,
    );
  } finally {
    globalThis.fetch = real;
  }
});

Deno.test("a request names its restaurant for load balancers, unless that is the only one", () => {
  same(withAffinity("/v1/guests", "/at/inn/"), "/v1/guests?affinity=inn");
  same(withAffinity("/v1/rooms/r/bill?a=b", "/at/inn/order/r"), "/v1/rooms/r/bill?a=b&affinity=inn");
  same(withAffinity("/v1/restaurants/inn/times", "/at/inn/"), "/v1/restaurants/inn/times");
  same(withAffinity("/v1/guests", "/order/r"), "/v1/guests");
});
