import { addWords } from "../shared/all-words.js";
import { make, write } from "../shared/dom.js";
import { capital, reason } from "../shared/http.js";
import { sheet } from "../shared/sheet.js";
import { clock, words } from "../shared/text.js";
import { dayName, daysUntil, obstacleText, timeName } from "./plan.js";

/** @import { Plan } from "./plan.js" */

/**
 * Asks for now or a later time. If the present one cannot be had, the next is proposed.
 *
 * @param {Plan} plan
 * @param {string} [refusal] Why the order was not placed. The answer then places it.
 * @returns {Promise<boolean | undefined>} Whether the plan has the chosen time.
 */
export async function askTime(plan, refusal) {
  await addWords();
  await plan.renew();
  return sheet(words[`when_${plan.orderType}`], (/** @type {(isChosen?: boolean) => void} */ close) => {
    const warning = make("p.warning", { role: "alert" });
    const day = make("select", { name: "day", onchange: () => showDay() });
    const time = make("select", { name: "time", onchange: () => showChoice() });
    const fields = make("div.pair", null, labelled(words.day, day), labelled(words.time, time));
    const confirm = make("button.main");
    /** The choices of each day. 0 is now. @type {Map<number, { at: number, isFull: boolean }[]>} */
    let days;

    const showChoice = () => {
      const at = Number(time.value);
      confirm.disabled = time.selectedOptions[0]?.disabled !== false;
      write(confirm, !refusal ? words.confirmTime : at ? words.orderFor(timeName(at)) : words.orderNow);
    };
    /** @param {number} [chosen] */
    const showDay = (chosen) => {
      time.replaceChildren(...(days.get(Number(day.value)) ?? []).map(({ at, isFull }) => {
        const text = at === 0 ? words.asap : isFull ? words.fullAt(clock(at)) : clock(at);
        return make("option", { value: at, disabled: isFull, defaultSelected: at === chosen }, text);
      }));
      showChoice();
    };
    /** @param {string} trouble */
    const show = (trouble) => {
      const { now = false, times = [] } = plan.times ?? {};
      const all = now ? [{ at: 0, isFull: false }, ...times] : times;
      days = Map.groupBy(all, ({ at }) => daysUntil(at || Date.now()));
      const chosen = now && !((plan.wantedAt ?? 0) >= times[0]?.at) ? 0 : plan.nextTime;
      day.replaceChildren(
        ...[...days].map(([value, [{ at }]]) => make("option", { value }, capital(dayName(at || Date.now())))),
      );
      if (chosen) day.value = daysUntil(chosen);
      fields.hidden = confirm.hidden = chosen === undefined;
      const offer = chosen === undefined ? words.noTimes : trouble && chosen ? words.nextTime(timeName(chosen)) : "";
      write(warning, plan.times ? `${trouble} ${offer}`.trim() : words.notReached);
      showDay(chosen);
    };
    /** @param {SubmitEvent} event */
    const onsubmit = async (event) => {
      event.preventDefault();
      confirm.disabled = true;
      try {
        await plan.choose({ wantedAt: Number(time.value) || null });
        close(true);
      } catch (error) {
        await plan.renew();
        show(reason(error));
      }
    };
    show(obstacleText(plan) || (refusal ?? ""));
    return [make("form.details", { onsubmit }, warning, fields, confirm)];
  });
}

/** @param {string} text @param {HTMLElement} field */
const labelled = (text, field) => make("label", null, make("span", null, text), field);
