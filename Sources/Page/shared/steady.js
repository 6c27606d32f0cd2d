/**
 * Keeps a pressed control in its place until it is released. What others do can shift the layout at any moment, and a tap
 * whose control has moved is lost, or hits another one.
 *
 * @module
 */

/** A touch becomes a click some time after its end, in milliseconds. */
const clickTimeout = 400;

/** @param {HTMLElement} main */
export function steadyUnderFinger(main) {
  let release = () => {};
  main.addEventListener("pointerdown", ({ target }) => {
    release();
    const control = /** @type {Element} */ (target).closest("button, a, label, summary");
    if (control) release = hold(control, main);
  });
}

/** @param {Element} control @param {HTMLElement} main @returns {() => void} Releases it. */
function hold(control, main) {
  const top = () => control.getBoundingClientRect().top;
  const place = top();
  let offset = 0;
  // A margin, because a page that is short or at its top cannot scroll.
  const shift = (/** @type {number} */ by) => {
    offset += by;
    main.style.marginTop = offset ? `${offset}px` : "";
  };
  const changes = new MutationObserver(() => {
    const moved = top() - place;
    if (!moved || control.getClientRects().length === 0) return;
    shift(-moved);
    // A fixed or sticky control does not follow.
    if (Math.abs(top() - place) > 1) shift(moved);
    changes.takeRecords();
  });
  changes.observe(document.body, { subtree: true, childList: true, attributes: true });

  main.classList.add("pressed");
  const listeners = new AbortController();
  const release = () => {
    // A timeout of an earlier press must not release a later one.
    if (listeners.signal.aborted) return;
    main.classList.remove("pressed");
    listeners.abort();
    changes.disconnect();
    if (!offset) return;
    const before = top();
    shift(-offset);
    scrollBy({ top: top() - before, behavior: "instant" });
  };
  const options = { capture: true, passive: true, signal: listeners.signal };
  for (const type of ["click", "pointercancel", "contextmenu", "wheel"]) addEventListener(type, release, options);
  addEventListener("pointerup", ({ pointerType }) => {
    // Only the click of a touch can still hit another element.
    if (pointerType === "mouse" || !control.isConnected) main.classList.remove("pressed");
    setTimeout(release, clickTimeout);
  }, options);
  return release;
}
