import { longestText } from "../client/conversation.js";
import { hasEnded } from "../client/stonepot.js";
import { words } from "../shared/all-words.js";
import { button, icon, make, write } from "../shared/dom.js";
import { readStorage } from "../shared/text.js";
import { Captions } from "./captions.js";
import { cartLine, dishCard, summaryCard } from "./cards.js";
import { pushToTalk } from "./hold.js";
import { obstacle } from "./microphone.js";
import "./styles.js";
import { Talk } from "./talk.js";

/**
 * @import { Conversation } from "../client/conversation.js"
 * @import { Plan } from "../fulfilment/plan.js"
 * @import { Session } from "../shared/session.js"
 * @import { Mode } from "./talk.js"
 */

const modeKey = "stonepot:talk-mode";

/** From this many minutes on, those that are left are shown. */
const fewMinutes = 2;

/** The endings after which another try would end in the same way. */
const lasting = /^(off|forbidden|removed|provider_refused|\w+_minutes)$/;

/** A conversation with the voice agent. It lies over the end of the page, so the menu and the cart can still be used. */
export class OrderTalk extends HTMLElement {
  /** @type {Talk | undefined} */
  #talk;
  /** What the agent speaks of. @type {{ dishId: string } | "summary" | undefined} */
  #subject;
  /** What the card was made from. */
  #drawn = "";
  /** Why the last message had no effect. */
  #refusal = "";
  #isLatched = false;
  #isTyping = false;
  #session;
  #plan;
  #opener;
  #goOn;

  #orb = make("span.orb", null, icon("chat"));
  #state = make("p.hint");
  #left = make("span.left", { role: "status" });
  #interrupt = button(words.interrupt, () => this.#talk?.interrupt(), "interrupt");
  #captions = new Captions();
  #card = make("div.card");
  #items = make("span");
  #cart = make("p.own-items", { role: "status" }, make("b", null, `${words.cart}: `), this.#items);
  #notice = make("p.warning", { role: "alert" });

  #where = make("p.hint");
  #modes = make(
    "fieldset",
    null,
    make("legend.unseen", null, words.talkMode),
    Object.entries(words.talkModes).map(([value, { title, hint }]) =>
      make(
        "label",
        null,
        make("input", { type: "radio", name: "talk-mode", value }),
        make("span", null, make("b", null, title), make("small", null, hint)),
      )
    ),
  );
  #speak = button([icon("microphone"), words.startTalking], () => this.#start(this.#mode), "main");
  #write = button(words.typeInstead, () => this.#start("typed"));
  #intro = make("div.intro", null, this.#modes, this.#where, make("div.ways", null, this.#speak, this.#write));

  #hold = make("button.main.hold", { type: "button" }, icon("microphone"), make("span"));
  #mute = button([icon("microphone"), make("span")], () => this.#talk?.mute(!this.#talk.isMuted), "mute");
  #keyboard = button(words.typeMessage, () => this.#toggleTyping());
  #controls = make("div.controls", null, this.#hold, this.#mute, this.#keyboard);
  #field = make("input", {
    "aria-label": words.messageToAgent,
    placeholder: words.messageToAgent,
    maxLength: longestText,
    autocomplete: "off",
    enterKeyHint: "send",
  });
  #form = make(
    "form",
    { onsubmit: (/** @type {SubmitEvent} */ event) => this.#submit(event) },
    this.#field,
    make("button.main", null, words.sendMessage),
  );

  /**
   * @param {Session} session
   * @param {Plan} plan
   * @param {{ host: string }} provider
   * @param {HTMLElement} opener It gets the focus back.
   * @param {(next: import("./talk.js").Next) => void} goOn Opens another order.
   */
  constructor(session, plan, { host }, opener, goOn) {
    super();
    this.#session = session;
    this.#plan = plan;
    this.#opener = opener;
    this.#goOn = goOn;
    Object.assign(this, { role: "region", ariaLabel: words.agent, hidden: true });
    write(this.#where, words.talkGoesTo(host));
    const last = readStorage(() => localStorage.getItem(modeKey));
    this.#modes.querySelector(`[value=${last === "push" ? last : "open"}]`).checked = true;
    this.append(
      make(
        "div.head",
        null,
        this.#orb,
        make("div", null, make("h2", null, words.agent), make("div.doing", null, this.#state, this.#left)),
        this.#interrupt,
        make(
          "button.round",
          { type: "button", "aria-label": words.endTalk, onclick: () => this.#close() },
          icon("cross"),
        ),
      ),
      make("div.said", null, this.#captions.element, this.#card, this.#cart, this.#notice, this.#intro),
      this.#form,
      this.#controls,
    );
    pushToTalk(this.#hold, () => this.#talk?.isHeld ?? false, (isHeld, isLatched = false) => {
      this.#isLatched = isLatched;
      if (isHeld) this.#refusal = "";
      this.#talk?.hold(isHeld);
      this.#draw();
    });
    this.addEventListener("keydown", ({ key }) => {
      if (key !== "Escape") return;
      if (this.#talk?.isAgentSpeaking) this.#talk.interrupt();
      else this.#close();
    });
    new ResizeObserver(() => document.body.style.setProperty("--talk", `${this.offsetHeight}px`)).observe(this);
    session.room.on("change", () => {
      this.#followJoin();
      this.#draw();
    });
    plan.addEventListener("change", () => this.#draw());
    setInterval(() => this.#draw(), 5000);
  }

  open() {
    this.hidden = false;
    document.body.classList.add("in-talk");
    this.#draw();
    this.#focus();
  }

  #close() {
    const hadFocus = this.contains(document.activeElement);
    this.hidden = true;
    document.body.classList.remove("in-talk");
    this.#talk?.end();
    this.#talk = undefined;
    this.#captions.clear();
    if (hadFocus) this.#opener.focus({ preventScroll: true });
  }

  /** @returns {Mode} */
  get #mode() {
    return this.#modes.querySelector(":checked").value;
  }

  /** @param {Mode} mode */
  #start(mode) {
    if (mode !== "typed") localStorage.setItem(modeKey, mode);
    this.#talk?.end();
    this.#captions.clear();
    [this.#subject, this.#refusal, this.#isTyping] = [undefined, "", mode === "typed"];
    this.#talk = new Talk(this.#session, mode, {
      connected: (conversation) => this.#follow(conversation),
      changed: () => this.#draw(),
      level: (level) => this.#orb.style.setProperty("--level", level.toFixed(2)),
      movedOn: this.#goOn,
    });
    this.#draw();
  }

  /** @param {Conversation} conversation */
  #follow(conversation) {
    /** @param {{ dishId: string } | "summary"} subject */
    const show = (subject) => {
      this.#subject = subject;
      this.#draw();
    };
    conversation.on("caption", (caption) => this.#captions.show(caption));
    conversation.on("dish", show);
    conversation.on("summary", () => show("summary"));
    conversation.on("refused", ({ code }) => {
      this.#refusal = code === "rate_limited" ? words.problems.rate_limited : words.agentMissedIt;
      this.#draw();
    });
    // The agent may have changed the contact, of which a room tells nobody.
    for (const type of /** @type {const} */ (["summary", "turn_ended", "interrupted", "ended"])) {
      conversation.on(type, () => this.#plan.order?.readContact());
    }
  }

  /** If the agent has joined for the guest, the room does not know yet that this page is theirs. */
  #followJoin() {
    const { room, me } = this.#session;
    if (room.me && !me.name && room.order && !hasEnded(room.order)) room.join({ name: room.me.name });
  }

  #toggleTyping() {
    this.#isTyping = !this.#isTyping;
    this.#draw();
    if (this.#isTyping) this.#field.focus();
  }

  /** @param {SubmitEvent} event */
  #submit(event) {
    event.preventDefault();
    const text = this.#field.value.trim();
    if (!text || !this.#talk?.isOpen) return;
    this.#field.value = "";
    this.#type(text);
  }

  /** @param {string} text */
  #type(text) {
    this.#refusal = "";
    this.#captions.showTyped(text);
    this.#talk?.type(text);
    this.#draw();
  }

  #draw() {
    if (this.hidden) return;
    const talk = this.#talk;
    const { order } = this.#session.room;
    const isRunning = talk !== undefined && talk.state !== "ended";
    if (order && hasEnded(order) && !isRunning) return this.#close();
    const hadFocus = this.contains(document.activeElement);
    const hasControls = isRunning && talk.state !== "closing";
    const ending = talk?.reason || !isRunning && obstacle();
    write(this.#notice, ending ? words.talkEndings[ending] ?? words.talkEndings.unavailable : this.#refusal);
    write(this.#state, isRunning ? words.talkStates[stateOf(talk)] : "");
    const minutes = talk?.isOpen ? Math.ceil((talk.endsAt - performance.now()) / 60_000) : Infinity;
    write(this.#left, minutes <= fewMinutes ? words.minutesToTalk(minutes) : "");
    this.dataset.state = isRunning ? stateOf(talk) : "";
    this.#interrupt.hidden = !talk?.isAgentSpeaking;

    this.#intro.hidden = isRunning || lasting.test(talk?.reason ?? "");
    this.#modes.hidden = this.#speak.hidden = obstacle() !== undefined;
    this.#controls.hidden = !hasControls || talk.mode === "typed";
    this.#form.hidden = !hasControls || !this.#isTyping;
    this.#keyboard.ariaExpanded = `${this.#isTyping}`;
    this.#hold.hidden = talk?.mode !== "push";
    this.#mute.hidden = talk?.mode !== "open";
    // Not `disabled`, which would lose the focus.
    this.#hold.ariaDisabled = this.#form.lastChild.ariaDisabled = `${!talk?.isOpen}`;
    write(
      this.#hold.lastChild,
      !talk?.isHeld ? words.holdToTalk : this.#isLatched ? words.tapToSend : words.releaseToSend,
    );
    write(this.#mute.lastChild, talk?.isMuted ? words.unmute : words.mute);

    this.#drawCard(hasControls);
    this.#cart.hidden = !hasControls || this.#subject === "summary";
    write(this.#items, cartLine(this.#session));
    if (hadFocus && !(/** @type {HTMLElement} */ (document.activeElement).offsetParent)) this.#focus();
  }

  /** @param {boolean} isShown */
  #drawCard(isShown) {
    const [session, subject] = [this.#session, isShown ? this.#subject : undefined];
    const { order } = session.room;
    const dish = typeof subject === "object" && session.restaurant.menu.dishes.find(({ id }) => id === subject.dishId);
    const summed = subject === "summary" && order?.items.length ? order : undefined;
    const source = JSON.stringify(
      dish
        ? [dish, session.mine]
        : summed
        ? [summed.items, summed.total, summed.fulfilment, this.#plan.order?.contact]
        : [],
    );
    if (source === this.#drawn) return;
    this.#drawn = source;
    /** The yes goes to the agent, whose tool places only the order that it has read back. @param {boolean} isRight */
    const answer = (isRight) => {
      this.#subject = undefined;
      this.#type(!isRight ? words.notYet : session.isRound ? words.yesSend : words.yesPlace);
    };
    this.#card.replaceChildren(
      ...dish ? [dishCard(session, dish)] : summed ? [summaryCard(session, summed, this.#plan, answer)] : [],
    );
  }

  /** Puts the focus on what is most likely used next. */
  #focus() {
    [this.#speak, this.#write, this.#field, this.#hold, this.#mute, this.querySelector(".head .round")]
      .find((control) => control.offsetParent)?.focus({ preventScroll: true });
  }
}

customElements.define("order-talk", OrderTalk);

/** @param {Talk} talk @returns {keyof typeof words.talkStates} */
function stateOf({ state, mode, isAgentSpeaking, isHeld, isMuted }) {
  if (isAgentSpeaking) return "speaking";
  if (state === "opening" || state === "reconnecting") return state;
  if (state !== "live") return "closing";
  if (mode === "typed") return "typed";
  return mode === "push" && !isHeld || isMuted ? "deaf" : "listening";
}
