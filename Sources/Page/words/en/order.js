/** English texts of an order until it is placed. */
export default {
  // A dish
  size: "Size",
  note: "Add a cooking request",
  notePlaceholder: "Less spicy, no onions …",
  dietaryNote: "Allergies and diet",
  addDietaryNote: "Any allergies, or a diet?",
  /** @param {string} text */
  dietaryNoteIs: (text) => `⚠ On all your dishes: ${text}`,
  dietaryLabel: "What must the kitchen know?",
  dietaryExample: "Allergic to peanuts",
  dietaryHint:
    "The kitchen reads this with each of your dishes, and this phone remembers it. Only the staff can tell you whether a dish is suitable.",
  dietaryInCircle:
    "Your group remembers it for your next orders, until you remove it. Others in the order can read it.",
  dietaryOutsideCircle:
    "Your groups and your other devices get a change only when you next order with the group from this phone.",
  saveDietaryNote: "Save",
  pickOne: "Select 1",
  /** @param {number} least @param {number} most */
  pick: (least, most) => least === 0 ? `Select up to ${most}` : `Select ${least}${least < most ? ` to ${most}` : ""}`,
  extras: "Add-ons",
  optional: "Optional",
  /** @param {string} price */
  addFor: (price) => `Add for ${price}`,

  // Where and when
  whereAndWhen: "Where and when",
  planDone: "Done",
  replacesContact: "What you enter here replaces the previous host's details.",
  deliveryDetails: "Delivery details",
  contactDetails: "Contact details",
  districtOrCode: "District or postal code",
  contact_pincode: "Postal code",
  contact_street: "Street address",
  contact_apartment: "Flat or floor (optional)",
  contact_landmark: "Landmark (optional)",
  contact_city: "City (optional)",
  contact_state: "State (optional)",
  contact_name: "Name",
  contact_phone: "Phone number",
  contact_note: "Delivery instructions (optional)",
  detailsHint: "Only you and the restaurant see this. It is saved on this device for next time.",
  sharedInCircles: "If you order to it with a group, its members see the address and the note too.",
  /** @param {string} names */
  addressSeenBy: (names) => `${names} can see this address and its note in later orders.`,
  sharedHint:
    "After ordering, change that under My orders, Members. Only the restaurant sees your number. All is saved on this device.",
  /** @param {string} name */
  addressOf: (name) => `${name} shares this address with you.`,
  /** @param {string} address */
  deliverToSaved: (address) => `Use ${address}`,
  anotherAddress: "Another place",
  replacesAddress: "This replaces your earlier address in the group.",
  sharedAsBefore: "The same members as before see your address. My orders names them, under Members.",
  borrowedHint:
    "Your changes hold only for this order, and this device does not keep it. Only the restaurant sees your number.",
  noSharedAddress:
    "Enter the address. If another member has one saved, they can show it to you for next time, under My orders, Members.",
  needsCountryCode: "Begin your phone number with + and your country’s code.",
  pickUpInstead: "Switch to takeaway",
  forgetDetails: "Remove saved details",
  saveDetails: "Save",
  saveAndGo: "Save and continue",
  when_delivery: "Delivery time",
  when_takeaway: "Pickup time",
  "when_dine-in": "Serving time",
  day: "Day",
  time: "Time",
  chooseTime: "Choose a time",
  confirmTime: "Confirm",
  /** @param {string} time */
  fullAt: (time) => `${time} (full)`,
  /** @param {string} time */
  orderFor: (time) => `Order for ${time}`,

  // People
  yourName: "Your name",
  nameHint: "So everyone can see who added what.",
  go: "Continue",
  you: "You",
  choosing: "choosing",
  talking: "talking …",
  /** @param {string} names @param {number} count */
  areTalking: (names, count) => `${names} ${count === 1 ? "is" : "are"} talking …`,
  done: "done",
  away: "away",
  notHereRemind: "not here · remind",
  /** @param {string} names */
  notHere: (names) => `Not here yet: ${names}`,
  /** @param {number} count */
  people: (count) => count === 1 ? "1 person" : `${count} people`,

  // The cart
  cart: "Cart",
  /** @param {number} count */
  dishes: (count) => count === 1 ? "1 item" : `${count} items`,
  emptyCart: "Your cart is empty. Add something from the menu.",
  yourShare: "Your share",
  imDone: "I'm done",
  /** @param {string} host */
  hostPlaces: (host) => `Waiting for ${host} to place the order`,
  /** @param {string} host */
  hostSends: (host) => `Waiting for ${host} to send it to the kitchen`,
  stillChoosing: "Add more",
  total: "Total",
  /** @param {string} dish */
  removed: (dish) => `Removed ${dish}`,
  undo: "Undo",
  /** @param {string} dishes */
  cameAlong: (dishes) => `Moved from your own cart: ${dishes}`,
  /** @param {string} dishes */
  inOwnCart: (dishes) => `In your own cart: ${dishes}`,
  moveHere: "Move here",
  viewCart: "View cart",
  itemTotal: "Item total",
  totalWithTaxes: "Total (incl. taxes)",
  nameForOrder: "The restaurant will see it with your order.",
  sendRound: "Send to kitchen",
  sendNow: "Send now",
  addMore: "Add more items",
  tax: "Taxes",
  delivery: "Delivery fee",
  tip: "Tip",
  discount: "Discount",
  rounding: "Round off",
  ofOthers: "Share of others' items",
  byOthers: "Paid by others",
  adjusted: "Adjustment after changes",
  items: "Your items",
  part: "Your subtotal",
  amount: "Agreed amount",
  /** @param {string} name */
  paysFor: (name) => `For ${name}`,
  /** @param {string} name */
  paidBy: (name) => `${name} pays`,
  /** @param {string} name */
  paidPartlyBy: (name) => `${name} pays a part`,

  // Splitting the bill
  split: "Split the bill",
  split_itemized: "By item",
  split_equal: "Equally",
  split_custom: "By amount",
  split_percentage: "By percentage",
  split_shares: "By shares",
  whoPays: "Who pays",
  splitOwn: "Each their own",
  splitHost: "I pay",
  otherSplits: "Other ways to split",
  payForAll: "I'll pay for everyone",
  /** @param {string} names */
  paysNothing: (names) => `${names} would pay nothing`,
  isOnlooker: "Only looking",
  youLookOn: "You have no share until you add a dish or say that you are done.",
  splitAmongAll: "Same share for all",
  splitStays: "The amounts don't add up, so the split has not changed.",
  treat: "I'll pay",
  /** @param {string} name */
  treatOne: (name) => `I'll pay for ${name}`,
  youPay: "You pay",
  /** @param {string} amount */
  missing: (amount) => amount ? `${amount} left to assign` : "Someone has to pay",
  /** @param {string} amount */
  tooMuch: (amount) => `${amount} too much`,

  // Others' changes
  /** @param {string} name @param {string} dish */
  added: (name, dish) => `${name} added ${dish}`,
  /** @param {string} name */
  joined: (name) => `${name} joined`,
  /** @param {string} name */
  isDone: (name) => `${name} is done choosing`,
  /** @param {string} name @param {string} dish */
  tookAway: (name, dish) => `${name} removed ${dish} from the cart`,

  // Inviting
  inviteTitle: "Invite people",
  inviteHint: "Anyone with the link can add items. No account or app needed.",
  copy: "Copy link",
  copied: "Copied",
  share: "Share",
  whatsApp: "WhatsApp",
  newLink: "Reset link",
  hostInvites: "Ask the host to send an invite",
  /** @param {string} restaurant */
  invitation: (restaurant) => `We are ordering from ${restaurant}. Pick what you like:`,
  remind: "Send a reminder",
  /** @param {string} restaurant */
  reminder: (restaurant) => `We are about to order from ${restaurant}. What would you like?`,
  /** @param {string} names */
  reminded: (names) => `Reminder sent to ${names}`,
  qr: "QR code of the link",
  /** @param {string} host */
  loopback: (host) => `Phones and other computers cannot open this address (${host}).`,
  loopbackRemedy:
    "To get one that they can, run `sudo stonepot setup` on the server, or `make run-network` in a checkout.",
  loopbackCode: "Phones cannot open this code. Run “sudo stonepot setup”, then print it again.",

  // Notifications
  tellMe: "Yes",
  tellLater: "Get notified when the order is placed and ready?",
  tellWhenReady: "Notify me when it's ready",
  tellOfCircles: "Notify me when my group orders",
  youAreTold: "Notifications are on",
  tellMeWhen: "Notify me when …",
  notice_invited: "my group orders",
  notice_choose: "the others are waiting for me",
  notice_deadline: "10 minutes are left",
  notice_placed: "the order is placed, changed or cancelled",
  notice_due: "my payment is due",
  notice_ready: "the order is ready",
  notAllowed: "Notifications are blocked. Allow them in your browser's settings for this site.",
  earlierOrder: "An earlier order",
  keepOpen: "Keep this page open to follow your order.",
  pushesNeedHTTPS: "Notifications are not available on this page.",
  pushesNeedHomeScreen:
    "For notifications, tap Share in Safari, then “Add to Home Screen”. If your groups or orders are missing there, tap “Use on another device” in My orders here, and enter the code there.",
  noPushes: "Notifications are not available right now",

  // The host
  options: "Host options",
  deadline: "Order deadline",
  noDeadline: "No deadline",
  /** @param {number} minutes */
  inMinutes: (minutes) => `${minutes} min`,
  /** @param {string} time */
  until: (time) => `until ${time}`,
  orderThen: "Place the order automatically at the deadline",
  perPerson: "Spending limit per person",
  noLimit: "no limit",
  moreLimits: "More limits",
  maxTotal: "Spending limit for the order",
  maxParticipants: "Maximum people",
  maxItems: "Maximum items",
  noAmount: "Enter a valid number",
  closeCart: "Lock cart",
  isClosed: "Cart locked",
  openCart: "Unlock cart",
  onlyOwn: "People can only edit their own items",
  host: "Host",
  /** @param {string} name @param {string} time */
  hostAway: (name, time) => `Your host ${name} has been away since ${time}.`,
  /** @param {number} minutes */
  takeOverIn: (minutes) => `You can take over in ${minutes} min.`,
  takeOverNow: "Take over to place the order.",
  takeOver: "Take over as host",
  takeOverShort: "Take over",
  youAreHost: "You are the host now",
  /** @param {string} name */
  isHostNow: (name) => `${name} is the host now`,
  /** @param {string} name */
  tookOver: (name) => `${name} took over as host while you were away.`,
  stillIn: "You are still in the order.",
  gotIt: "Got it",
  handOver: "Make host",
  remove: "Remove",
  cancelOrder: "Cancel order",
  /** @param {number} count */
  sureToCancel: (count) =>
    count === 1 ? "The item in the cart will not be ordered." : `The ${count} items in the cart will not be ordered.`,
  orderNow: "Place order",
  place: "Checkout",
  removeUnavailable: "Remove what is not available",
  placeTitle: "Review your order",
  /** @param {string} names */
  notChosen: (names) => `No items yet from ${names}`,
  /** @param {string} names */
  overLimit: (names) => `Over the spending limit: ${names}`,
  /** @param {string} names */
  notDone: (names) => `${names} may still be choosing`,
  /** @param {number} minutes */
  hurry: (minutes) => `${minutes} min left, and you haven't added anything yet`,
  joinOrder: "Join order",
  notPlacedYet: "Not placed yet.",
  hasChanged: "The cart has changed. Please review it.",
  keepWaiting: "Go back",
  placed: "Order placed!",
  progress: "Order status",
  status_pending: "Waiting for the restaurant",
  status_confirmed: "Order accepted",
  status_preparing: "Preparing your food",
  status_ready: "Your order is ready",
  status_delivered: "Enjoy your meal!",
  status_cancelled: "The restaurant cancelled this order",
  placedHint: "Sent to the restaurant.",
  cancelled: "This order was cancelled.",
  expired: "This order has expired.",
  print: "Print",

  // Refusals
  /** @param {string} dishes */
  gone: (dishes) => `Not available right now: ${dishes}`,
  /** @param {string} amount @param {string} minimum */
  belowMinimum: (amount, minimum) => `Add ${amount} more to reach the ${minimum} minimum`,
  comingBack: "Reconnecting …",
  refused: "You can't join this order",
  quarantined: "Something is wrong with this order. Please tell the staff.",
  askForLink: "Ask for the invite link to join this order",
  refusals: {
    host_present: "The host was here a moment ago",
    invalid_price: "The price of this item has changed. Please add it again.",
    limit_exceeded: "That is over the limit for this order",
    order_locked: "The host has locked the cart",
    order_finalized: "The order has already been placed",
    order_cancelled: "The order was cancelled",
    order_expired: "The order has expired",
    dish_unavailable: "This item is sold out",
    not_your_item: "Only the person who added this item can change it",
  },
  placedWithoutYou: "This order was placed before you joined. Nothing in it is yours.",
  takenOut: "The host removed you from this order",
  /** @param {string} dishes */
  tooLate: (dishes) => `Added too late, so not ordered: ${dishes}`,
  checkPhone: "Check your phone number. If it is from abroad, add + and the country code.",
};
