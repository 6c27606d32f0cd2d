import { copyButton, share } from "../../invite/invite.js";
import { button, icon, make } from "../../shared/dom.js";
import { loopbackNote } from "../../shared/loopback.js";
import { sheet } from "../../shared/sheet.js";
import { restaurant } from "../data/api.js";
import { words } from "../data/words.js";

/**
 * Shows how a member of staff signs in: a link, the same as a QR code, and a code to type.
 *
 * @param {{ staff: { name: string }, code: string, url: string, qr?: string }} created
 */
export function showCode({ staff, code, url, qr }, title = words.codeFor(staff.name), hint = words.codeHint) {
  const link = make("output.link", null, url);
  return sheet(title, () => [
    make("p", null, hint),
    loopbackNote(url),
    qr && make("img.code", { src: `data:image/svg+xml,${encodeURIComponent(qr)}`, alt: words.qr }),
    make("p.typed", null, make("span", null, words.code), make("b", null, code)),
    link,
    make(
      "div.ways",
      null,
      copyButton(link),
      "share" in navigator &&
        button([icon("share"), words.share], () => share(words.codeMessage(restaurant.name), url)),
    ),
  ]);
}
