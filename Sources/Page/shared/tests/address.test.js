import { areaOf } from "../address.js";
import { same } from "./testing.js";

/** @type {{ entries: string[], code: string, match?: string }[]} */
const cases = JSON.parse(
  Deno.readTextFileSync(new URL("../../../../Tests/Support/postal-codes.json", import.meta.url)),
);

Deno.test("a postal code is in the area with the most specific entry, as on the server", () => {
  for (const { entries, code, match } of cases) {
    const areas = entries.map((entry) => ({ pincodes: [entry], fee: 0, minimum: 0 }));
    same([code, areaOf(areas, code)?.pincodes[0]], [code, match]);
  }
});
