/// A keep-alive text message, as sent by browsers, which cannot send pings.
public enum Heartbeat: Sendable, Equatable {
  /// Empty, or a line break.
  case blank
  /// The word `ping` in any case, or the same as a JSON string.
  case ping(isJSON: Bool)

  /// - Returns: nil if the text is something else.
  public init?(_ text: UnsafeRawBufferPointer) {
    if text.count > 8 { return nil }
    let word = text.filter { $0 != UInt8(ascii: "\n") && $0 != UInt8(ascii: "\r") && $0 != UInt8(ascii: " ") }
      .map { $0 | 0x20 }
    if word.isEmpty {
      self = .blank
    } else if word.elementsEqual("ping".utf8) {
      self = .ping(isJSON: false)
    } else if word.elementsEqual(#""ping""#.utf8) {
      self = .ping(isJSON: true)
    } else {
      return nil
    }
  }

  /// The answer, if there is one: `pong`, in dialect `delta` as JSON.
  public func answer(in dialect: Dialect) -> [UInt8]? {
    switch (self, dialect) {
    case (.blank, _): nil
    case (.ping(isJSON: false), .full): Array("pong".utf8)
    case (.ping, _): Array(#""pong""#.utf8)
    }
  }
}
