/** Groups that are ordering now. */
export default {
  runningGroups: "Ordering now",
  group: "Group",
  noGroups: "No group is ordering now. Groups show up here as soon as their order starts.",
  reading: "Loading …",
  /** @param {number} count */
  people: (count) => count === 1 ? "1 person" : `${count} people`,
  /** @param {number} count */
  dishes: (count) => count === 0 ? "No dishes yet" : count === 1 ? "1 dish" : `${count} dishes`,
  /** @param {number} minutes */
  left: (minutes) => `${minutes} min left`,
  /** @param {string} names */
  stillChoosing: (names) => `Still choosing: ${names}`,
  endsSoon: "Time is nearly up",
  notPlaced: "All done, but not ordered yet",
  /** @param {string} time */
  quietFor: (time) => `No activity for ${time}`,
  host: "host",
  hasLeft: "has left",
  addDish: "Add a dish",
  /** @param {string} name */
  addDishFor: (name) => `Add a dish for ${name}`,
  searchMenu: "Search the menu",
  noSuchDish: "No dishes found.",
  soldOut: "Sold out",
  /** @param {string} dish @param {string} name */
  addedFor: (dish, name) => `${dish} added for ${name}`,
  /** @param {string} dish */
  takenAway: (dish) => `${dish} removed`,
  cartIsClosed: "The host has closed the cart.",
  openCart: "Reopen cart",
  cartHasChanged: "The guests have just changed something. Please check it again.",
  placeOrder: "Place the order",
  /** @param {string} group */
  placeFor: (group) => `Place the order: ${group}`,
  /** @param {string} dishes @param {string} total */
  sureToPlace: (dishes, total) => `${dishes} for ${total} go to the kitchen. The group cannot add anything after that.`,
  /** @param {string} group */
  groupPlaced: (group) => `${group}: ordered`,
  /** @param {string} group */
  groupIsOver: (group) => `${group}: this order has ended`,
};
