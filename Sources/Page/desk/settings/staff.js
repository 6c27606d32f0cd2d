import { button, icon, make, write } from "../../shared/dom.js";
import { reason } from "../../shared/http.js";
import { attempt, say, sheet } from "../../shared/sheet.js";
import { dayAndTime } from "../../shared/text.js";
import { ask } from "../data/api.js";
import { words } from "../data/words.js";
import { confirm } from "../parts/confirm.js";
import { radioField, textField } from "../parts/fields.js";
import { sendForm } from "../parts/form.js";
import { showCode } from "./staff-code.js";
import { StaffLog } from "./staff-log.js";

/** @import { Member } from "../data/api.js" */

/** @typedef {Required<import("../../client/api.d.ts").StaffMember>} Colleague */

/** A name and a role. @param {Colleague} [known] */
function fields(known) {
  const name = textField("name", words.name, { required: true, maxLength: 100, autocomplete: "off" });
  const role = radioField("role", words.role, words.roleRules, known?.role ?? "till");
  if (known) name.set(known.name);
  return { name, role, read: () => ({ name: name.get(), role: role.get() }) };
}

/** Who works here, and what they have done. */
export class Staff {
  #list = make("ul.people");
  #nobody = make("p.hint", { hidden: true }, words.nobodyWorksHere);
  #trouble = make("p.warning", { role: "status" });
  /** @type {StaffLog | undefined} */
  #log;
  element = make(
    "div.parts.staff",
    null,
    make(
      "section",
      null,
      make("h2", null, words.staff),
      this.#trouble,
      this.#nobody,
      this.#list,
      button([icon("plus"), words.addStaff], () => this.#add(), "main"),
    ),
  );

  /** @param {Member} member Who uses this desk. */
  constructor(member, { hasLog = true } = {}) {
    this.member = member;
    if (!hasLog) return;
    this.#log = new StaffLog();
    this.element.append(this.#log.element);
  }

  async load() {
    this.#log?.load();
    try {
      /** @type {{ staff: Colleague[] }} */
      const { staff } = await ask("/staff");
      this.#list.replaceChildren(...staff.map((one) => this.#row(one)));
      this.#nobody.hidden = staff.length > 0;
      write(this.#trouble, "");
    } catch (error) {
      write(this.#trouble, reason(error));
    }
  }

  /** @param {Colleague} one */
  #row(one) {
    const last = Math.max(...one.sessions.map(({ lastUsedAt }) => lastUsedAt));
    return make(
      "li",
      null,
      button([
        make("b", null, one.name, one.id === this.member.id && make("small", null, ` ${words.you}`)),
        make("span", null, words[`role_${one.role}`]),
        make("small", null, one.sessions.length > 0 ? words.lastSeen(dayAndTime(last)) : words.neverSeen),
      ], () => this.#edit(one)),
    );
  }

  /** Carries out a change and shows the result, or why it was refused. @param {() => Promise<unknown>} [change] */
  async #change(change) {
    await attempt(() => change?.());
    await this.load();
  }

  async #add() {
    const { name, role, read } = fields();
    /** @type {Parameters<typeof showCode>[0] | undefined} */
    const created = await sheet(words.addStaff, (close) => [
      sendForm(
        "form",
        [name.element, role.element],
        words.createCode,
        async () => close(await ask("/staff", { body: read() })),
      ),
    ]);
    if (created) await this.#change(() => showCode(created));
  }

  /** @param {Colleague} one */
  async #edit(one) {
    const path = `/staff/${encodeURIComponent(one.id)}`;
    const { name, role, read } = fields(one);
    const isSelf = one.id === this.member.id;
    /** @type {(() => Promise<unknown>) | undefined} */
    const change = await sheet(one.name, (close) => [
      sendForm("form", [name.element, role.element], words.save, async () => {
        const body = read();
        const isLeaving = isSelf && body.role !== "manager";
        if (isLeaving && !await confirm(words.giveUpRole, [words.sureToGiveUp], words.giveUpRole)) return;
        await ask(path, { method: "PATCH", body, version: one.version });
        say(words.savedFields(body.name));
        if (isLeaving) location.reload();
        close();
      }),
      make(
        "section",
        null,
        make("h3", null, words.devices),
        one.sessions.length === 0 && make("p.hint", null, words.neverSeen),
        make(
          "ul.devices",
          null,
          ...one.sessions.map(({ id, device, lastUsedAt }) =>
            make(
              "li",
              null,
              make("span", null, device, make("small", null, words.lastSeen(dayAndTime(lastUsedAt)))),
              make("button", {
                type: "button",
                "aria-label": `${words.signOut}: ${device}`,
                onclick: () =>
                  close(async () => {
                    if (!await confirm(words.signOut, [words.sureToSignOut(one.name, device)], words.signOut)) return;
                    await ask(`${path}/sessions/${encodeURIComponent(id)}`, { method: "DELETE" });
                  }),
              }, words.signOut),
            )
          ),
        ),
        button(words.anotherDevice, () => close(async () => showCode(await ask(`${path}/codes`, { method: "POST" })))),
      ),
      button(words.removeStaff, () =>
        close(async () => {
          const consequence = isSelf ? words.sureToRemoveSelf : words.sureToRemove(one.name);
          if (!await confirm(words.removeStaff, [consequence], words.removeStaff)) return;
          await ask(path, { method: "DELETE", version: one.version });
          if (isSelf) location.reload();
        }), "danger"),
    ]);
    // After a refusal, too, somebody else's change is shown.
    await this.#change(change);
  }
}
