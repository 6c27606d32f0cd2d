import { OrderCart, shortfall } from "../cart/cart.js";
import { unavailable } from "../cart/unavailable.js";
import { hasEnded } from "../client/stonepot.js";
import { Following } from "../fulfilment/following.js";
import { ofParticipant, renew } from "../notices/push.js";
import { hostNews } from "../people/absence.js";
import { OrderPeople } from "../people/people.js";
import { countOf } from "../shared/dishes.js";
import { button, icon, make, pending, write } from "../shared/dom.js";
import { closeOnBack, loaded, say } from "../shared/sheet.js";
import { clock, money, names, words } from "../shared/text.js";
import { go } from "./begin.js";
import { movedTo, redirectWhenMoved } from "./moved.js";

/**
 * @import { Order, ServerMessage } from "../client/stonepot.d.ts"
 * @import { Plan } from "../fulfilment/plan.js"
 * @import { OrderMenu } from "../menu/menu.js"
 * @import { Session } from "../shared/session.js"
 */

/** The page of an order, during and after it. */
export class OrderPage {
  #session;
  #people = new OrderPeople();
  #menu;
  #plan;
  #following;
  #cart = new OrderCart();
  #state = make("p.state", { role: "status", hidden: true });
  #news = make("p.unseen", { "aria-live": "polite" });
  #deadline = make("span.deadline", { hidden: true });
  #share = make("output");
  #about = make("span");
  #dishes = make("span");
  /** What keeps the order from being placed. */
  #hint = make("p", { role: "status" });
  #done = make("button.main", { type: "button", onclick: () => this.#finish() });
  #bar = make(
    "footer.bar",
    { hidden: true },
    this.#hint,
    button(
      [make("span", null, this.#share, make("small", null, this.#about, this.#dishes)), icon("more")],
      () => this.#toggleCart(),
      "open",
    ),
    this.#done,
  );
  /** Closes the cart on small screens. @type {(() => void) | undefined} */
  #closeCart;
  #renewedAt = Date.now();
  /** The result after the end. @type {import("../after/receipt.js").OrderReceipt | undefined} */
  #receipt;
  /** The reader's items when they were last drawn. @type {Map<string, string>} */
  #mine = new Map();
  /** Whether an update is scheduled for the next frame. */
  #isDue = false;
  #drawnAt = 0;
  /** Whether notifications were offered. */
  #hasOffered = false;
  /** Whether the server knows of this browser what its user wants to be told of all orders. */
  #hasRenewed = false;
  /** Whether the reader was told that the deadline is near. */
  #hasReminded = false;

  /**
   * @param {Session} session
   * @param {OrderMenu} menu The existing menu.
   * @param {Plan} plan
   */
  constructor(session, menu, plan) {
    this.#session = session;
    this.#menu = menu;
    this.#plan = plan;
    this.#following = new Following(plan, session);
    const { room } = session;
    document.querySelector(".top .round")?.before(this.#deadline);
    document.querySelector(".now")?.after(this.#people, hostNews(session));
    const { table, entry: { circle, circleName } } = session;
    const title = table ? words.atTable(table) : circleName && words.orderingWith(circleName);
    if (title) document.querySelector(".subtitle")?.replaceChildren(make("strong", null, title));
    // The order works without it.
    if (circle) {
      pending(import("./absent.js")).then((file) => file.watchAbsent(session, () => this.#drawSoon(true)), () => {});
    }
    menu.after(this.#cart);
    document.body.append(this.#state, this.#bar, this.#news);
    // The bar is higher if its text does not fit on one line.
    new ResizeObserver(() => {
      document.documentElement.style.setProperty("--bar", `${this.#bar.offsetHeight}px`);
    }).observe(this.#bar);
    this.#cart.addEventListener("close", () => this.#closeCart?.());
    menu.serve(session);
    this.#cart.open(session);
    room.on("change", ({ message, isOwn }) => {
      if (message && !isOwn) this.#tell(message);
      if (message?.type === "participant_left" && message.data.reason === "removed") {
        session.hasRemoved = true;
        if (message.data.participantId === session.me.id) this.#putOut();
      }
      if (message?.type === "order_finalized") {
        const { kitchenBegins = "finalized" } = session.restaurant.payments ?? {};
        const isDue = kitchenBegins !== "finalized" && !session.isRound;
        say(!isDue ? `${words.placed} ${words.placedHint}` : session.isAlone ? words.nowPayAlone : words.nowPay);
      }
      this.#drawSoon(isOwn);
    });
    room.on("speaking", () => this.#drawSoon(false));
    room.on("refused", ({ operation }) => {
      if (operation.type !== "add_item") return;
      if (!session.hasEnded) return this.#renewMenu();
      session.missed.push(/** @type {{ dishName: string }} */ (operation.data).dishName);
      this.#receipt?.regret(session.missed);
    });
    const renewIfShown = () => session.hasEnded || this.#renewMenu();
    // Not all at the same moment, least of all when all guests of a gateway reconnect. The next reconnect emits it again.
    room.on("menu", ({ isReconnect }) => {
      setTimeout(() => room.status === "online" && renewIfShown(), Math.random() * (isReconnect ? 10_000 : 300));
    });
    document.addEventListener("visibilitychange", () => {
      if (!document.hidden && Date.now() > this.#renewedAt + 60_000) renewIfShown();
    });
    room.on("status", ({ status, refusal }) => {
      document.body.classList.toggle("refused", status === "refused");
      if (session.isOut || refusal?.code === "removed") return this.#putOut();
      this.#state.hidden = status === "online";
      /** @type {Record<string, string>} */
      const known = { unauthorized: words.askForLink, room_quarantined: words.quarantined };
      const why = refusal && (known[refusal.code] ?? `${words.refused}: ${refusal.message}`);
      write(this.#state, why ?? (navigator.onLine ? words.comingBack : words.offline));
      const { path, letsGuestsBegin } = session.restaurant;
      if (why && letsGuestsBegin) this.#state.append(make("a", { href: path }, words.newOrder));
    });
    setInterval(() => {
      this.#tick();
      if (room.hostAway) this.#people.show(session);
    }, 10_000);
    if (session.isRound) this.#showSitting();
    redirectWhenMoved(session);
    this.#draw();
  }

  get session() {
    return this.#session;
  }

  #putOut() {
    this.#session.isOut = true;
    this.#state.hidden = false;
    write(this.#state, words.takenOut);
  }

  #toggleCart() {
    if (this.#closeCart) return this.#closeCart();
    document.body.classList.add("cart-open");
    const close = () => {
      document.body.classList.remove("cart-open");
      this.#closeCart = undefined;
      forget();
    };
    const forget = closeOnBack(close);
    this.#closeCart = close;
  }

  async #renewMenu() {
    this.#renewedAt = Date.now();
    this.#menu.renew(await this.#session.renewMenu());
    this.#drawSoon(true);
    await this.#plan.renew();
  }

  /** Names the reader's items that cannot be ordered any more; empty if there are none. */
  #lacks() {
    const own = unavailable(this.#session).filter(({ item }) =>
      item.addedBy === this.#session.me.id && !item.isPending
    );
    return own.length > 0 ? words.soldOutInCart(names([...new Set(own.map(({ name }) => name))])) : "";
  }

  /** Tells a guest who is done that the order is not placed yet. @param {Order} order */
  #awaited({ participants }) {
    const { room, isHost, isRound } = this.#session;
    const host = participants.find(({ role }) => role === "owner");
    return host && !isHost && room.me?.ready ? (isRound ? words.hostSends : words.hostPlaces)(host.name) : "";
  }

  async invite() {
    this.#session.expectOthers();
    this.#drawSoon(true);
    // The first to join is the host, so join before the link is shared.
    if (!this.#session.room.order && !await this.#session.enter()) return;
    const { invite } = await pending(import("../invite/invite.js"));
    return invite(this.#session);
  }

  /** What the table has ordered so far: above the menu, and later below the receipt. */
  async #showSitting() {
    const file = await loaded(import("../sitting/sitting.js"));
    if (!file) return;
    const session = this.#session;
    this.#people.before(new file.TableSitting(session, (round, wish) => go(session.restaurant, round, wish)));
  }

  /** Replaces the menu by the order's result. */
  async #end() {
    if (movedTo(this.#session)) return;
    const [{ OrderReceipt }, { restoring }] = await Promise.all([
      pending(import("../after/receipt.js")),
      pending(import("./restore.js")),
    ]);
    // The order was only in this browser, and its room has been deleted.
    if (!this.#session.room.order) return;
    this.#receipt = new OrderReceipt(this.#session, restoring(this.#session));
    this.#receipt.regret(this.#session.missed);
    document.querySelector("main")?.prepend(this.#receipt);
    this.#receipt.querySelector("h2")?.focus();
  }

  /** For the host, places the order; for others, says that they have chosen. */
  #finish() {
    const { room, isHost } = this.#session;
    if (isHost) this.#place();
    else {
      const ready = !room.me?.ready;
      room.do("ready", { ready });
      if (ready) this.#offerNotices();
    }
  }

  /** Now they may close the page. */
  async #offerNotices() {
    if (this.#hasOffered) return;
    this.#hasOffered = true;
    (await pending(import("../notices/offer.js"))).offerInPassing(this.#session.entry);
  }

  /** Places the order, after showing who and what is missing. */
  async #place() {
    if (this.#done.ariaBusy === "true") return;
    this.#done.ariaBusy = "true";
    const [file] = await Promise.all([loaded(import("./place.js")), this.#renewMenu()]);
    this.#done.ariaBusy = "false";
    await file?.place(this.#session, this.#plan, this.#following);
  }

  /**
   * Announces others' changes to screen readers.
   *
   * @param {ServerMessage} message
   */
  #tell({ type, data, participantId }) {
    const name = this.#session.room.order?.participants.find(({ id }) => id === participantId)?.name;
    if (!name) return;
    const mine = this.#mine.get(data.itemId);
    if (type === "item_removed" && mine) say(words.tookAway(name, mine));
    else if (type === "item_added") {
      write(this.#news, words.added(name, data.item.dishName));
      this.#people.tell(this.#session, participantId ?? "", `+ ${data.item.dishName}`);
    } else if (type === "participant_joined") write(this.#news, words.joined(name));
    else if (type === "ready_changed" && data.ready) write(this.#news, words.isDone(name));
  }

  /**
   * Draws at most once per frame, and others' changes at most twenty times per second.
   *
   * @param {boolean} isOwn
   */
  async #drawSoon(isOwn) {
    if (this.#isDue) return;
    this.#isDue = true;
    const pause = this.#drawnAt + 50 - performance.now();
    if (!isOwn && pause > 0) await pending(new Promise((resolve) => setTimeout(resolve, pause)));
    this.#drawnAt = await pending(new Promise((resolve) => requestAnimationFrame(resolve)));
    this.#isDue = false;
    this.#draw();
  }

  #draw() {
    const session = this.#session;
    const { order, me } = session.room;
    this.#people.show(session);
    const isKnown = order !== null || session.room.isKnown;
    document.body.classList.toggle("alone", session.isAlone && isKnown);
    document.body.classList.toggle("together", !session.isAlone && order !== null);
    this.#menu.update();
    this.#cart.update();
    this.#bar.hidden = !order;
    if (!order) return;
    const { hasSplit } = session;
    write(this.#about, `${hasSplit ? words.yourShare : words.viewCart} · `);
    this.#about.classList.toggle("viewing", !hasSplit);
    write(this.#dishes, words.dishes(countOf(hasSplit ? session.mine : order.items)));
    this.#mine = new Map(session.mine.map(({ id, dishName }) => [id, dishName]));
    write(
      this.#share,
      this.#cart.share ?? money(hasSplit || order.items.length === 0 ? 0 : order.total, order.currency),
    );
    this.#done.hidden = !me || order.items.length === 0;
    const place = session.isRound ? words.sendRound : words.place;
    write(this.#done, session.isHost ? place : me?.ready ? words.stillChoosing : words.imDone);
    const isOver = hasEnded(order);
    const short = shortfall(order);
    write(this.#hint, isOver ? "" : this.#lacks() || short || this.#awaited(order));
    this.#hint.classList.toggle("in-cart", this.#hint.textContent === short);
    const { classList } = document.body;
    if (me && !this.#hasRenewed) {
      this.#hasRenewed = true;
      renew(ofParticipant(session.entry), "order");
    }
    if (isOver && !classList.contains("ended")) this.#end();
    classList.toggle("ended", isOver);
    classList.toggle("locked", order.status === "locked");
    this.#tick();
  }

  /** Returns when the cart is closed. */
  #tick() {
    const { order } = this.#session.room;
    const end = order?.deadline;
    const isLocked = order?.status === "locked";
    this.#deadline.hidden = !end && !isLocked;
    if (isLocked) return write(this.#deadline, words.isClosed);
    if (!end) return;
    const minutes = Math.max(0, Math.ceil((end - Date.now()) / 60_000));
    write(this.#deadline, minutes > 90 ? words.until(clock(end)) : words.inMinutes(minutes));
    this.#deadline.classList.toggle("soon", minutes <= 5);
    if (minutes > 5 || this.#hasReminded || order.status !== "active" || this.#session.mine.length > 0) return;
    this.#hasReminded = true;
    say(words.hurry(minutes));
  }
}
