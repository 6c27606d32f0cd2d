/// The reasons that the desk offers or the server gives. They are stored in English, and guests read them in their own language.
package enum CommonReason: String {
  case busy = "The kitchen is too busy"
  case itemsSoldOut = "Items are sold out"
  case closing = "We are closing"
  case noRider = "No rider is available"
  case guestAsked = "The guest asked for it"
  case soldOut = "Sold out"
  case mistake = "Our mistake"
  case notPaid = "Not paid in time"
  case hostCancelled = "The host cancelled it"

  package var inHindi: String {
    switch self {
    case .busy: "किचन में बहुत भीड़ है"
    case .itemsSoldOut: "आइटम ख़त्म हो गए हैं"
    case .closing: "रेस्टोरेंट बंद हो रहा है"
    case .noRider: "कोई राइडर नहीं है"
    case .guestAsked: "कस्टमर ने कहा"
    case .soldOut: "ख़त्म हो गया"
    case .mistake: "हमारी ग़लती"
    case .notPaid: "समय पर भुगतान नहीं हुआ"
    case .hostCancelled: "होस्ट ने रद्द किया"
    }
  }
}
