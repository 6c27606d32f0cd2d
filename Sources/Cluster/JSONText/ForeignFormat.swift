/// Other formats that are sent instead of JSON, recognized by their first bytes.
public enum ForeignFormat: String, Sendable {
  case utf16 = "UTF-16"
  case utf32 = "UTF-32"
  case gzip = "gzip"
  case zstd = "zstd"

  /// - Returns: nil if the text may be JSON in UTF-8.
  public init?(_ text: some Collection<UInt8>) {
    let start = Array(text.prefix(4))
    switch start {
    case [0xFF, 0xFE, 0, 0], [0, 0, 0xFE, 0xFF]: self = .utf32
    case [0x28, 0xB5, 0x2F, 0xFD]: self = .zstd
    default:
      switch start.prefix(2) {
      case [0xFF, 0xFE], [0xFE, 0xFF]: self = .utf16
      case [0x1F, 0x8B]: self = .gzip
      // JSON begins with an ASCII character. A zero byte beside it means UTF-16 or UTF-32.
      case let pair where pair.count == 2 && pair.contains(0):
        self = start.count(where: { $0 == 0 }) == 3 ? .utf32 : .utf16
      default: return nil
      }
    }
  }

  /// An error message.
  public var complaint: String {
    switch self {
    case .utf16, .utf32: "the text is in \(rawValue), but must be in UTF-8"
    case .gzip, .zstd: "the text is compressed with \(rawValue), but must not be"
    }
  }
}
