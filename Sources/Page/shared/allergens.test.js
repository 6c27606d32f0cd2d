import { allergensIn } from "./allergens.js";
import { same } from "./tests/testing.js";

Deno.test("a note names common allergens, and those of the menu in its own language", () => {
  /** @type {[string, string[]][]} */
  const rows = [
    ["Nuts will kill me, and so will sesame", ["nuts", "sesame"]],
    ["ten minutes later, with coconut", []],
    ["bitte keine ERDNÜSSE!", ["erdnüsse"]],
    ["ohne Eier", ["ei"]],
    ["klein, bitte", []],
  ];
  for (const [note, found] of rows) same(allergensIn(note, ["Erdnüsse", "Ei", "A"]), found);
});
