import { button, make } from "../../shared/dom.js";
import { attempt } from "../../shared/sheet.js";
import { ask } from "../data/api.js";
import { words } from "../data/words.js";
import { showCode } from "../settings/staff-code.js";
import { Staff } from "../settings/staff.js";
import { panel } from "./pieces.js";

/**
 * @import { Member } from "../data/api.js"
 * @import { Desk, Step } from "./step.js"
 */

/** Signs the owner in on a second device. In open mode nobody signs in. @param {Member} member */
export function ownDeviceButton({ id }) {
  const texts = words.setupSteps.staff;
  const isPhone = matchMedia("(pointer: coarse) and (width < 40rem)").matches;
  const title = isPhone ? texts.onAnother : texts.onPhone;
  return id !== undefined && button(title, () =>
    attempt(async () => {
      const created = await ask(`/staff/${encodeURIComponent(id)}/codes`, { method: "POST" });
      await showCode(created, title, texts.ownCodeHint);
    }));
}

/** @param {Desk} desk @returns {Step} */
export function staff({ member }) {
  const texts = words.setupSteps.staff;
  const people = new Staff(member, { hasLog: false });
  const own = ownDeviceButton(member);
  return {
    element: make(
      "div.parts",
      null,
      own && panel(make("h3", null, texts.you), make("p", null, texts.onlyHere), own),
      people.element,
    ),
    open: () => people.load(),
    finish: () => Promise.resolve(true),
  };
}
