import { same } from "../../shared/tests/testing.js";
import { isAllergy, otherAllergies } from "./allergies.js";

Deno.test("allergies are known in English and Hindi, also when they are misspelled", () => {
  const notes = [
    "No peanuts, allergy.",
    "ALLERGIC to egg",
    "alergy: milk",
    "elergy hai",
    "coeliac",
    "lactose intolerant",
    "she carries an EpiPen",
    "nut-free please",
    "don’t add cashews",
    "Gluten free",
    "moongfali mat dalna",
    "bina kaju",
    "मूंगफली से एलर्जी है",
    "ऐलर्जी",
    "अलरजी है",
    "मूँगफली नहीं",
    "बिना काजू",
    "तिल न डालें",
  ];
  same(notes.filter((note) => !isAllergy(note)), []);
});

Deno.test("other wishes are no allergies", () => {
  const notes = ["", "less spicy", "no onions", "extra peanuts", "I want nuts", "no coconut", "not in 10 minutes"];
  same([...notes, "प्याज़ नहीं", "काजू ज़्यादा", "मिर्च कम"].filter((note) => isAllergy(note)), []);
});

Deno.test("an allergy outlives its line, and holds for the table's other rounds", () => {
  /** @param {string} [customization] @param {string} [addedBy] */
  const line = (customization, addedBy) => ({ dishName: "Dal", quantity: 1, price: 1, customization, addedBy });
  const order = {
    items: [line("no nuts")],
    changes: [{ at: 0, reason: "Sold out", before: line("egg allergy", "Mia"), after: line() }],
    contact: { note: "allergic to dogs" },
  };
  const round = { items: [line("no nuts"), line("spicy"), line("coeliac", "Sam"), line("coeliac", "Sam")] };
  same(otherAllergies(order, [round]), [
    { note: "egg allergy", name: "Mia" },
    { note: "coeliac", name: "Sam" },
    { note: "allergic to dogs" },
  ]);
});
