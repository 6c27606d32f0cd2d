import { button, make, write } from "../shared/dom.js";
import { call, reason, Refused } from "../shared/http.js";
import { languageSwitch } from "../shared/languages.js";
import { ask, forgetToken, restaurant } from "./data/api.js";
import { deskPath, deviceName, keepTokenFor } from "./data/device.js";
import { words } from "./data/words.js";
import { sendForm } from "./parts/form.js";

/** @import { Member } from "./data/api.js" */

/** Whether a code is in the address, as in the links that staff get. */
const codeInAddress = () => {
  const code = decodeURIComponent(location.hash.slice(1));
  return /^[\w-]{10,12}$/.test(code) ? code : undefined;
};

/** @param {string} code */
async function enter(code) {
  const { token, staff: { tenantId } } = await call("/v1/staff/sessions", { code, device: deviceName() });
  keepTokenFor(tenantId, token);
  if (tenantId === restaurant.tenant) return;
  // The code is used up now. `/desk` may be another restaurant's.
  location.replace(deskPath(tenantId) + location.search);
  await new Promise(() => {});
}

/**
 * Who uses this desk. Asks for a code if that is not known.
 *
 * @returns {Promise<Member>}
 */
export async function signIn() {
  let trouble = "";
  const code = codeInAddress();
  if (code) {
    history.replaceState(null, "", location.pathname + location.search);
    try {
      await enter(code);
    } catch (error) {
      trouble = reason(error);
    }
  }
  while (true) {
    try {
      return await ask("/session");
    } catch (error) {
      if (error instanceof Refused && ["unauthorized", "forbidden"].includes(error.code)) {
        forgetToken();
        await askForCode(trouble);
        trouble = "";
      } else {
        const known = remembered();
        if (known) return known;
        await offerRetry(reason(error));
      }
    }
  }
}

/** Says why the desk does not open, until somebody tries again. @param {string} trouble */
function offerRetry(trouble) {
  return new Promise((resolve) => {
    document.querySelector("main")?.replaceChildren(make(
      "div.sign-in",
      null,
      make("p.warning", { role: "alert" }, trouble),
      button(words.tryAgain, resolve, "main"),
    ));
  });
}

const memberKey = "stonepot:staff-member";

/** Who has used this desk last, for a desk without a network. @returns {Member | undefined} */
const remembered = () => JSON.parse(localStorage.getItem(memberKey) ?? "null") ?? undefined;

/** @param {Member} member */
export const remember = (member) => localStorage.setItem(memberKey, JSON.stringify(member));

/** @param {string} trouble Why an earlier code was refused. */
function askForCode(trouble) {
  return new Promise((/** @type {(value?: void) => void} */ resolve) => {
    const input = make("input", {
      name: "code",
      required: true,
      autocomplete: "one-time-code",
      autocapitalize: "characters",
      spellcheck: false,
      placeholder: "K7M2P-9XQ4D",
    });
    const content = [
      make("header", null, make("h2", null, words.signIn), languageSwitch()),
      make("p.hint", null, words.signInHint),
      make("label", null, words.code, input),
    ];
    const form = sendForm("form.sign-in", content, words.goOn, async () => {
      input.select();
      await enter(input.value);
      form.remove();
      resolve();
    });
    write(/** @type {Element} */ (form.querySelector(".warning")), trouble);
    document.querySelector("main")?.replaceChildren(form);
    input.focus();
  });
}
