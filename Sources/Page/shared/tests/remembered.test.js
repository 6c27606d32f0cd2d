import { keepContact, withoutBorrowed } from "../remembered.js";
import { emptyStorage, same } from "./testing.js";

Deno.test("another member's address or rider's note does not become this browser's own", () => {
  emptyStorage();
  /** @param {string} street @param {string} [note] */
  const at = (street, note) => ({ name: "Ravi", deliveryAddress: { street }, note });
  const borrowed = at("7 Lake View", "Door code 4711");
  same(withoutBorrowed(borrowed, borrowed), { name: "Ravi" });
  keepContact(at("1 Hill Road"));
  same(withoutBorrowed(at("7 lake view, by the temple"), borrowed), at("1 Hill Road"));
  same(withoutBorrowed(at("8 Lake View", "Door code 4711"), borrowed), at("8 Lake View"));
  same(withoutBorrowed(at("2 Park Lane", "Ring"), borrowed), at("2 Park Lane", "Ring"));
});
