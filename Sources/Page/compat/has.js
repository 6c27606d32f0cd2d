/**
 * `:has()` for Firefox 115 and Chrome 100. Each use in the page's styles becomes an attribute, which is set on the elements that
 * it would match.
 *
 * @module
 */

/** The element before it, and its argument with one level of brackets. */
const use = /([\w.-]+|:root)(:not\()?:has\(((?:[^()]|\([^()]*\))*)\)/g;

/** @type {{ subject: string, inner: string, attribute: string }[]} */
const conditions = [];

function mark() {
  for (const { subject, inner, attribute } of conditions) {
    for (const element of document.querySelectorAll(subject)) {
      element.toggleAttribute(attribute, element.querySelector(inner) !== null);
    }
  }
}

let frame = 0;
function markSoon() {
  cancelAnimationFrame(frame);
  frame = requestAnimationFrame(mark);
}

const [sheet] = document.styleSheets;
const styles = (await (await fetch(`${sheet.href}`)).text()).replace(use, (_, subject, not = "", list) => {
  const attribute = `data-has-${conditions.length}`;
  conditions.push({ subject, inner: list.replace(/^|,(?![^(]*\))/g, "$&:scope "), attribute });
  return `${subject}${not}[${attribute}]`;
});
// The page's policy allows no <style>. All rules are replaced, because their order counts.
while (sheet.cssRules.length > 0) sheet.deleteRule(sheet.cssRules.length - 1);
sheet.insertRule(`@media all {${styles}}`);
mark();

const attributeFilter = ["class", "hidden", "open", "aria-expanded"];
new MutationObserver(markSoon).observe(document.body, { subtree: true, childList: true, attributeFilter });
for (const type of ["change", "click", "focusin", "focusout"]) addEventListener(type, markSoon, true);
addEventListener("beforeprint", mark);
