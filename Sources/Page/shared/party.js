/**
 * A sitting as pages list it.
 *
 * @module
 */

import { sum } from "../client/money.js";

/** @import { Sitting } from "../client/sitting.js" */

/** The participant who has what staff add for the whole table. */
export const wholeTable = "counter";

/**
 * Everybody but the table itself once its guests share its lines.
 *
 * @param {{ participantId: string, share: number, paid?: number }} person
 */
export const isListed = ({ participantId, share, paid }) => participantId !== wholeTable || share > 0 || Boolean(paid);

/**
 * The table itself is no person, but somebody sits at a table whose waiter has taken all orders.
 *
 * @param {readonly { participantId: string }[]} people
 */
export const headCount = (people) =>
  people.filter(({ participantId }) => participantId !== wholeTable).length || people.length;

/** The server lists rounds as they were placed, but a round gets its number when it begins. @param {Sitting} sitting */
export const roundsInOrder = ({ rounds }) =>
  rounds.toSorted((one, other) => one.round - other.round || one.placedAt - other.placedAt);

/** @param {Sitting} sitting */
export const totalWithTips = ({ total, tips, currency = "" }) => tips ? sum([total, tips], currency) : total;
