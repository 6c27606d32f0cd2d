import { randomName } from "../client/stonepot.js";
import { addWords, words } from "../shared/all-words.js";
import { make } from "../shared/dom.js";
import { ofVisitor, ownName } from "../shared/entry.js";
import { askFor, radios } from "../shared/ask-for.js";
import { circlesKey } from "../visits/browser.js";
import circles from "../words/en/circles.js";

/**
 * @import { Field } from "../shared/ask-for.js"
 * @import { Circle } from "./own.js"
 */

/** @returns {Field} */
export const circleNameField = (value = "") => ({
  label: words.circleName,
  required: true,
  maxLength: 60,
  placeholder: words.circleExample,
  autocomplete: "off",
  value,
});

/** @returns {Field} */
export const ownNameField = (value = ownName() ?? "") => ({
  label: words.yourName,
  required: true,
  maxLength: 60,
  autocomplete: "given-name",
  value,
});

/**
 * Asks for a new circle's name, and makes it.
 *
 * @param {string} tenant
 * @param {string} [sessionId] An ended order, whose other people are invited.
 * @returns {Promise<Circle | undefined>} Undefined if the reader has cancelled.
 */
export async function createCircle(tenant, sessionId) {
  await addWords({ circles });
  const key = randomName();
  return askFor(
    sessionId ? words.savePeople : words.newCircle,
    sessionId ? words.saveCircle : words.create,
    { name: circleNameField(), ...ownName() ? {} : { memberName: ownNameField() } },
    {
      more: make(
        "fieldset",
        { "aria-label": words.circleType },
        radios("type", Object.entries(words.circleTypes), "family"),
      ),
      /** @returns {Promise<Circle>} */
      save: async ({ name, type, memberName }) => {
        const body = { name, type, memberName: ownName(memberName), sessionId };
        const circle = await ofVisitor(tenant)("/circles", { body, key });
        localStorage[circlesKey(tenant)] ??= "[]";
        return circle;
      },
    },
  );
}
