import RecordTypes

/// What a notice says. Everybody near the phone may read it, so it has no names of people, no dishes and no amounts.
enum NoticeTexts {
  /// Why an order was cancelled.
  static func reason(_ text: String, in language: NoticeLanguage) -> String {
    switch language {
    case .en: "Reason: \(text)"
    case .hi: "वजह: \(CommonReason(rawValue: text)?.inHindi ?? text)"
    }
  }

  /// - Parameter isOfCircle: whether it is about a circle, and no order yet.
  static func text(of kind: NoticeKind, isOfCircle: Bool, in language: NoticeLanguage) -> String {
    switch (language, kind) {
    case (.en, .invited) where isOfCircle: "You are invited to a group that orders together."
    case (.en, .invited): "Your group is ordering. What would you like?"
    case (.en, .choose): "The others are waiting. What would you like?"
    case (.en, .deadline): "Only a few minutes left to choose."
    case (.en, .placed): "The order is placed."
    case (.en, .due): "Your share is due."
    case (.en, .leftOut): "A dish that you chose is sold out and was left out. Please check your order."
    case (.en, .ready): "Your order is ready."
    case (.en, .round): "Your table is ordering another round. Would you like anything?"
    case (.en, .changed): "The restaurant has changed a dish. Please check your order."
    case (.en, .cancelled): "Sorry, your order was cancelled."
    case (.en, .link): "Here is the link to your orders and groups. Do not pass it on."
    case (.hi, .link): "यह आपके ऑर्डर और ग्रुप का लिंक है। इसे किसी और को न भेजें।"
    case (.hi, .invited) where isOfCircle: "आपको साथ में ऑर्डर करने वाले एक ग्रुप में बुलाया गया है।"
    case (.hi, .invited): "आपका ग्रुप ऑर्डर कर रहा है। आपको क्या चाहिए?"
    case (.hi, .choose): "सब आपका इंतज़ार कर रहे हैं। आपको क्या चाहिए?"
    case (.hi, .deadline): "चुनने के लिए कुछ ही मिनट बचे हैं।"
    case (.hi, .placed): "ऑर्डर हो गया है।"
    case (.hi, .due): "आपका हिस्सा देना बाक़ी है।"
    case (.hi, .leftOut): "आपकी चुनी एक चीज़ ख़त्म हो गई, इसलिए ऑर्डर में नहीं है। कृपया अपना ऑर्डर देखें।"
    case (.hi, .ready): "आपका ऑर्डर तैयार है।"
    case (.hi, .round): "आपकी टेबल पर अगला ऑर्डर हो रहा है। आपको कुछ चाहिए?"
    case (.hi, .changed): "रेस्टोरेंट ने एक डिश बदली है। कृपया अपना ऑर्डर देखें।"
    case (.hi, .cancelled): "माफ़ कीजिए, आपका ऑर्डर रद्द हो गया है।"
    }
  }
}
