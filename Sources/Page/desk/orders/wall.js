import { icon, make } from "../../shared/dom.js";
import { words } from "../data/words.js";
import { refill } from "../parts/refill.js";

/** The height of the grid's rows in pixels, as in `board.css`. */
const row = 4;

/** Cards that must not go unnoticed, by class, the most urgent first. */
const alerts = /** @type {const} */ ([
  ["has-allergy", "allergy"],
  ["surprise", "orderChanged"],
  ["calling", "status_pending"],
]);

/** The grid of cards. Each takes the highest free place, so that a long order leaves no holes beside it. */
export class Wall {
  element = make("div.wall");
  /** Says what is outside the screen, and scrolls there. */
  beyond = make("button.beyond", { type: "button", hidden: true, onclick: () => this.#scroll() });
  #sizes = new ResizeObserver((entries) => {
    for (const { target, borderBoxSize: [{ blockSize }] } of entries) {
      if (!target.isConnected && !this.element.contains(target)) this.#sizes.unobserve(target);
      else if (blockSize > 0) {
        /** @type {HTMLElement} */ (target).style.setProperty("--rows", `${Math.ceil(blockSize / row)}`);
      }
    }
    this.look();
  });
  #isLooking = false;

  constructor() {
    addEventListener("scroll", () => this.look(), { passive: true });
    addEventListener("resize", () => this.look());
  }

  /** Call it for each new card. @param {Element} card */
  measure(card) {
    this.#sizes.observe(card);
  }

  /** Call it when cards have changed. */
  look() {
    if (this.#isLooking) return;
    this.#isLooking = true;
    requestAnimationFrame(() => {
      this.#isLooking = false;
      const cards = this.#unseen();
      const found = alerts.filter(([name]) => cards.some((card) => card.classList.contains(name)));
      this.beyond.hidden = cards.length === 0;
      this.beyond.dataset.alert = found[0]?.[0] ?? "";
      refill(this.beyond, [
        make("b", null, words.moreOrders(cards.length), icon("more")),
        found.length > 0 && make("span", null, found.map(([, word]) => words[word]).join(" · ")),
      ]);
    });
  }

  /** Cards whose lines cannot all be read: first those below the screen, then those above it. @returns {Element[]} */
  #unseen() {
    const edge = this.beyond.parentElement?.getBoundingClientRect().bottom ?? 0;
    const cards = [...this.element.children];
    return [
      ...cards.filter((card) => Number(card.querySelector(".lines")?.getBoundingClientRect().bottom) > innerHeight),
      ...cards.filter((card) => card.getBoundingClientRect().bottom < edge),
    ];
  }

  #scroll() {
    const cards = this.#unseen();
    const urgent = cards.find((card) => card.classList.contains(this.beyond.dataset.alert));
    (urgent ?? cards[0])?.scrollIntoView({ block: "center" });
  }
}
