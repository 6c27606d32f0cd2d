/** The restaurant's settings. */
export default {
  restaurant: "Restaurant",
  look: "Appearance",
  logo: "Logo",
  chooseLogo: "Choose a picture",
  removeLogo: "Remove the logo",
  noPicture: "This file is not a supported picture.",
  colour: "Colour",
  preview: "The order page with this colour, in light and dark mode",
  sampleDish: "Paneer Tikka",
  paleColour: "This colour is too pale for white text, so the page uses a darker shade of it.",
  openingHours: "Opening hours",
  opens: "Opens",
  closes: "Closes",
  nextDay: "Closes on the next day",
  chooseDay: "Choose at least one day",
  addHours: "Add hours",
  removeHours: "Remove these hours",
  closedDates: {
    title: "Closed dates",
    hint: "Guests see these dates, and cannot order for them. Tables and staff still can.",
    from: "First day",
    to: "Last day (optional)",
    add: "Add dates",
    remove: "Remove these dates",
  },
  country: "Country",
  noCountry: "Not chosen",
  countryHint: "Phone numbers and prices are read as people write them there.",
  timeZone: "Time zone",
  voiceSettings: {
    title: "Voice",
    heading: "Voice assistant",
    /** @param {string} host */
    about: (host) => `Guests talk to an AI that knows your menu and fills their cart. Their audio goes to ${host}.`,
    noProvider:
      "This server has no voice provider. Its operator can set one. Guests can still dictate or type an order.",
    isOn: "Guests can talk to the assistant",
    isOnHint: "The order page then has a button “Talk”.",
    key: "API key",
    geminiTerms:
      "Google's terms: use a paid key. With an unpaid one Google may use and read what guests say, such as their name and address. " +
      "With any key, Gemini is not allowed on a site that people under 18 are likely to use.",
    accountKey: "Text of the service account's JSON file",
    /** @param {string} end */
    keyIsStored: (end) => `Your key ${end} is stored. Nobody can see it again.`,
    replaceKey: "Replace key",
    removeKey: "Remove key",
    notAnswering: "The voice provider did not answer, so the key could not be checked. Try again later.",
    today: "Used today",
    /** @param {number} minutes @param {number} most @param {number} running */
    used: (minutes, most, running) =>
      `${minutes} of ${most} minutes · ${running === 1 ? "1 conversation" : `${running} conversations`} now`,
    limits: "Limits",
    limitsHint: "Providers charge for talking time. When a limit is reached, guests order from the menu.",
    oneNetwork: "One visitor could use most of the day's minutes. Give one network at most half of them.",
    limitNames: {
      tenantMinutes: "Per day, for the restaurant",
      guestMinutes: "For one guest in one order",
      addressMinutes: "Per day, for one network such as your Wi-Fi",
      maxConversations: "Conversations at once",
    },
  },
  serviceSettings: {
    title: "Ordering",
    refusing: "Stop orders outside these hours",
    refusingHint: "Guests can still schedule an order for later. Tables and staff can always order.",
    types: "Order types",
    typeHints: {
      "dine-in": "Guests order from your page and eat here. Table codes also work without this.",
      takeaway: "Guests give their name and number, and pick up their order.",
      delivery: "Guests also give their address.",
    },
    chooseType: "Choose at least one order type",
    /** @param {string} setting @param {string} rule */
    noVisitors: (setting, rule) =>
      `Guests at home cannot start an order yet. Under Restaurant, set “${setting}” to “${rule}”.`,
    areas: "Delivery areas",
    area: "Delivery area",
    /** @param {string} setting */
    everywhere: (setting) => `Without areas you deliver everywhere. The fee is “${setting}” under Restaurant.`,
    onlyAreas:
      "You deliver only to these places. Separate them with commas: codes (560001), prefixes (560*, NG1), ranges (560001-560010) or names of districts.",
    pincodes: "Postal codes",
    fee: "Delivery fee",
    minimum: "Minimum order",
    addArea: "Add an area",
    removeArea: "Remove this area",
    riding: "Delivery time",
    ridingHint: "From your door to the guest’s.",
    times: "Timing",
    preparation: "Preparation time",
    preparationHint: "A scheduled order comes up in the kitchen this long before it must be ready.",
    limit: "Orders per 15 minutes",
    limitHint: "When a slot is full, guests are offered the next. Leave it empty for no limit.",
    daysAhead: "Scheduled orders",
    /** @param {number} days */
    days: (days) => ["Today only", "Today and tomorrow"][days] ?? `Up to ${days} days ahead`,
    tables: "Table service",
    staffOpenTables: "Staff open each table",
    staffOpenHint: "A table’s code works only while the table is open, so a photo of it is useless from home.",
    tablesPay: "When tables pay",
    payRules: {
      "": { title: "Automatic", hint: "At the end, unless your kitchen waits for payment." },
      atEnd: { title: "At the end", hint: "All rounds go on one bill." },
      eachRound: { title: "With each round", hint: "Each round has its own bill." },
    },
  },
  /** @param {string} name */
  unknownZone: (name) => `${name} is not known: please choose a place`,
  /** @param {string} place */
  zoneOfDevice: (place) => `As on this device (${place})`,
  guests: "Who may start an order",
  guestRules: {
    anybody: { title: "Everybody", hint: "Whoever opens your page can order." },
    invited: {
      title: "Guests with a link",
      hint: "People at a table with a code, or with a link from you or from friends.",
    },
    nobody: { title: "Only known customers", hint: "Customers whom your own app or website lets in." },
  },
  charges: "Taxes and charges",
  chargesNeedMenu: "Taxes and charges can be set when there is a menu.",
  deliveryCharge: "Delivery charge",
  eachDiscount: "Discount on each order",
  taxName: "Tax",
  rate: "Rate",
  fixedTax: "Tax on each order",
  addTax: "Add a tax",
  removeTax: "Remove this tax",
  taxIncluded: "Menu prices include these taxes",
  retention: {
    title: "Deleting old data",
    carts: "Delete carts that were never ordered",
    addresses: "Delete where guests had food delivered",
    never: "Never",
    /** @param {number} days */
    after: (days) => days === 1 ? "After 1 day" : `After ${days} days`,
    hint: "What is older is deleted within an hour, for good. Orders, bills and invoices stay.",
  },
  invoiceSettings: {
    dayEndsAt: "Business day ends at",
    afterClosing: "Midnight, or after a later closing",
    dayHint: "Orders before this time count in the evening before.",
    yearBeginsIn: "Financial year begins in",
    prefix: "Prefix of invoice numbers",
    prefixHint: "Up to three letters or digits, as in HK/26-27/000123.",
    footer: "Text at the end of invoices",
    footerHint: "Such as: SAC 996331. No tax payable on reverse charge.",
  },
  noNumber: "Please enter a number",
  undoChanges: "Undo",
  /** @param {string} fields */
  notSaved: (fields) => `Not saved yet: ${fields}`,
  /** @param {string} fields */
  savedFields: (fields) => `Saved: ${fields}`,
  /** @param {string} fields */
  clash: (fields) =>
    `Somebody else has just changed this, too: ${fields}. Save again to replace it with yours, or undo to see theirs.`,
  settingsMayBeOld: "No connection. Somebody may have changed this meanwhile.",
  saveFirst: "Save the changes?",
  dropChanges: "Leave without saving",
};
