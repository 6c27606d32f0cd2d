/** English texts of a conversation with the voice agent. */
export default {
  agent: "Voice assistant",
  /** @param {string} host */
  talkGoesTo: (host) =>
    `The assistant is an AI. What you say or type, and your order, go to ${host}. This site keeps no recording.`,
  talkMode: "How to talk",
  talkModes: {
    open: { title: "Hands-free", hint: "Just speak. Best in a quiet place." },
    push: { title: "Push to talk", hint: "Hold a button while you speak. Best where it is loud." },
  },
  startTalking: "Start talking",
  typeInstead: "Type instead",
  endTalk: "End the conversation",

  // While it runs
  talkStates: {
    opening: "Connecting …",
    listening: "Listening …",
    deaf: "Not listening",
    typed: "Microphone off",
    speaking: "Speaking …",
    reconnecting: "Reconnecting …",
    closing: "Microphone off",
  },
  /** @param {number} minutes Rounded up. */
  minutesToTalk: (minutes) => minutes > 1 ? `${minutes} min left` : "Under 1 min left",
  interrupt: "Interrupt",
  holdToTalk: "Hold to talk",
  releaseToSend: "Release to send",
  tapToSend: "Tap to send",
  mute: "Mute",
  unmute: "Unmute",
  typeMessage: "Type",
  messageToAgent: "Type a message",
  sendMessage: "Send",
  agentMissedIt: "The assistant did not get that. Please try again.",
  captions: "Captions",
  nothingYet: "nothing yet",
  /** @param {number} count */
  inCart: (count) => `${count} in cart`,
  yesPlace: "Yes, place the order",
  yesSend: "Yes, send it to the kitchen",
  notYet: "Not yet",

  /** By the server's reason, or the page's. @type {Record<string, string>} */
  talkEndings: {
    insecure: "The microphone is not available on this page. You can type to the assistant.",
    unsupported: "This browser cannot use the microphone here. Update it, or type to the assistant.",
    blocked: "The microphone is blocked. Allow it in your browser's settings for this site, or type instead.",
    no_microphone: "No microphone was found, or another app is using it. You can type instead.",
    microphone_lost: "The microphone was disconnected. Your cart is saved. Start again when it is back.",
    hidden: "The microphone was turned off when you left this page. Your cart is saved.",
    network: "The connection was lost. Your cart is saved. Check your network and start again.",
    silence: "The conversation ended because it was quiet for a while. Your cart is saved.",
    off: "The assistant is switched off. Please order from the menu.",
    forbidden: "The assistant cannot help with this order. Please order from the menu.",
    removed: "The host removed you from this order. Ask for a new link.",
    guest_minutes: "Your time with the assistant is used up. Your cart is saved: please finish from the menu.",
    address_minutes:
      "Today's talking time on this network is used up. Your cart is saved: please finish from the menu.",
    tenant_minutes: "The assistant is not available any more today. Your cart is saved: please finish from the menu.",
    busy: "The assistant is busy with other guests. Try again in a minute, or order from the menu.",
    too_fast: "That was too much at once for the assistant. Your cart is saved. Please start again.",
    too_slow: "Your connection is too slow for a conversation. Your cart is saved. Try again, or use the menu.",
    provider_refused: "The assistant is not set up correctly. Please tell the staff, and order from the menu.",
    provider_unavailable: "The assistant is not answering. Your cart is saved. Try again soon, or use the menu.",
    unavailable: "The assistant is unavailable right now. Your cart is saved. Try again soon, or use the menu.",
    restarting: "The server is restarting. Your cart is saved. Start again in a moment.",
  },
};
