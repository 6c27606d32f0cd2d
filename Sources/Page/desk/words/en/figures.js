/** Sales and invoices. */
export default {
  day: "Day",
  week: "Week",
  hour: "Hour",
  earlier: "Earlier",
  later: "Later",
  today: "Today",
  yesterday: "Yesterday",
  thisWeek: "This week",
  lastWeek: "Last week",
  thatWeek: "That week",
  weekEarlier: "A week earlier",
  /** @param {string} day Such as `Monday`. */
  lastDay: (day) => `Last ${day}`,
  /** @param {string} past @param {string} time */
  byThen: (past, time) => `${past} by ${time}`,
  /** @param {number} percent */
  change: (percent) => percent > 0 ? `${percent}% more` : `${-percent}% less`,
  sold: "Sales",
  bestDishes: "Best sellers",
  moreDishes: "More dishes",
  nothingSold: "No orders yet",
  /** @param {string} time */
  figuresOf: (time) => `No connection. These figures are from ${time}.`,
  /** @param {string} time */
  dayUntil: (time) => `until ${time}`,
  takings: {
    title: "Breakdown",
    sales: "Net sales",
    tax: "Taxes",
    delivery: "Delivery fees",
    tips: "Tips",
    total: "Total",
    invoiced: "Invoices",
    credited: "Credit notes",
    notInvoiced: "Not invoiced yet",
    paidBack: "Refunds paid",
    paidBackHint: "Not part of the total",
    invoices: "Invoices",
    noInvoices: "An order gets its invoice when it is paid or served.",
    download: "Download for the accountant",
    downloadHint: "A CSV file with all invoices and credit notes issued on these dates.",
    from: "From",
    to: "To",
    save: "Download",
  },
};
