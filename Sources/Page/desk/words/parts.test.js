import { same } from "../../shared/tests/testing.js";
import all from "./en/all.js";
import hindi from "./hi.js";

for (const [language, whole] of Object.entries({ en: all, hi: hindi })) {
  Deno.test(`each text of ${language}/ is in exactly one part, and no part is left out`, async () => {
    const files = [...Deno.readDirSync(new URL(language, import.meta.url))].filter(({ name }) => name !== "all.js");
    const parts = await Promise.all(files.map(({ name }) => import(`./${language}/${name}`)));
    same(parts.flatMap((part) => Object.keys(part.default)).sort(), Object.keys(whole).sort());
  });
}
