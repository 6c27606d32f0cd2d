/**
 * The page of a set-up link. It creates the restaurant and its first manager, and leads to the desk.
 *
 * @module
 */

import { currencies as currencyOf } from "../../shared/countries.js";
import { button, make } from "../../shared/dom.js";
import { call, reason, Refused, request } from "../../shared/http.js";
import { languageSwitch } from "../../shared/languages.js";
import { readStorage } from "../../shared/text.js";
import { deskPath, deviceName, keepTokenFor, signedInAt } from "../data/device.js";
import { speakDesk, words } from "../data/words.js";
import { currencyField, textField } from "../parts/fields.js";
import { sendForm } from "../parts/form.js";
import { countryField, guessCountry } from "../settings/country.js";
import { proposeZone, proposeZoneOf, zoneField } from "../settings/zone.js";

/** @typedef {import("../../client/api.d.ts").ServerRoutes["POST /v1/setup/check"]["response"]} Checked */

const codeKey = "stonepot:setup-code";
const attemptKey = "stonepot:setup-attempt";

/** Moves the code from the address, where others may see it, to this tab's storage, where it outlives a reload. */
function takeCode() {
  // Chats add punctuation to links.
  const given = /^#([\w-]+)/.exec(location.hash)?.[1];
  history.replaceState(null, "", location.pathname + location.search);
  if (given) readStorage(() => sessionStorage.setItem(codeKey, given));
  return given ?? readStorage(() => sessionStorage.getItem(codeKey));
}

const code = takeCode();

/** A secret of this tab. If an answer is lost, the server gives it again to whoever has this, and to nobody else. */
const attempt = readStorage(() => sessionStorage.getItem(attemptKey)) ??
  crypto.getRandomValues(new Uint32Array(4)).reduce((text, part) => text + part.toString(16).padStart(8, "0"), "");
readStorage(() => sessionStorage.setItem(attemptKey, attempt));

/** @param {string} path @param {object} [body] */
const send = (path, body) =>
  request(path, { method: "POST", headers: { "idempotency-key": attempt }, body: JSON.stringify({ code, ...body }) });

// A new link in the same tab changes only the fragment.
addEventListener("hashchange", () => location.reload());
await speakDesk(guessCountry());
const texts = words.setupLink;

/** @param {string} title @param {...import("../../shared/dom.js").Child} content */
function show(title, ...content) {
  document.title = title;
  const heading = make("h1", { tabIndex: -1 }, title);
  const mark = make("img", { src: new URL("../../design/icon.svg", import.meta.url).href, alt: "" });
  document.querySelector("main")?.replaceChildren(
    make("div.settings.welcome", null, make("header", null, mark, languageSwitch()), heading, ...content),
  );
  heading.focus();
}

/** Says why the link leads nowhere, and how to go on. @param {string} title @param {string} why */
function showEnd(title, why) {
  const desks = signedInAt().map((tenant, _, all) =>
    make(
      "a.button.main",
      { href: deskPath(tenant) + location.search },
      all.length > 1 ? `${texts.openDesk}: ${tenant}` : texts.openDesk,
    )
  );
  /** @param {string} title @param {...import("../../shared/dom.js").Child} content */
  const way = (title, ...content) => make("section.panel", null, make("h2", null, title), ...content);
  show(
    title,
    make("p.hint", null, why),
    desks.length > 0 ? way(texts.signedIn, ...desks) : way(
      texts.setUpBefore,
      make("p", null, texts.otherDevice),
      make("code", null, "sudo stonepot setup --link manager"),
    ),
    way(texts.newLink, make("p", null, texts.newLinkHint), make("code", null, "sudo stonepot setup")),
  );
}

/** @param {unknown} error @returns {boolean} Whether it was about the link, and is shown. */
function showIfEnded(error) {
  const ending = error instanceof Refused && /** @type {Record<string, any>} */ (texts.endings)[error.code];
  if (ending) showEnd(ending.title, ending.why);
  return Boolean(ending);
}

/** A restaurant that is running needs no set-up. @param {string} tenant @param {string} token */
const firstView = (tenant, token) =>
  call(`/v1/tenants/${encodeURIComponent(tenant)}/checklist`, null, token)
    .then(({ isOpen, steps }) => isOpen || steps.menu !== "done" ? "setup" : "orders", () => "orders");

/** @param {Checked} checked */
function showForm({ tenant, currencies }) {
  const needed = { required: true, maxLength: 100 };
  const name = textField("name", texts.name, { ...needed, autocomplete: "organization", value: tenant?.name });
  const owner = textField("ownerName", texts.ownerName, { ...needed, autocomplete: "name" });
  const [country, currency, zone] = [countryField(), currencyField(currencies), zoneField()];
  const usualCurrency = () => currencies.find((code) => code === currencyOf.get(country.get())) ?? "";
  country.set(tenant?.country ?? guessCountry());
  currency.set(tenant?.currency ?? usualCurrency());
  for (const { element } of [country, currency]) element.querySelector("select")?.setAttribute("required", "");
  if (tenant?.timeZone) zone.set(tenant.timeZone);
  proposeZone(zone);
  // The restaurant keeps a place of its own, wherever its owner's device goes.
  zone.element.querySelector("option")?.remove();
  // A restaurant that exists keeps the currency of its prices.
  country.element.addEventListener("change", () => {
    if (tenant || !country.get()) return;
    currency.set(usualCurrency());
    proposeZoneOf(zone, country.get());
  });
  const content = [
    name.element,
    owner.element,
    country.element,
    currency.element,
    zone.element,
    make("small.hint", null, tenant ? texts.check : texts.guessed),
  ];
  const form = sendForm("form.panel", content, texts.begin, async (typed) => {
    const asked = ["name", "ownerName", "country", "currency", "timeZone"];
    const answers = Object.fromEntries(asked.map((one) => [one, typed(one)]));
    try {
      const { token, staff: { tenantId } } = await send("/v1/setup", { ...answers, device: deviceName() });
      keepTokenFor(tenantId, token);
      // For a new restaurant the first step counts as done by now, but it has address and phone, too.
      const view = tenant ? await firstView(tenantId, token) : "setup/restaurant";
      location.replace(`${deskPath(tenantId)}${location.search}#${view}`);
      // The button stays off until the desk is there.
      await new Promise(() => {});
    } catch (error) {
      if (!showIfEnded(error)) throw error;
    }
  });
  const [title, lead] = tenant ? [texts.titleFor(tenant.name), texts.leadFor] : [texts.title, texts.lead];
  show(title, make("p.hint", null, lead), form, make("small.hint", null, texts.once));
}

async function begin() {
  // Without it the link would be used up, and nobody signed in.
  if (!readStorage(signedInAt)) return show(texts.noStorage, make("p", null, texts.noStorageHint));
  if (!code) return showEnd(texts.noCode, texts.noCodeHint);
  try {
    showForm(await send("/v1/setup/check"));
  } catch (error) {
    if (showIfEnded(error)) return;
    show(texts.title, make("p.warning", { role: "alert" }, reason(error)), button(words.tryAgain, begin, "main"));
  }
}

begin();
