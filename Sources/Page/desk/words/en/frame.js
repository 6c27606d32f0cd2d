/** Signing in, the tabs and the connection. */
export default {
  signIn: "Sign in",
  signInHint: "Ask the manager for a link or a code. It works once, on this device.",
  code: "Code",
  goOn: "Continue",
  signOut: "Sign out",
  /** @param {string} name */
  signedInAs: (name) => `Signed in as ${name}`,
  role_kitchen: "Kitchen",
  role_till: "Till",
  role_manager: "Manager",
  views: "Views",
  orders: "Orders",
  tables: "Tables",
  groups: "Groups",
  payments: "Payments",
  menu: "Menu",
  customers: "Customers",
  figures: "Figures",
  settings: "Settings",
  /** @param {string} time */
  away: (time) => `No connection since ${time}. Orders may be out of date.`,
  nothingChanged: "No connection. Nothing has changed.",
  tapLost: "That did not go through. Tap again.",
  soundOff: "Sound is off",
  soundOn: "Sound is on",
};
