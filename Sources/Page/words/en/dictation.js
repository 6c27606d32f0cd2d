/** English texts of orders that are said or typed. */
export default {
  /** @param {string} one @param {string} [other] Dishes of the menu. */
  orderExample: (one, other) => `Two ${one}${other ? ` and one ${other}` : ""} …`,
  /** @param {string} text */
  readAsOrder: (text) => `Order “${text}”`,
  findItems: "Find these items",
  findingItems: "Finding your items …",
  /** @param {string} text */
  wasHeard: (text) => `Heard: “${text}”`,
  noDictation: "Orders cannot be said or typed here. Please choose from the menu.",

  // The microphone
  startDictation: "Start dictation",
  stopDictation: "Finish dictation",
  awaitingMicrophone: "Waiting for the microphone …",
  dictating: "Listening … Pause or tap when you are done.",
  transcribing: "Writing it down …",
  /** @param {string} host */
  audioGoesTo: (host) => `If you dictate, the recording goes to ${host}, which turns it into text.`,
  audioGoesToBrowser: "If you dictate, your browser may send the audio to its maker, such as Google or Apple.",
  /** Why nothing can be dictated, or why a dictation gave no text. */
  dictationTroubles: {
    insecure: "The microphone is not available on this page. You can type your order.",
    unsupported: "This browser cannot take dictation. Type your order, or use the microphone on your keyboard.",
    blocked: "The microphone is blocked. Allow it in your browser's settings for this site, or type your order.",
    no_microphone: "No microphone was found, or another app is using it. You can type your order.",
    no_speech: "Nothing was heard. Try again closer to the microphone, or type your order.",
    used_up: "Dictation has reached its limit for today. You can type your order.",
    failed: "Your speech could not be turned into text. Try again, or type your order.",
  },

  // What is proposed
  proposedItems: "Items to add",
  /** @param {string} dish */
  changeProposed: (dish) => `Change ${dish}`,
  /** @param {number} count @param {string} price */
  addItemsFor: (count, price) => `Add ${count === 1 ? "1 item" : `${count} items`} for ${price}`,
  /** @param {number} count */
  itemsAdded: (count) => `Added ${count === 1 ? "1 item" : `${count} items`}.`,
  notAdded: "This was not added. Try again.",
  choicesChanged: "The choices for this item have changed. Tap it to choose again.",
  /** By the server's reason. @type {Record<string, (text: string) => string>} */
  unclearWords: {
    unknown: (text) => `Not understood: “${text}”`,
    uncertain: (text) => `“${text}” was not fully understood. Do you want this?`,
    ambiguous: (text) => `Which do you mean by “${text}”?`,
    sold_out: (text) => `Sold out: “${text}”`,
    choice_needed: (text) => `How would you like “${text}”?`,
    not_offered: (text) => `Option not available: “${text}”`,
    quantity: (text) => `This quantity cannot be ordered: “${text}”`,
    too_long: (text) => `Too much at once, so not read: “${text}”`,
  },
  nothingUnderstood: "None of this was found on the menu. Change the words and try again.",
  correctWords: "Correct the words",
  /** @param {string} text */
  leaveOut: (text) => `Leave out “${text}”`,
};
