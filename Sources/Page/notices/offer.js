import { button, icon, make, toggle } from "../shared/dom.js";
import { reason } from "../shared/http.js";
import { say, sheet } from "../shared/sheet.js";
import { words } from "../shared/text.js";
import { isPossible, ofCircles, ofParticipant, renew, subscribe, wanted } from "./push.js";

/**
 * @import { Entry } from "../shared/entry.js"
 * @import { Session } from "../shared/session.js"
 * @import { Ask, Kind } from "./push.js"
 */

/** What there is to be told. @type {{ order: Kind[], circles: Kind[] }} */
const all = { order: ["choose", "deadline", "placed", "due", "ready"], circles: ["invited", "choose"] };

/**
 * The switches that mean something to the reader, with their texts. `choose` brings the next round at a table, too.
 *
 * @param {"order" | "circles"} topic
 * @param {Session} [session]
 * @returns {[Kind, string][]}
 */
function switches(topic, session) {
  const isSilent = (/** @type {Kind} */ kind) =>
    session?.isAlone && (kind === "deadline" || kind === "choose" && !session.isRound);
  return all[topic].filter((kind) => !isSilent(kind))
    .map((kind) => [kind, words[`notice_${kind === "choose" && session?.isRound ? "round" : kind}`]]);
}

/**
 * @param {Ask} ask
 * @param {"order" | "circles"} topic
 * @param {Kind[]} kinds
 * @returns {Promise<boolean>} Whether it worked. Otherwise the user has been told why.
 */
async function accept(ask, topic, kinds) {
  try {
    if (await subscribe(ask, topic, kinds)) return true;
    say(words.notAllowed);
  } catch (error) {
    say(error instanceof DOMException ? words.noPushes : reason(error));
  }
  return false;
}

/**
 * Shows a switch for each kind of notification.
 *
 * @param {Ask} ask
 * @param {"order" | "circles"} topic
 * @param {Session} [session]
 */
const choose = (ask, topic, session) =>
  sheet(
    words.tellMeWhen,
    () =>
      switches(topic, session).map(([kind, text]) =>
        toggle(text, wanted(topic)?.includes(kind) ?? false, (isOn) => {
          const others = (wanted(topic) ?? []).filter((other) => other !== kind);
          return accept(ask, topic, isOn ? [...others, kind] : others);
        })
      ),
  );

/**
 * A button for being told, and afterwards one for choosing what. Empty if the browser cannot do it; over plain HTTP,
 * where none can, and in an iPhone's tab, it says so.
 *
 * @param {Ask} ask
 * @param {"order" | "circles"} topic
 * @param {string} label
 * @param {Session} [session]
 */
function offer(ask, topic, label, session) {
  const place = make("div.ways");
  const draw = () => {
    const isOn = (wanted(topic) ?? []).length > 0;
    const act = async () => {
      if (isOn) await choose(ask, topic, session);
      else await accept(ask, topic, all[topic]);
      draw();
    };
    place.replaceChildren(
      button([icon("bell"), isOn ? words.youAreTold : label], act),
    );
  };
  if (isPossible) draw();
  else if (!isSecureContext) place.append(make("p.hint", null, session ? words.keepOpen : words.pushesNeedHTTPS));
  // Only iPhones and iPads have this property.
  else if ("standalone" in navigator && !navigator.standalone) {
    place.append(make("p.hint", null, session && `${words.keepOpen} `, words.pushesNeedHomeScreen));
  }
  return place;
}

/** For those who take part in an order. @param {Session} session */
export const offerOfOrder = (session) =>
  offer(ofParticipant(session.entry), "order", session.isRound ? words.tellOfRounds : words.tellWhenReady, session);

/** For somebody whose circles may order. @param {string} tenant */
export const offerOfCircles = (tenant) => offer(ofCircles(tenant), "circles", words.tellOfCircles);

/** Who wants to hear that others are waiting hears of their circles, too, until they choose. @param {string} tenant */
export const renewCircles = (tenant) =>
  renew(ofCircles(tenant), "circles", wanted("circles") ?? (wanted("order")?.includes("choose") ? all.circles : []));

/** Shows what somebody is told of an order. @param {Session} session */
export const chooseNotices = (session) => choose(ofParticipant(session.entry), "order", session);

/** Whether the browser could be told, and its user has not said yet. @param {"order" | "circles"} topic */
export const isUndecided = (topic) => isPossible && Notification.permission !== "denied" && !wanted(topic);

/**
 * Offers it in passing, to somebody who has just chosen and may close the page now.
 *
 * @param {Entry} entry
 */
export function offerInPassing(entry) {
  if (!isUndecided("order")) return;
  say(words.tellLater, {
    label: words.tellMe,
    act: async () => await accept(ofParticipant(entry), "order", all.order) && say(words.youAreTold),
  });
}
