import { same } from "../tests/testing.js";
import { removeFromNote } from "./notes.js";

Deno.test("a dish that the guest confirms leaves its neighbour's note, and nothing else does", () => {
  /** @type {[string | undefined, string, string | undefined][]} */
  const rows = [
    ["drei Radler", "drei Radler", undefined],
    ["no kale onion salad", "onion salad", "no kale"],
    ["» hold the ghee, zwei Radler, mild", "zwei Radler", "» hold the ghee, mild"],
    ["» Radler\n⚠ allergic to Radler", "Radler", "⚠ allergic to Radler"],
    ["no Radlermaß", "Radler", "no Radlermaß"],
    [undefined, "Radler", undefined],
  ];
  for (const [note, words, rest] of rows) same(removeFromNote(note, words), rest);
});
