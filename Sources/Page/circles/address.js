import { addressText } from "../shared/address.js";
import { words } from "../shared/all-words.js";
import { confirm } from "../shared/confirm.js";
import { button, make, toggle } from "../shared/dom.js";
import { reason } from "../shared/http.js";
import { isSameAddress, keepContact, ownContact } from "../shared/remembered.js";
import { say } from "../shared/sheet.js";
import { nameOf } from "./own.js";

/**
 * @import { Contact } from "../client/fulfilment.js"
 * @import { Send } from "../client/requests.js"
 * @import { Circle } from "./own.js"
 */

/**
 * The address that the reader has entered in a circle, with a switch for each member who may see it.
 *
 * @param {Circle} circle
 * @param {Contact & { sharedWith: string[], isHidden?: boolean }} address
 * @param {Send} send Below the circle.
 * @param {(action: () => Promise<unknown>) => void} act Closes the sheet for an action.
 */
export function ownAddress(circle, address, send, act) {
  const others = circle.members.filter(({ isYou, status }) => !isYou && status === "accepted");
  let { sharedWith } = address;
  /** Each request has the whole list, so it waits for the last one. */
  let last = Promise.resolve(true);
  /** @param {string} id @param {boolean} isOn */
  const share = async (id, isOn) => {
    const ids = others.map((one) => one.id).filter((one) => one === id ? isOn : sharedWith.includes(one));
    try {
      ({ sharedWith } = await send("/address", { method: "PUT", body: { sharedWith: ids } }));
      return true;
    } catch (error) {
      say(reason(error));
      return false;
    }
  };
  const remove = async () => {
    if (!await confirm(words.deleteAddressTitle, [words.withdrawMeans], words.deleteAddress, words.notNow, "danger")) {
      return;
    }
    await send("/address", { method: "DELETE" });
    // The next order would share it again.
    if (isSameAddress(address, ownContact())) {
      keepContact({ ...ownContact(), deliveryAddress: undefined, note: undefined });
    }
  };
  return make(
    "section.own-address",
    null,
    make("h3", null, words.yourAddress),
    make(
      "p",
      null,
      address.isHidden
        ? words.hiddenAddress
        : [addressText(address.deliveryAddress), address.note].filter(Boolean).join(" · "),
    ),
    !address.isHidden && others.map((member) =>
      toggle(
        words.showTo(nameOf(member)),
        sharedWith.includes(member.id),
        (isOn) => last = last.then(() => share(member.id, isOn)),
      )
    ),
    button(words.withdrawAddress, () => act(remove), "quiet"),
  );
}
