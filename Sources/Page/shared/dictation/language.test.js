import { same } from "../tests/testing.js";
import { spokenLanguage } from "./language.js";

Deno.test("the spoken language is the chosen one, else the device's, and else left to the server", () => {
  /** @type {[string, boolean, string, string | undefined][]} */
  const rows = [
    ["en", false, "en-IN", "en"],
    ["hi", false, "hi", "hi"],
    ["hi", true, "en-IN", "hi"],
    ["en", true, "de-DE", "en"],
    ["en", false, "de-DE", "de"],
    ["en", false, "ta-IN", undefined],
    ["en", false, "nb-NO", undefined],
  ];
  for (const [page, isChosen, device, spoken] of rows) same(spokenLanguage({ page, isChosen, device }), spoken);
});
