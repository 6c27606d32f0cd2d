/**
 * Setting up a restaurant, one step at a time. `#setup/menu` is a step, and `#setup` the first that is left.
 *
 * @module
 */

import { button, icon, make, write } from "../../shared/dom.js";
import { reason } from "../../shared/http.js";
import { hush } from "../../shared/sheet.js";
import { steps } from "../data/checklist.js";
import { words } from "../data/words.js";
import { ending } from "./end.js";
import * as forms from "./forms.js";
import { menu } from "./menu.js";
import { addressOf, progress, renew, stepList } from "./pieces.js";
import { ownDeviceButton, staff } from "./staff.js";
import { tables } from "./tables.js";
import { trial } from "./trial.js";

/**
 * @import { Member } from "../data/api.js"
 * @import { StepName } from "../data/checklist.js"
 * @import { View } from "../parts/view.js"
 * @import { Desk, Step } from "./step.js"
 */

const texts = words.setup;

/** @type {Record<StepName, (desk: Desk, submit: () => void) => Step>} */
const create = { ...forms, menu, tables, staff, trial };

/** @param {Member} member @param {Omit<Desk, "member">} known @returns {View} */
export const open = (member, known) => new Setup({ member, ...known });

class Setup {
  /** @type {Map<StepName, Step>} */
  #made = new Map();
  /** Undefined on the page after the last step. @type {{ name: StepName, step: Step } | undefined} */
  #shown;
  /** What follows `#setup/` in the address, if the view is open. @type {string | undefined} */
  #wanted;
  #isBusy = false;
  #desk;

  #count = make("span");
  #stages = make("div");
  #list = make("div");
  #toggle = make(
    "button.quiet",
    { type: "button", "aria-expanded": "false", onclick: () => this.#unfold(this.#toggle.ariaExpanded !== "true") },
    texts.allSteps,
    icon("more"),
  );
  #title = make("h2", { tabIndex: -1 });
  #lead = make("p.hint");
  #place = make("div");
  #trouble = make("p.warning", { role: "alert" });
  #back = button(texts.back, () => this.#go(-1), "quiet");
  #next = button(words.goOn, () => this.#finish(), "main");
  #footer = make(
    "footer",
    { hidden: true },
    this.#trouble,
    this.#back,
    button(texts.skip, () => this.#skip()),
    this.#next,
  );

  /** @param {Desk} desk */
  constructor(desk) {
    this.#desk = desk;
    const folded = make("div.folded", null, this.#list, ownDeviceButton(desk.member));
    this.element = make(
      "div.setup",
      null,
      make("nav", { "aria-label": texts.allSteps }, make("p", null, this.#count, this.#toggle), this.#stages, folded),
      make("div.stage", null, make("header", null, this.#title, this.#lead), this.#place, this.#footer),
    );
    this.#place.addEventListener("input", () => write(this.#trouble, ""));
    desk.checklist.listen(() => this.#showProgress());
  }

  /** @type {View["event"]} */
  event = (event) => this.#shown?.step.event?.(event);
  gap = () => this.#shown?.step.gap?.();
  mayLeave = async () => await this.#shown?.step.mayLeave?.() ?? true;

  close() {
    this.#shown?.step.close?.();
    this.#shown = this.#wanted = undefined;
  }

  /** @param {string} [part] */
  async turn(part = "") {
    const { checklist } = this.#desk;
    this.#wanted = part;
    if (!checklist.isKnown) {
      try {
        await checklist.read();
      } catch (error) {
        const retry = button(words.tryAgain, () => this.turn(part), "main");
        return this.#show(texts.tab, reason(error), make("div", null, retry));
      }
    }
    if (this.#wanted !== part || part === this.#shown?.name) return;
    const name = steps.find((step) => step === part);
    if (!name && part !== "end") {
      const first = steps.find((step) => checklist.stateOf(step) === "open") ?? checklist.left[0] ?? "end";
      return location.replace(addressOf(`setup/${this.#shown?.name ?? first}`));
    }
    const present = this.#shown;
    if (present && !await this.mayLeave()) return location.replace(addressOf(`setup/${present.name}`));
    if (this.#wanted !== part) return;
    present?.step.close?.();
    if (!name) {
      this.#shown = undefined;
      const { title, lead, element } = ending(this.#desk);
      return this.#show(title, lead, element);
    }
    const step = this.#made.get(name) ?? create[name](this.#desk, () => this.#finish());
    this.#made.set(name, step);
    this.#shown = { name, step };
    this.#back.hidden = name === steps[0];
    write(this.#next, name === steps.at(-1) ? texts.finish : words.goOn);
    this.#show(words.setupSteps[name].title, words.setupSteps[name].lead, step.element);
    step.open?.();
  }

  /** @param {string} title @param {string} lead @param {HTMLElement} content */
  #show(title, lead, content) {
    write(this.#title, title);
    write(this.#lead, lead);
    write(this.#trouble, "");
    this.#place.replaceChildren(content);
    // The menu has styles of its own.
    this.#place.classList.toggle("settings", this.#shown?.name !== "menu");
    this.#footer.hidden = !this.#shown;
    this.#unfold(false);
    this.#showProgress();
    scrollTo({ top: 0, behavior: "instant" });
    this.#title.focus({ preventScroll: true });
  }

  #showProgress() {
    const { checklist } = this.#desk;
    const name = this.#shown?.name;
    const done = steps.length - checklist.left.length;
    write(this.#count, name ? texts.step(steps.indexOf(name) + 1, steps.length) : texts.progress(done, steps.length));
    this.#stages.replaceChildren(progress(checklist, name));
    renew(this.#list, stepList(checklist));
    this.#list.querySelector(`[data-step=${name}]`)?.setAttribute("aria-current", "step");
  }

  /** A phone shows the list of steps only when asked. @param {boolean} isOpen */
  #unfold(isOpen) {
    this.#toggle.setAttribute("aria-expanded", `${isOpen}`);
  }

  /** @param {1 | -1} direction */
  #go(direction) {
    if (this.#shown) location.hash = `setup/${steps[steps.indexOf(this.#shown.name) + direction] ?? "end"}`;
  }

  #finish() {
    return this.#leave(async ({ name, step }) => {
      const result = await step.finish();
      if (typeof result === "string") write(this.#trouble, result);
      if (result === true) await this.#desk.checklist.mark(name, "done");
      return result === true;
    });
  }

  #skip() {
    return this.#leave(async ({ name, step }) => {
      const { checklist } = this.#desk;
      await step.skip?.();
      if (checklist.stateOf(name) === "open") await checklist.mark(name, "skipped");
      return true;
    });
  }

  /** Goes to the next step if that is allowed. @param {(shown: { name: StepName, step: Step }) => Promise<boolean>} deed */
  async #leave(deed) {
    const shown = this.#shown;
    if (!shown || this.#isBusy) return;
    this.#isBusy = true;
    this.#footer.setAttribute("aria-busy", "true");
    write(this.#trouble, "");
    hush();
    try {
      if (await deed(shown) && shown === this.#shown) this.#go(1);
    } catch (error) {
      write(this.#trouble, reason(error));
    }
    this.#isBusy = false;
    this.#footer.removeAttribute("aria-busy");
  }
}
