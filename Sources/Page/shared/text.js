/**
 * Texts, amounts and times in the reader's language.
 *
 * @module
 */

import en from "../words/en.js";
import { wallTime, zones } from "./days.js";

/** The available languages. English is part of the page. */
export const languages = ["en", "hi"];

/** The page's texts. It has only those of the menu, until all-words.js adds the others. */
export const words = /** @type {import("../words/en.js").Words} */ ({ ...en });

export let locale = "en-IN";

export const languageKey = "stonepot:language";

/**
 * Uses the requested language, the one that the reader has chosen, or the first available one of the browser's.
 *
 * @param {string | null} wanted
 */
export async function speak(wanted) {
  // A link's language is for this browser tab.
  wanted = readStorage(() => {
    if (wanted) sessionStorage.setItem(languageKey, wanted);
    return sessionStorage.getItem(languageKey) ?? localStorage.getItem(languageKey);
  }) ?? wanted;
  const asked = wanted ? [wanted, ...navigator.languages] : navigator.languages;
  const chosen = asked.find((tag) => languages.includes(tag.split("-")[0])) ?? "en";
  const language = chosen.split("-")[0];
  if (language !== "en") Object.assign(words, (await import(`../words/${language}.js`)).default);
  locale = chosen.includes("-") ? chosen : `${language}-IN`;
  document.documentElement.lang = locale;
  document.documentElement.dir = isRightToLeft(locale) ? "rtl" : "ltr";
}

/**
 * Some browsers disable storage.
 *
 * @template Value
 * @param {() => Value} read
 */
export function readStorage(read) {
  try {
    return read();
  } catch {
    return undefined;
  }
}

/** @param {string} tag */
function isRightToLeft(tag) {
  const locale = /** @type {any} */ (new Intl.Locale(tag));
  return (locale.getTextInfo?.() ?? locale.textInfo)?.direction === "rtl";
}

/** @type {Map<string, Intl.NumberFormat>} */
const formats = new Map();

/**
 * An amount in major units, without decimals if it is whole.
 *
 * @param {number} amount
 * @param {string} currency
 */
export function money(amount, currency) {
  const isWhole = Number.isInteger(amount);
  const key = `${locale} ${currency} ${isWhole}`;
  let format = formats.get(key);
  if (!format) {
    format = new Intl.NumberFormat(locale, {
      style: "currency",
      currency,
      currencyDisplay: "narrowSymbol",
      ...(isWhole ? { minimumFractionDigits: 0, maximumFractionDigits: 0 } : {}),
    });
    formats.set(key, format);
  }
  return format.format(amount);
}

/** @param {number} number */
export const percent = (number) => `${new Intl.NumberFormat(locale, { maximumFractionDigits: 3 }).format(number)} %`;

/** @param {readonly string[]} names */
export const names = (names) => new Intl.ListFormat(locale, { type: "conjunction" }).format(names);

/**
 * A dish's choices in one line.
 *
 * @param {Pick<import("../client/stonepot.d.ts").Item, "size" | "options" | "customization">} item
 */
export const wishes = ({ size, options = [], customization }) =>
  [size, ...options.map(({ name }) => name), customization].filter(Boolean).join(" · ");

/** @param {number} time */
export const dayAndTime = (time) =>
  new Intl.DateTimeFormat(locale, { dateStyle: "medium", timeStyle: "short", timeZone: zones.shown || undefined })
    .format(time);

/** With the zone's name if the device shows another time, so that nobody misses a deadline. @param {number} time */
export function clock(time) {
  const { device, shown } = zones;
  const isElsewhere = device && shown && wallTime(time, device) !== wallTime(time, shown);
  return new Intl.DateTimeFormat(locale, {
    timeZone: shown || undefined,
    ...isElsewhere ? { hour: "numeric", minute: "2-digit", timeZoneName: "short" } : { timeStyle: "short" },
  }).format(time);
}

/** The first number of a text, for a link that calls it. @param {string} phone Such as `(080) 4123-4567, 4123 4568`. */
export const dialled = (phone) => phone.match(/[+(\d][\d\s().-]*/)?.[0].replace(/[^+\d]/g, "") ?? "";
