import { areaOf } from "../../../shared/address.js";
import { button, make, write } from "../../../shared/dom.js";
import { attempt } from "../../../shared/sheet.js";
import { clock, dayAndTime, money } from "../../../shared/text.js";
import { ask } from "../../data/api.js";
import { addressParts } from "../../data/customers.js";
import { settings } from "../../data/settings.js";
import { words } from "../../data/words.js";

/**
 * @import { OrderType } from "../../../client/fulfilment.js"
 * @import { Customer } from "../../data/customers.js"
 */

const types = /** @type {const} */ (["takeaway", "delivery", "dine-in"]);
const quarter = 15 * 60_000;

/** The quarters of an hour of the next two days. The first six hours need no date. */
function timeOptions() {
  const first = (Math.ceil(Date.now() / quarter) + 1) * quarter;
  return Array.from({ length: 2 * 24 * 4 }, (_, index) => {
    const time = first + index * quarter;
    return make("option", { value: `${time}` }, index < 6 * 4 ? clock(time) : dayAndTime(time));
  });
}

/** Where and when an order that staff take is wanted. */
export class Destination {
  /** @type {OrderType} */
  #type = types[0];
  /** @type {Customer | undefined} */
  #customer;
  #buttons = types.map((type) => button(words[`type_${type}`], () => this.choose(type)));
  #parts = addressParts.map((name) =>
    make("input", { name, autocomplete: "off", maxLength: 120, required: name === "street" })
  );
  #note = make("input", { name: "note", autocomplete: "off", maxLength: 200 });
  #terms = make("p.wide.hint", { role: "status" });
  #currency;
  #saves = make("input", { type: "checkbox" });
  #saving = make("label.saves", { hidden: true }, this.#saves, words.keepAddress);
  #address = make(
    "fieldset.pair",
    { "aria-label": words.address, oninput: () => this.#addressChanged() },
    ...this.#parts.map((input, index) => make("label", null, words[addressParts[index]], input)),
    this.#terms,
    make("label.wide", null, words.counterNote, this.#note),
    this.#saving,
  );
  #table = make("select", { name: "table" }, make("option", { value: "" }, words.noTable));
  #seat = make("label", null, words.counterTable, this.#table);
  #time = make("select", { name: "wantedAt" }, make("option", { value: "" }, words.rightNow), ...timeOptions());
  #when = make("label", null, words.counterTime, this.#time);
  element = make(
    "section",
    null,
    make("div.chips", { role: "group", "aria-label": words.counterType }, ...this.#buttons),
    this.#address,
    this.#seat,
    this.#when,
  );

  /** @param {string} currency */
  constructor(currency) {
    this.#currency = currency;
    this.#addressChanged();
    this.choose(this.#type);
    attempt(async () => {
      /** @type {{ invitations: { table: string }[] }} */
      const { invitations } = await ask("/tables");
      const tables = invitations.map(({ table }) => table).sort(new Intl.Collator("en", { numeric: true }).compare);
      this.#table.append(...tables.map((table) => make("option", { value: table }, words.atTable(table))));
      this.choose(this.#type);
    });
  }

  /** @param {OrderType} type */
  choose(type) {
    this.#type = type;
    for (const [index, one] of this.#buttons.entries()) one.setAttribute("aria-pressed", `${types[index] === type}`);
    this.#address.hidden = this.#address.disabled = type !== "delivery";
    this.#seat.hidden = type !== "dine-in" || this.#table.length === 1;
    this.#when.hidden = type === "dine-in";
  }

  /** Fills in a customer's stored address. @param {Customer} [customer] Left out: it is not the last one after all. */
  know(customer) {
    if (customer?.deliveryAddress || !this.#isOther()) {
      for (const [index, part] of addressParts.entries()) {
        this.#parts[index].value = customer?.deliveryAddress?.[part] ?? "";
      }
    }
    this.#customer = customer;
    this.#saves.checked = !customer?.deliveryAddress;
    this.#addressChanged();
  }

  /** Fills in the address of an earlier order, unless there is one. @param {Customer["deliveryAddress"]} address */
  suggest(address) {
    if (this.#parts.some(({ value }) => value)) return;
    for (const [index, part] of addressParts.entries()) this.#parts[index].value = address?.[part] ?? "";
    this.#addressChanged();
  }

  #typed = () => Object.fromEntries(this.#parts.map(({ name, value }) => [name, value.trim() || undefined]));

  /** Whether the address is not the customer's stored one. */
  #isOther() {
    const typed = this.#typed();
    return addressParts.some((part) => typed[part] !== this.#customer?.deliveryAddress?.[part]);
  }

  /** The server refuses staff no address, so they must see beforehand what it means. */
  #addressChanged() {
    this.#saving.hidden = !this.#customer || !this.#isOther();
    // The settings may arrive after the form has opened.
    const areas = settings.service?.deliveryAreas ?? [];
    if (areas.length === 0) return;
    const { pincode } = this.#typed();
    const area = areaOf(areas, pincode);
    const amount = (/** @type {number} */ value) => money(value, this.#currency);
    const terms = area && words.areaTerms(amount(area.fee), area.minimum > 0 ? amount(area.minimum) : undefined);
    write(this.#terms, terms ?? (pincode ? words.outsideAreas : words.areaUnknown));
    this.#terms.classList.toggle("warning", Boolean(pincode) && !area);
  }

  /** A known customer's address changes only if staff say so. A new one gets it with the order. */
  async saveAddress() {
    if (this.#type !== "delivery" || !this.#customer || this.#saving.hidden || !this.#saves.checked) return;
    const { phone, addresses } = this.#customer;
    const addressLabel = addresses.find(({ isDefault }) => isDefault)?.label;
    await ask("/customers", { body: { phone, deliveryAddress: this.#typed(), addressLabel } });
  }

  get wanted() {
    const orderType = this.#type;
    if (orderType === "dine-in") return { orderType, table: this.#table.value || undefined };
    const contact = { deliveryAddress: this.#typed(), note: this.#note.value.trim() || undefined };
    return { orderType, wantedAt: Number(this.#time.value) || undefined, ...orderType === "delivery" && { contact } };
  }
}
