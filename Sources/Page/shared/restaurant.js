/**
 * @import { Item } from "../client/stonepot.d.ts"
 * @import { Choice, Dish } from "./dishes.js"
 */

/**
 * @typedef {object} Restaurant
 * @property {string} tenant
 * @property {string} name
 * @property {string} path The page's path, ending with a slash.
 * @property {boolean} isSample Whether this is the built-in sample menu.
 * @property {boolean} letsGuestsBegin Whether visitors may start an order.
 * @property {{ currency: string, dishes: Dish[], includedTaxes?: { name: string, rate: number }[] }} menu
 * @property {About} about
 * @property {string} [country] The one that it has set, or else that of its time zone.
 * @property {"eachRound"} [defaultTablesPay] In a store from before 0.3.0.
 * @property {PaymentRules} [payments] Missing if guests do not pay here.
 */

/**
 * What the restaurant has set for its page.
 *
 * @typedef {object} About
 * @property {string} [address] One or several lines.
 * @property {string} [phone]
 * @property {string} [logo] The address of a picture.
 * @property {string} [colour] Such as `#b3261e`.
 * @property {string} [country]
 * @property {string} [timeZone]
 * @property {import("./hours.js").Hours[]} [openingHours]
 * @property {{ from: string, to?: string }[]} [closedDates]
 * @property {import("../client/fulfilment.js").Service} [service]
 * @property {number} [pausedUntil]
 */

/**
 * What the menu needs from its page.
 *
 * @typedef {object} Shop
 * @property {Restaurant} restaurant
 * @property {string} currency
 * @property {Item[]} mine The reader's items.
 * @property {(dish: Dish, choice: Choice) => unknown} add
 * @property {(item: Item, quantity: number) => void} setQuantity
 */

/** @typedef {import("../client/api.d.ts").PaymentWay} Way */

/**
 * The restaurant's rules for payments.
 *
 * @typedef {object} PaymentRules
 * @property {Way[]} ways
 * @property {"finalized" | "paid" | "vouched"} kitchenBegins
 * @property {"host" | "cancel"} unpaid What happens to shares that are not paid in time.
 * @property {number} minutes How long guests have.
 */

export {};
