/**
 * Set-up links, with which owners set their restaurants up in the browser.
 *
 * @module
 */

import { copyButton } from "../invite/invite.js";
import { confirm } from "../shared/confirm.js";
import { make } from "../shared/dom.js";
import { Refused } from "../shared/http.js";
import { loopbackNote } from "../shared/loopback.js";
import { say, sheet } from "../shared/sheet.js";
import { reason, send } from "./api.js";

/** Asks which restaurant a link is for, and shows it. */
export async function addRestaurant() {
  try {
    /** @type {{ restaurants: { id: string, name: string, hasManager: boolean }[] }} */
    const { restaurants } = await send("/v1/setup");
    const choice = make(
      "select",
      null,
      make("option", { value: "" }, "a new restaurant"),
      ...restaurants.map(({ id, name, hasManager }) =>
        make("option", { value: id }, `${name} (${id}), ${hasManager ? "one more manager" : "no manager is signed in"}`)
      ),
    );
    const isSure = await confirm(
      "Add a restaurant",
      [
        "You get a link for its owner, who sets the restaurant up in the browser and becomes its manager.",
        restaurants.length > 0 && make("label.choice", null, "For", choice),
      ],
      "Create the link",
      "Leave it",
    );
    if (isSure) await show(await send("/v1/setup-links", { method: "POST", body: { tenantId: choice.value } }));
  } catch (error) {
    const hasNoRecords = error instanceof Refused && error.code === "not_found";
    say(hasNoRecords ? "This process serves no restaurants. Open this page at a gateway with a store." : reason(error));
  }
}

/** @param {{ url: string, qr: string }} created */
function show({ url, qr }) {
  const link = make("output.setup-link", null, url);
  return sheet("The set-up link", () => [
    make("p", null, "Send it to the owner only. It works once, within 24 hours, and cannot be shown again."),
    loopbackNote(url),
    make("img.setup-code", { src: `data:image/svg+xml,${encodeURIComponent(qr)}`, alt: "The link as a QR code" }),
    link,
    make("div.ways", null, copyButton(link)),
  ]);
}
