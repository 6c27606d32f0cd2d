import { same } from "../../shared/tests/testing.js";
import { lastSaved, mergeDish, nameKey, plainGroup } from "./merge.js";

/** @import { Dish, Option } from "../../shared/dishes.js" */

const [plain, jeera, ghee] = [{ name: "Plain", price: 0 }, { name: "Jeera", price: 30 }, { name: "Ghee", price: 40 }];

/** @param {Option[]} options @returns {Dish} */
const dal = (...options) => ({
  id: "dal",
  name: "Dal",
  type: "veg",
  price: 100,
  available: true,
  options: [],
  optionGroups: [{ name: "Rice", min: 1, max: 1, options }],
});
const before = dal(plain, jeera);

Deno.test("a new option and another manager's price both stay", () => {
  const { dish, clashes } = mergeDish(before, dal(plain, jeera, ghee), dal(plain, { ...jeera, price: 35 }));
  same([dish.optionGroups?.[0].options.map(({ price }) => price), clashes], [[0, 35, 40], []]);
});

Deno.test("changes that cannot both stay are a clash", () => {
  const sizes = [{ name: "Half", price: 100 }, { name: "Full", price: 180 }];
  /** @type {[Dish, Dish, string][]} */
  const cases = [
    [dal(plain, { ...jeera, price: 35 }), dal(plain), "optionGroups"],
    [dal(plain, jeera, ghee), dal(jeera, plain), "optionGroups"],
    [{ ...before, diet: "vegan" }, { ...before, type: "non-veg" }, "kind"],
    [{ ...before, price: 110 }, { ...before, sizes }, "prices"],
  ];
  for (const [mine, theirs, part] of cases) {
    same(mergeDish(before, mine, theirs).clashes, [part]);
    same(mergeDish(before, theirs, mine).clashes, [part]);
  }
});

Deno.test("names differ by their vowel signs, but not by case or blanks", () => {
  same([nameKey("दाल") === nameKey("दिल"), nameKey("Mom’s  Dal") === nameKey("mom's dal")], [false, true]);
});

Deno.test("only a choice of any options loses its upper limit", () => {
  const options = [plain, jeera, ghee];
  const rules = [{ min: 2, max: 3 }, { min: 0, max: 5 }, { min: 0, max: 3 }, { min: 0 }, { min: 1 }];
  same(rules.map((rule) => plainGroup({ name: "Sides", options, ...rule }).max ?? "all"), [3, 5, "all", "all", 3]);
});

Deno.test("changes count from a save that was stored without an answer", () => {
  const dearer = { ...before, price: 120 };
  const stored = { ...dearer, description: "By another manager" };
  const { dish, clashes } = mergeDish(lastSaved(before, [dearer, before], stored) ?? before, before, stored);
  same([dish.price, dish.description, clashes], [100, "By another manager", []]);
  same(lastSaved(before, [dearer], before)?.price, 100);
  same([lastSaved(undefined, [before, dearer], stored)?.price, lastSaved(undefined, [dearer], undefined)], [120, null]);
});
