/** @type {Partial<typeof import("../en/paper.js").default>} */
export default {
  printTicket: "KOT",
  printLabels: "पैकेट के लेबल",
  printBill: "बिल",
  bag: (index, count) => `पैकेट ${index}, कुल ${count}`,
  forAll: "सबके लिए",
  tax: "टैक्स",
  taxNumber: "GST नंबर",
  thanks: "धन्यवाद!",
  paper: {
    collect: (amount) => `${amount} लेने हैं`,
    prepaid: "भुगतान हो चुका: कुछ न लें",
    checkPayment: "काउंटर से पूछें कि कितना लेना है",
    unpaid: "भुगतान नहीं मिला (राइट ऑफ़)",
    round: (round) => `राउंड ${round}`,
    wantedAt: (time) => `${time} के लिए`,
    startAt: (time) => `${time} पर शुरू करें`,
    forRider: (note) => `निर्देश: ${note}`,
    changed: "बदलाव",
    removed: "हटाया",
    signature: "अधिकृत हस्ताक्षर",
  },
};
