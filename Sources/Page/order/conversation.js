/**
 * Offers a conversation with the restaurant's voice agent, and loads it when it is opened.
 *
 * @module
 */

import { button } from "../shared/dom.js";
import { loaded } from "../shared/sheet.js";
import { words } from "../shared/text.js";

/**
 * @import { OrderTalk } from "../conversation/panel.js"
 * @import { Plan } from "../fulfilment/plan.js"
 * @import { Session } from "../shared/session.js"
 */

/**
 * @param {HTMLElement} place
 * @param {{ host: string }} provider
 * @param {Plan} plan
 * @param {Session | undefined} session There is none on the restaurant's page.
 * @param {(wish: import("./begin.js").Wish) => unknown} begin Opens an order from there.
 */
export function offer(place, provider, plan, session, begin) {
  /** @type {OrderTalk | undefined} */
  let panel;
  const open = async () => {
    if (!session) return begin({ talks: true });
    const file = await loaded(import("../conversation/panel.js"));
    if (!file) return;
    await file.prepare();
    panel ??= document.body.appendChild(new file.OrderTalk(session, plan, provider, opener));
    panel.open();
  };
  const opener = button(words.talk, open, "main");
  place.append(opener);
  if (session?.wantsToTalk) open();
}
