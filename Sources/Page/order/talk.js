import { OrderTalk } from "../conversation/panel.js";
import { addWords } from "../shared/all-words.js";
import english from "../words/en/conversation.js";
import { go } from "./begin.js";

/**
 * @import { Plan } from "../fulfilment/plan.js"
 * @import { Session } from "../shared/session.js"
 */

/** @type {OrderTalk | undefined} */
let panel;

/**
 * Opens the order's one panel for conversations.
 *
 * @param {Session} session
 * @param {Plan} plan
 * @param {{ host: string }} provider
 * @param {HTMLElement} opener
 */
export async function openPanel(session, plan, provider, opener) {
  await addWords({ conversation: english });
  /** @param {string} sessionId */
  const goOn = (sessionId) => go(session.restaurant, { sessionId, tenantId: session.entry.tenantId }, { talks: true });
  panel ??= document.body.appendChild(new OrderTalk(session, plan, provider, opener, goOn));
  panel.open();
}
