/** Staff, their devices and their log. */
export default {
  staff: "Staff",
  role: "Role",
  roleRules: {
    kitchen: { title: "Kitchen", hint: "See and prepare orders. No customer list, no payments." },
    till: { title: "Till", hint: "Also serve customers: their orders, tables and bills." },
    manager: { title: "Manager", hint: "Everything: also the menu, reports, settings and staff." },
  },
  you: "(you)",
  addStaff: "Add staff member",
  nobodyWorksHere: "Nobody has been added yet. Everybody gets their own name here, and a code to sign in.",
  createCode: "Create their code",
  /** @param {string} name */
  codeFor: (name) => `Code for ${name}`,
  codeHint:
    "Scan this with their phone or tablet, send them the link, or let them type the code. It works once, on one device, within 24 hours.",
  /** @param {string} restaurant */
  codeMessage: (restaurant) => `Sign in at ${restaurant}`,
  devices: "Signed in on",
  /** @param {string} time */
  lastSeen: (time) => `Last used ${time}`,
  neverSeen: "Not signed in",
  anotherDevice: "Code for another device",
  /** @param {string} name @param {string} device */
  sureToSignOut: (name, device) => `${name} needs a new code to use this device again: ${device}.`,
  removeStaff: "Remove from staff",
  /** @param {string} name */
  sureToRemove: (name) =>
    `${name} is signed out on all devices at once, and cannot come back without being added again.`,
  sureToRemoveSelf: "You are signed out at once. Only another manager can add you again.",
  giveUpRole: "Stop being a manager",
  sureToGiveUp: "Only another manager can make you one again.",
  whatWasDone: "Activity log",
  nothingDone: "Nothing yet. What signed-in staff do is listed here for a year.",
  showMore: "Show more",
  anOrder: "an order",
  /** Each continues a sentence that begins with a name. */
  deeds: {
    /** @param {string} status @param {string} order */
    "order.status": (status, order) => `moved ${order} to “${status}”`,
    /** @param {string} number */
    "invoice.issued": (number) => `issued invoice ${number}`,
    /** @param {string} _ @param {string} order */
    "order.created": (_, order) => `took ${order}`,
    /** @param {string} _ @param {string} order */
    "order.changed": (_, order) => `changed an item of ${order}`,
    /** @param {string} _ @param {string} order */
    "order.discounted": (_, order) => `changed the discount on ${order}`,
    "cart.changed": "changed a group’s cart",
    "customer.changed": "changed a customer’s details",
    "customer.linked": "created a link to a customer’s orders",
    "customer.links_revoked": "revoked a customer’s links",
    "customer.exported": "saved a copy of a customer’s data",
    "customer.erased": "erased a customer’s data",
    "customer.merged": "moved a customer to another number",
    "circle.changed": "changed a customer’s family or friends",
    "table.cleared": "cleared a table",
    "table.moved": "moved a party to another table",
    "table.opened": "opened a table",
    "split.changed": "changed how a table’s bill is split",
    /** @param {string} table */
    "table.code_replaced": (table) => `replaced the code of table ${table}`,
    "invitation.withdrawn": "withdrew an invitation",
    "menu.changed": "changed the menu",
    /** @param {string} method @param {string} order */
    "payment.taken": (method, order) => `took a payment for ${order}: ${method}`,
    /** @param {string} _ @param {string} order */
    "payment.rejected": (_, order) => `marked as not received the payment for ${order}`,
    /** @param {string} _ @param {string} order */
    "refund.paid": (_, order) => `gave a refund for ${order}`,
    /** @param {string} _ @param {string} order */
    "refund.retried": (_, order) => `sent a refund again for ${order}`,
    /** @param {string} _ @param {string} order */
    "task.ended": (_, order) => `closed a payment task for ${order}`,
    /** @param {string} _ @param {string} order */
    "bill.cancelled": (_, order) => `cancelled ${order}`,
    /** @param {string} _ @param {string} order */
    "bill.written_off": (_, order) => `wrote off the bill of ${order}`,
    "settings.changed": "changed the settings",
    "orders.paused": "paused online orders",
    "orders.resumed": "resumed online orders",
    /** @param {string} who */
    "staff.added": (who) => `added ${who}`,
    /** @param {string} who */
    "staff.changed": (who) => `changed a colleague: ${who}`,
    /** @param {string} who */
    "staff.removed": (who) => `removed ${who}`,
    /** @param {string} who */
    "staff.code_created": (who) => `created a code for ${who}`,
    /** @param {string} device */
    "staff.session_ended": (device) => `signed out ${device}`,
    /** @param {string} device */
    "staff.signed_in": (device) => `signed in on ${device}`,
  },
};
