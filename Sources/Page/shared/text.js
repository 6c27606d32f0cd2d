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

/** For texts, dates and times. Its language is the page's. */
export let locale = "en";

/** For amounts and other numbers, which have no words and so can be written as in any language. */
export let numberLocale = "en";

/**
 * Where the page is read.
 *
 * @typedef {object} Place
 * @property {string} [country] The restaurant's.
 * @property {string} [currency]
 * @property {boolean} [isDesk] Its devices are shared and print for guests, so their own settings come second.
 */

/** @type {Place} */
let place = {};

export const languageKey = "stonepot:language";

/**
 * Uses the requested language, the one that the reader has chosen, or the first available one of the browser's.
 *
 * @param {string | null} wanted
 * @param {Place} [where]
 */
export async function speak(wanted, where) {
  // A link's language is for this browser tab.
  wanted = readStorage(() => {
    if (wanted) sessionStorage.setItem(languageKey, wanted);
    return sessionStorage.getItem(languageKey) ?? localStorage.getItem(languageKey);
  }) ?? wanted;
  const asked = wanted ? [wanted, ...navigator.languages] : navigator.languages;
  const chosen = asked.find((tag) => languages.includes(tag.split("-")[0])) ?? "en";
  const language = chosen.split("-")[0];
  if (language !== "en") Object.assign(words, (await import(`../words/${language}.js`)).default);
  locale = chosen === "hi" ? "hi-IN" : chosen;
  device = wanted?.includes("-") && wanted === chosen ? chosen : navigator.languages[0];
  useFormats(where);
  document.documentElement.lang = locale;
  document.documentElement.dir = isRightToLeft(locale) ? "rtl" : "ltr";
}

/** The tag of the reader's first language, which need not be the page's. @type {string | undefined} */
let device;

/**
 * Writes amounts as the restaurant's country does, like its printed menu, and dates and times as the reader's device
 * does. Each stands in for the other.
 *
 * @param {Place} [where]
 */
export function useFormats(where = {}, tag = device) {
  place = where;
  const language = locale.split("-")[0];
  const own = localeOf(tag);
  const { country } = place;
  const local = country && own.region !== country ? localeOf(`und-${country}`) : own;
  const numbers = local.maximize();
  // Other scripts bring their own digits, signs or direction.
  numberLocale = `${/Latn|Cyrl|Grek/.test(numbers.script ?? "") ? numbers.language : language}-${numbers.region}`;
  if (language !== "en") return;
  // A plain `en` says nothing about the reader.
  const dates = (place.isDesk || own.baseName === "en" ? local : own).maximize();
  const { hour12 } = new Intl.DateTimeFormat(dates, { hour: "numeric" }).resolvedOptions();
  // Browsers and speech recognition have English for few regions, and American English for the rest.
  const region = hour12 || dates.language === "en" ? dates.region : "GB";
  locale = new Intl.DateTimeFormat(`en-${region}`).resolvedOptions().locale;
}

/** Some browsers report a tag that is not valid, such as `en-US@posix`. */
function localeOf(tag = "en") {
  try {
    return new Intl.Locale(tag);
  } catch {
    return new Intl.Locale("en");
  }
}

/** Hindi is offered in India, and to those who have it on their device or have chosen a language before. */
export function offeredLanguages() {
  const { country, currency = "INR" } = place;
  const wantsHindi = (country ? country === "IN" : currency === "INR") ||
    navigator.languages.some((tag) => /^hi\b/.test(tag)) || readStorage(() => localStorage.getItem(languageKey));
  return languages.filter((language) => language !== "hi" || wantsHindi);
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
  const key = `${numberLocale} ${currency} ${isWhole}`;
  let format = formats.get(key);
  if (!format) {
    format = new Intl.NumberFormat(numberLocale, {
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
export const percent = (number) =>
  `${new Intl.NumberFormat(numberLocale, { maximumFractionDigits: 3 }).format(number)} %`;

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
