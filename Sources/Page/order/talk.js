import { OrderTalk } from "../conversation/panel.js";
import { addWords } from "../shared/all-words.js";
import { enterCircle } from "../shared/entry.js";
import { attempt } from "../shared/sheet.js";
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
  /** @param {import("../conversation/talk.js").Next} next */
  const goOn = (next) =>
    "circleId" in next
      ? attempt(() => moveToCircle(session, next.circleId))
      : go(session.restaurant, { sessionId: next.sessionId, tenantId: session.entry.tenantId }, { talks: true });
  panel ??= document.body.appendChild(new OrderTalk(session, plan, provider, opener, goOn));
  panel.open();
}

/** An order that the guest has begun alone ends, and its dishes come along. @param {Session} session @param {string} circle */
async function moveToCircle({ restaurant, room, isAlone, mine }, circle) {
  const entry = await enterCircle(restaurant.tenant, circle);
  const isLeftBehind = isAlone && room.me !== undefined && room.order?.status === "active";
  if (isLeftBehind) await room.do("cancel");
  go(restaurant, entry, { talks: true, again: isLeftBehind ? mine : [] });
}
