/** Tables, their codes and their sittings. */
export default {
  tableCodes: "Table codes",
  codesHint: "Guests scan the code on their table and order together.",
  noCodes: "No table has a code yet.",
  tableName: "Table",
  makeCode: "Create code",
  /** @param {string} table */
  tableAdded: (table) => `${table} has a code now`,
  removeTable: "Remove",
  sureToRemoveTable: "The printed code stops working at once. The table is cleared, and an unpaid bill stays open.",
  replaceCode: "Replace code",
  sureToReplaceCode:
    "The printed code stops working at once, so print the new one. The table is cleared, and an unpaid bill stays open.",
  showCode: "Show code",
  /** @param {string} table */
  codeOf: (table) => `Code of table ${table}`,
  printCodes: "Print all codes",
  scan: "Scan to order together",
  scanInWifi: "Join our Wi-Fi, then scan to order",
  openCode: "Open on this device",
  sureToClear: "The next guests who scan the code see an empty table. A cart that is open now can still be ordered.",
  cleared: "The next guests start a new order",
  sitting: {
    addItems: "Add items",
    forWhom: "For",
    wholeTable: "Whole table (shared equally)",
    move: "Move or merge",
    moveHint: "The bill, the kitchen’s tickets and the guests’ phones follow.",
    noOtherTable: "No other table has a code.",
    merge: "Merge",
    sureToMerge: "Both parties get one bill. Check the split afterwards.",
    cannotMerge: "These tables can’t be merged. If both have a payment or an invoice, settle one bill first.",
    /** @param {string} table */
    moved: (table) => `Moved to ${table}`,
    printInvoice: "Print invoice",
    all: "All tables",
    noTables: "No tables yet. A manager adds them under Table codes.",
    free: "Free",
    open: "Open",
    clear: "Clear table",
    nothingYet: "Nothing ordered yet",
    billPlease: "Bill, please",
    calls: "Bill requests",
    /** @param {string} time */
    since: (time) => `Since ${time}`,
    /** @param {string} time */
    askedAt: (time) => `Asked for the bill at ${time}`,
    /** @param {number} round */
    round: (round) => `Round ${round}`,
    /** @param {number} count */
    rounds: (count) => count === 1 ? "1 round" : `${count} rounds`,
    endings: { paid: "Paid", cleared: "Table cleared", left: "Closed automatically" },
    unpaid: "Left without paying",
    /** @param {string} amount */
    staysUnpaid: (amount) => `${amount} is not paid. The bill stays open under Left without paying.`,
    print: "Print bill",
    ownShare: "Pays own share",
    /** @param {string} name */
    whoPaysFor: (name) => `Who pays for ${name}`,
    /** @param {string} amount */
    missing: (amount) => `${amount} left to assign`,
    splitFixed: "Someone has already paid, so the split can’t be changed.",
    done: "Done",
  },
  everybody: "Everybody",
  /** @param {string} amount */
  fromEverybody: (amount) => `${amount} from everybody`,
  /** @param {string} amount */
  allPaid: (amount) => `${amount} received`,
  paysAtTill: "Will pay at the till",
};
