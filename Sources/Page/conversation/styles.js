/**
 * The styles of a conversation. In a `.css` file they would be part of every first load.
 *
 * @module
 */

const styles = `
order-talk {
  position: fixed;
  inset: auto 0 var(--bar);
  z-index: 4;
  display: flex;
  flex-direction: column;
  gap: .625rem;
  max-height: calc(100vh - var(--bar) - 4.5rem);
  padding: .75rem 1rem;
  border-radius: 1.25rem 1.25rem 0 0;
  background: var(--card);
  box-shadow: 0 0 0 1px var(--line), 0 -8px 32px rgb(40 20 10 / 18%);
}
.in-talk:is(.ended, :has(> .bar[hidden])) {
  --bar: env(safe-area-inset-bottom, 0px);
}
body.in-talk {
  padding-bottom: calc(var(--bar) + var(--talk) + 1rem);
}
.in-talk > :is(.toast, .state) {
  bottom: calc(var(--bar) + var(--talk) + .75rem);
}
order-talk .head {
  display: flex;
  align-items: center;
  gap: .75rem;
}
order-talk .head > div {
  flex: 1;
  min-width: 0;
}
order-talk h2 {
  font-size: 1.0625rem;
}
order-talk .head .interrupt {
  padding-inline: .75em;
  font-size: .875rem;
}
order-talk .head .round {
  flex: none;
  margin-inline: -.5rem;
  border: 0;
  background: none;
}
order-talk .doing {
  display: flex;
  flex-wrap: wrap;
  column-gap: .5rem;
  font-size: .875rem;
}
order-talk .left {
  color: var(--warn);
  font-weight: 600;
}
order-talk .orb {
  display: grid;
  place-items: center;
  flex: none;
  width: 2.5rem;
  height: 2.5rem;
  border-radius: 50%;
  background: var(--accent-soft);
  color: var(--accent);
}
order-talk:is([data-state="listening"], [data-state="speaking"]) .orb {
  background: var(--accent);
  color: var(--on-accent);
}
order-talk .said {
  display: flex;
  flex-direction: column;
  gap: .625rem;
  min-height: 0;
  margin: -.375rem;
  padding: .375rem;
  overflow-y: auto;
  overscroll-behavior: contain;
}
order-talk .captions {
  position: relative;
  display: flex;
  flex-direction: column;
  gap: .375rem;
  min-height: 2.25rem;
  max-height: min(9rem, 21vh);
  padding-top: .5rem;
  margin-top: -.5rem;
  overflow-y: auto;
  overscroll-behavior: contain;
}
order-talk .captions:not(:focus-visible) {
  mask-image: linear-gradient(transparent, black .5rem);
}
order-talk :is(.captions, .card):empty {
  display: none;
}
order-talk .captions p {
  align-self: start;
  max-width: 88%;
  padding: .375rem .75rem;
  border-radius: 1rem 1rem 1rem .25rem;
  background: var(--ground);
  overflow-wrap: anywhere;
}
order-talk .captions .by-guest {
  align-self: end;
  border-radius: 1rem 1rem .25rem;
  background: var(--accent-soft);
}
order-talk .card > * {
  padding: .625rem .75rem;
  border: 1px solid var(--line);
  border-radius: var(--radius);
}
order-talk h3 {
  display: flex;
  align-items: center;
  gap: .5rem;
  font-size: 1rem;
  overflow-wrap: anywhere;
}
order-talk .shown-dish {
  display: flex;
  align-items: center;
  gap: .75rem;
  font-size: .9375rem;
}
order-talk .shown-dish > div {
  flex: 1;
  min-width: 0;
}
order-talk .shown-dish img {
  flex: none;
  width: 4rem;
  height: 4rem;
  border-radius: .625rem;
  object-fit: cover;
}
order-talk .shown-dish .no-diet {
  display: none;
}
order-talk .description {
  margin: 0;
  font-size: .875rem;
}
order-talk .taken {
  display: flex;
  align-items: center;
  gap: .25rem;
  color: var(--good);
  font-size: .875rem;
  font-weight: 600;
}
order-talk .read-back {
  display: grid;
  gap: .5rem;
}
order-talk .lines {
  max-height: 24vh;
  overflow-y: auto;
  overflow-wrap: anywhere;
}
order-talk .lines li {
  display: flex;
  justify-content: space-between;
  gap: 1rem;
}
order-talk .lines li > :last-child {
  flex: none;
}
order-talk .lines ul + p {
  margin-top: .375rem;
}
order-talk :is(.lines p, .costs dl, .own-items, .intro > p) {
  font-size: .875rem;
}
order-talk .total {
  padding: 0;
}
order-talk .own-items {
  display: -webkit-box;
  flex: none;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 2;
  overflow: hidden;
}
order-talk .intro {
  display: grid;
  gap: .75rem;
}
order-talk fieldset label {
  padding: .5rem .75rem;
  border: 0;
  border-radius: var(--radius);
}
order-talk fieldset label:has(:checked) {
  background: var(--accent-soft);
}
order-talk fieldset small {
  display: block;
  color: var(--quiet);
  font-size: .875rem;
}
order-talk :is(form, .controls) {
  display: flex;
  gap: .5rem;
}
order-talk form input {
  flex: 1;
  min-width: 0;
  padding: 0 1rem;
  border: 1px solid var(--line);
  border-radius: 999px;
  background: var(--ground);
}
order-talk :is(.hold, .mute) {
  flex: 1;
}
order-talk .hold {
  min-height: 3.25rem;
  touch-action: none;
  -webkit-user-select: none;
  user-select: none;
  -webkit-touch-callout: none;
}
order-talk[data-state="listening"] .hold {
  background: var(--good);
}
order-talk[data-state="deaf"] .mute {
  border-color: var(--warn);
  background: var(--warn-soft);
}
order-talk [aria-disabled="true"] {
  opacity: .5;
}
@media (max-width: 59.99rem) {
  .in-talk.cart-open order-cart {
    padding-bottom: calc(var(--talk) + 1rem);
  }
  .cart-open order-talk :is(.own-items, .shown-dish) {
    display: none;
  }
}
@media (min-width: 60rem) {
  order-talk {
    inset: auto calc(max(1rem, (100vw - 74rem) / 2) + 26rem) 1rem auto;
    width: 30rem;
    border-radius: 1.25rem;
  }
  order-talk .own-items {
    display: none;
  }
}
@media (prefers-reduced-motion: no-preference) {
  order-talk {
    animation: rise .22s ease-out;
  }
  order-talk[data-state="listening"] .orb {
    box-shadow: 0 0 0 calc(var(--level, 0) * .5rem) var(--halo);
    transition: box-shadow .1s;
  }
  order-talk[data-state="speaking"] .orb {
    animation: halo .6s ease-in-out infinite alternate;
  }
  @keyframes halo {
    to {
      box-shadow: 0 0 0 .375rem var(--halo);
    }
  }
}`;

// Before all others, so that a restaurant's own rules still come last.
document.styleSheets[0].insertRule(`@media all {${styles}}`, 0);
