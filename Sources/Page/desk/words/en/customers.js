/** Finding, editing and erasing customers. */
export default {
  findCustomer: "Name or phone number",
  findHint: "Type part of a name or number.",
  noCustomer: "No customers found",
  mostShown: "These are the first 50. Type more to find others.",
  email: "Email",
  noAddress: "No address yet",
  circles: "Family and friends they order with",
  pastOrders: "Orders",
  noPastOrders: "No orders yet",
  olderOrders: "Show older orders",
  correct: "Edit",
  name: "Name",
  street: "Street",
  apartment: "Flat, floor",
  landmark: "Landmark",
  city: "City",
  state: "State",
  pincode: "Postal code",
  save: "Save",
  saved: "Saved",
  cannotRemove: "An email or an address can be replaced, but not removed. Nothing has changed.",
  personalLink: "Link to their orders",
  revokeLinks: "Revoke their links",
  sureToRevoke:
    "All links that were sent to this customer stop working, and so do their notifications. You can send a new link afterwards.",
  linksRevoked: "Their links no longer work",
  personalLinkHint:
    "It shows their orders and groups for 30 days, to everybody who has it. Send it only to the customer.",
  /** @param {string} restaurant */
  linkText: (restaurant) => `Your orders at ${restaurant}:`,
  newNumber: "New phone number",
  numberHint: "Their orders and groups move to the new number.",
  /** @param {string} other @param {string} number @param {string} name */
  sureToMerge: (other, number, name) =>
    `${other} has the number ${number} already. Both become one customer with all orders and groups, called ${name}.`,
  merge: "Merge",
  /** @param {string} number */
  numberChanged: (number) => `The number is now ${number}`,
  exportData: "Export their data",
  erase: "Erase this customer",
  eraseGoes: "Name, number, email, addresses, notes on dishes and their place in groups are erased.",
  eraseStays:
    "The orders stay for your accounts, without a name. The carts of group orders keep the name until they are deleted, normally after 30 days.",
  cannotBeUndone: "This cannot be undone.",
  leaveIt: "Go back",
  eraseNow: "Erase",
  erased: "Customer erased",
};
