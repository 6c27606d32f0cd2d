import { same } from "../../shared/tests/testing.js";
import { withCopies } from "./copies.js";

/** @param {string} name @returns {import("../../shared/dishes.js").Dish} */
const dishWith = (name) => ({
  id: name,
  name: "Dal",
  type: "veg",
  price: 100,
  available: true,
  options: [],
  optionGroups: [{ name, options: [{ name: "Plain", price: 0 }] }],
});

Deno.test("a renamed choice replaces the old one only if it is copied to the dishes with that", () => {
  const copy = { name: "Bread", before: "Rice", isFor: () => true };
  /** @param {boolean} addsNothing */
  const names = (addsNothing) =>
    withCopies(dishWith("Rice"), dishWith("Bread"), [{ ...copy, addsNothing }]).optionGroups?.map(({ name }) => name);
  same([names(false), names(true)], [["Rice", "Bread"], ["Bread"]]);
});
