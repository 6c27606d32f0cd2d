import { button, icon, make, toggle } from "../shared/dom.js";
import { reason } from "../shared/http.js";
import { say, sheet } from "../shared/sheet.js";
import { words } from "../shared/text.js";
import { isPossible, ofCustomer, ofParticipant, subscribe, wanted } from "./push.js";

/**
 * @import { Entry } from "../shared/entry.js"
 * @import { Ask, Kind } from "./push.js"
 */

/** What there is to be told. @type {{ order: Kind[], circles: Kind[] }} */
const all = { order: ["choose", "deadline", "placed", "due", "ready"], circles: ["invited", "choose"] };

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
 */
const choose = (ask, topic) =>
  sheet(
    words.tellMeWhen,
    () =>
      all[topic].map((kind) =>
        toggle(words[`notice_${kind}`], wanted(topic)?.includes(kind) ?? false, (isOn) => {
          const others = (wanted(topic) ?? []).filter((other) => other !== kind);
          return accept(ask, topic, isOn ? [...others, kind] : others);
        })
      ),
  );

/**
 * A button for being told, and afterwards one for choosing what. Empty if the browser cannot do it.
 *
 * @param {Ask} ask
 * @param {"order" | "circles"} topic
 * @param {string} label
 */
function offer(ask, topic, label) {
  const place = make("div.ways");
  const draw = () => {
    const isOn = (wanted(topic) ?? []).length > 0;
    const act = async () => {
      if (isOn) await choose(ask, topic);
      else await accept(ask, topic, all[topic]);
      draw();
    };
    place.replaceChildren(
      button([icon("bell"), isOn ? words.youAreTold : label], act),
    );
  };
  if (isPossible) draw();
  return place;
}

/** For those who take part in an order. @param {Entry} entry */
export const offerOfOrder = (entry) => offer(ofParticipant(entry), "order", words.tellWhenReady);

/** For a customer whose circles may order. @param {string} tenant */
export const offerOfCircles = (tenant) => offer(ofCustomer(tenant), "circles", words.tellOfCircles);

/** For circles that were saved from orders, and have those orders' subscriptions. @param {Ask} ask */
export const offerOfSavedCircles = (ask) => offer(ask, "order", words.tellOfCircles);

/** Shows what somebody is told of an order. @param {Entry} entry */
export const chooseNotices = (entry) => choose(ofParticipant(entry), "order");

/**
 * Offers it in passing, to somebody who has just chosen and may close the page now.
 *
 * @param {Entry} entry
 */
export function offerInPassing(entry) {
  if (!isPossible || Notification.permission === "denied" || wanted("order")) return;
  say(words.tellLater, {
    label: words.tellMe,
    act: async () => await accept(ofParticipant(entry), "order", all.order) && say(words.youAreTold),
  });
}
