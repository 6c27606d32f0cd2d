import { same } from "../shared/tests/testing.js";
import hindi from "../words/hi/after.js";

Deno.test("the page and the notifications have the same words for common reasons", () => {
  const swift = Deno.readTextFileSync(new URL("../../Restaurant/RecordTypes/CommonReason.swift", import.meta.url));
  const all = (/** @type {RegExp} */ pattern) => [...swift.matchAll(pattern)].map(([, text]) => text);
  const reasons = all(/case \w+ = "(.+)"/g);
  same(reasons.length > 0, true);
  same(reasons.map((reason) => hindi.commonReason?.(reason)), all(/case \.\w+: "(.+)"/g));
});
