import cases from "../../../../Tests/Support/postal-codes.json" with { type: "json" };
import { areaOf } from "../address.js";
import { same } from "./testing.js";

Deno.test("a postal code is in the area with the most specific entry, as on the server", () => {
  for (const { entries, code, match } of cases) {
    const areas = entries.map((entry) => ({ pincodes: [entry], fee: 0, minimum: 0 }));
    same([code, areaOf(areas, code)?.pincodes[0]], [code, match]);
  }
});
