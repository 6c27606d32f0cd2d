import { button, make } from "./dom.js";
// As a whole, because a restaurant's own text.js may lack the list. Then there is no switch.
import * as text from "./text.js";

const { languages = [], offeredLanguages = () => languages, languageKey, readStorage } = text;

/** A button for each other language, named in that language. */
export const languageSwitch = () =>
  make(
    "span.languages",
    null,
    offeredLanguages().filter((lang) => lang !== text.locale.split("-")[0]).map((lang) => {
      const name = new Intl.DisplayNames(lang, { type: "language" }).of(lang);
      return Object.assign(button(name, () => switchTo(lang)), { lang });
    }),
  );

/** Views take their texts when they are made, so the page is loaded again. @param {string} language */
function switchTo(language) {
  const url = new URL(location.href);
  const isKept = readStorage(() => {
    sessionStorage.removeItem(languageKey);
    localStorage.setItem(languageKey, language);
    return true;
  });
  if (isKept) url.searchParams.delete("lang");
  else url.searchParams.set("lang", language);
  history.replaceState(history.state, "", url);
  location.reload();
}
