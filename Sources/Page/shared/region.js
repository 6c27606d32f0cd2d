// As a whole, because a restaurant's own text.js may be from a release without these formats.
import * as text from "./text.js";

/** Where the restaurant is, for reading typed amounts. @type {{ country?: string }} */
export const region = {};

/** A format for amounts and other numbers. @param {Intl.NumberFormatOptions} [options] */
export const numberFormat = (options) => new Intl.NumberFormat(text.numberLocale ?? text.locale, options);

/**
 * Follows the settings, which may change while the desk is open.
 *
 * @param {string | undefined} country
 * @param {string} [presumed] That of the time zone, for writing only.
 */
export function setDeskCountry(country, presumed) {
  region.country = country;
  text.useFormats?.({ country: country || presumed, isDesk: true });
}
