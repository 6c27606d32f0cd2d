import JSONText

/// Why a client's message has no effect.
struct MessageRefusal: Error, Equatable {
  let code: String
  let message: String

  static let notReady = Self(code: "not_ready", message: "wait for ready")
  static let tooManyTexts = Self(code: "rate_limited", message: "at most 3 texts at once, then one in 5 s")

  static func invalid(_ message: String) -> Self { Self(code: "invalid_message", message: message) }
}

/// A text message of docs/integrate/voice-protocol.md, from the client.
enum GuestMessage: Equatable {
  case speech(isOn: Bool)
  case interrupt(playedMillis: Int)
  case text(String)
  case identify(key: String, link: String?)

  static let maxTextLength = 500

  init(_ bytes: [UInt8]) throws(MessageRefusal) {
    let message: JSONTree
    do throws(JSONError) {
      message = try JSONTree(parsing: bytes)
    } catch {
      throw .invalid("a message is a JSON object: \(error.reason)")
    }
    switch message["type"]?.text {
    case "speech":
      guard case .bool(let isOn) = message["isOn"] else { throw .invalid("isOn must be true or false") }
      self = .speech(isOn: isOn)
    case "interrupt":
      guard let millis = message["playedMillis"]?.integer, (0...86_400_000).contains(millis) else {
        throw .invalid("playedMillis must be a whole number of milliseconds")
      }
      self = .interrupt(playedMillis: Int(millis))
    case "text":
      guard let text = message["text"]?.text, !text.allSatisfy(\.isWhitespace) else {
        throw .invalid("text must be a string that is not blank")
      }
      guard text.unicodeScalars.count <= Self.maxTextLength else {
        throw MessageRefusal(code: "text_too_long", message: "a text has at most \(Self.maxTextLength) characters")
      }
      self = .text(text)
    case "identify":
      guard let key = message["guest"]?.text, (16...200).contains(key.utf8.count) else {
        throw .invalid("guest must be the browser's secret of 16 to 200 bytes")
      }
      self = .identify(key: key, link: message["customerLink"]?.text)
    default: throw .invalid("type must be speech, interrupt, text or identify")
    }
  }
}
