import { same } from "../../shared/tests/testing.js";
import { mergeDish, nameKey } from "./merge.js";

/** @import { Dish, Option } from "../../shared/dishes.js" */

const [plain, jeera, ghee] = [{ name: "Plain", price: 0 }, { name: "Jeera", price: 30 }, { name: "Ghee", price: 40 }];

/** @param {Option[]} options @returns {Dish} */
const dal = (...options) => ({
  id: "dal",
  name: "Dal",
  type: "veg",
  price: 100,
  available: true,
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
