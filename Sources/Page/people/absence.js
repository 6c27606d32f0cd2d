import { hasEnded } from "../client/stonepot.js";
import { button, make, write } from "../shared/dom.js";
import { say } from "../shared/sheet.js";
import { clock, words } from "../shared/text.js";

/** @import { Session } from "../shared/session.js" */

/** A host who is away for less has probably only gone to share the link. */
const graceMillis = 30_000;

/** The room in which this browser's user was the host when they last looked. */
const hostedKey = "stonepot:hosted";

/**
 * Tells guests that the host is away, lets them take over, and tells a host who comes back who has.
 *
 * @param {Session} session
 * @returns {HTMLElement}
 */
export function hostNews(session) {
  const { room, me } = session;
  const text = make("span", { role: "status" });
  const takeOver = button(words.takeOver, () => room.takeOver(), "main");
  const okay = button(words.gotIt, () => {
    localStorage.removeItem(hostedKey);
    draw();
  });
  const place = make("p.warning.host-news", { hidden: true }, text, takeOver, okay);
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;

  const hostName = () => room.order?.participants.find(({ role }) => role === "owner")?.name ?? "";

  function draw() {
    clearTimeout(timer);
    const { order, hostAway } = room;
    const wasHost = localStorage.getItem(hostedKey) === room.name;
    if (session.isHost && !wasHost) localStorage.setItem(hostedKey, room.name);
    const wasOffered = !takeOver.hidden;
    takeOver.hidden = okay.hidden = place.hidden = true;
    if (!order || !room.me || session.isHost) return;
    if (wasHost) {
      okay.hidden = place.hidden = false;
      return write(text, `${words.tookOver(hostName())} ${hasEnded(order) ? "" : words.stillIn}`.trim());
    }
    if (!hostAway) return;
    const { since, takeOverAt } = hostAway;
    const now = Date.now();
    const shownAt = Math.min(since + graceMillis, takeOverAt);
    place.hidden = now < shownAt;
    takeOver.hidden = now < takeOverAt;
    const seconds = Math.ceil((takeOverAt - now) / 1000);
    const next = takeOver.hidden ? words.takeOverIn(Math.ceil(seconds / 60)) : words.takeOverNow;
    write(text, place.hidden ? "" : `${words.hostAway(hostName(), clock(since))} ${next}`);
    if (takeOver.hidden) timer = setTimeout(draw, Math.min(10_000, (place.hidden ? shownAt : takeOverAt) - now));
    // The reader may be far down in the menu, or in the cart.
    else if (!wasOffered && (scrollY > place.offsetTop || document.body.classList.contains("cart-open"))) {
      say(words.hostAway(hostName(), clock(since)), { label: words.takeOverShort, act: () => room.takeOver() });
    }
  }

  room.on("change", ({ message, isOwn }) => {
    if (message?.type === "ownership_transferred") {
      const isMine = message.data.participantId === me.id;
      const wasHost = localStorage.getItem(hostedKey) === room.name;
      if (isOwn && wasHost) localStorage.removeItem(hostedKey);
      if (isMine || isOwn || !wasHost) say(isMine ? words.youAreHost : words.isHostNow(hostName()));
    }
    // Quantities change often, and say nothing about a host who is there.
    if (message?.type !== "quantity_updated" || !place.hidden) draw();
  });
  room.on("status", draw);
  draw();
  return place;
}
