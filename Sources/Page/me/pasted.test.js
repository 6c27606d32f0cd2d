import { same } from "../shared/tests/testing.js";
import { pastedLink } from "./pasted.js";

Deno.test("only a link to this server is taken from a pasted message", () => {
  const origin = "https://inn.example";
  const link = `${origin}/at/t/me?join#abc`;
  for (const text of [link, `Asha invites you to Family:${link}`, `https://other.example (${link}).`]) {
    same(pastedLink(text, origin), link);
  }
  for (
    const text of ["ABCDE 12345", `${origin}.other.example/`, `${origin}@other.example/`, "javascript:1", "http://["]
  ) {
    same(pastedLink(text, origin), undefined);
  }
});
