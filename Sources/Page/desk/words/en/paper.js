/** Tickets, labels and bills. */
export default {
  printTicket: "Kitchen ticket",
  printLabels: "Bag labels",
  printBill: "Bill",
  /** @param {number} index @param {number} count */
  bag: (index, count) => `Bag ${index} of ${count}`,
  forAll: "For everyone",
  tax: "Tax",
  taxNumber: "Tax number",
  thanks: "Thank you!",
  paper: {
    /** @param {string} amount */
    collect: (amount) => `Collect ${amount}`,
    /** @param {string} amount */
    beingChecked: (amount) => `${amount} by UPI is being checked: ask the till`,
    prepaid: "Paid: collect nothing",
    checkPayment: "Ask the till what to collect",
    unpaid: "Unpaid (written off)",
    /** @param {number} round */
    round: (round) => `Round ${round}`,
    /** @param {string} time */
    wantedAt: (time) => `For ${time}`,
    /** @param {string} time */
    startAt: (time) => `Start at ${time}`,
    /** @param {string} note */
    forRider: (note) => `Instructions: ${note}`,
    changed: "Changed",
    removed: "removed",
    signature: "Authorised signatory",
  },
};
