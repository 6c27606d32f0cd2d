/// A span of a trace, as the `traceparent` of W3C Trace Context names it: https://www.w3.org/TR/trace-context/
///
/// A class, so that whatever may carry one needs a single word for it.
public final class TraceParent: Sendable, Equatable {
  public let traceID: UInt128
  public let spanID: UInt64
  /// Whether its sender records the trace. Only such parents travel with operations, reports and deliveries.
  public let isSampled: Bool

  private static let textBytes = 55
  /// Later versions may add fields.
  private static let maxTextBytes = 512

  /// Nil if an id is 0.
  public init?(traceID: UInt128, spanID: UInt64, isSampled: Bool = true) {
    guard traceID != 0, spanID != 0 else { return nil }
    (self.traceID, self.spanID, self.isSampled) = (traceID, spanID, isSampled)
  }

  /// Nil if the text is not valid by section 3.2.
  public convenience init?(_ text: String) {
    guard (Self.textBytes...Self.maxTextBytes).contains(text.utf8.count) else { return nil }
    let bytes = Array(text.utf8)
    let dash = UInt8(ascii: "-")
    guard bytes[2] == dash, bytes[35] == dash, bytes[52] == dash,
      let version = Self.number(bytes[0..<2]), version != 0xFF,
      bytes.count == Self.textBytes || (version > 0 && bytes[Self.textBytes] == dash),
      let trace = Self.number(bytes[3..<35]), let span = Self.number(bytes[36..<52]),
      let flags = Self.number(bytes[53..<55])
    else { return nil }
    self.init(traceID: trace, spanID: UInt64(span), isSampled: flags & 1 == 1)
  }

  /// `00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01`
  public var text: String { "00-\(traceText)-\(spanText)-\(isSampled ? "01" : "00")" }
  public var traceText: String { Self.hex(traceID) }
  public var spanText: String { Self.hex(spanID) }

  public static func == (a: TraceParent, b: TraceParent) -> Bool {
    a.traceID == b.traceID && a.spanID == b.spanID && a.isSampled == b.isSampled
  }

  /// Nil unless all are lowercase hexadecimal digits.
  private static func number(_ digits: ArraySlice<UInt8>) -> UInt128? {
    var value: UInt128 = 0
    for digit in digits {
      switch digit {
      case UInt8(ascii: "0")...UInt8(ascii: "9"): value = value << 4 | UInt128(digit - UInt8(ascii: "0"))
      case UInt8(ascii: "a")...UInt8(ascii: "f"): value = value << 4 | UInt128(digit - UInt8(ascii: "a") + 10)
      default: return nil
      }
    }
    return value
  }

  private static func hex(_ value: some FixedWidthInteger) -> String {
    let digits = String(value, radix: 16)
    return String(repeating: "0", count: value.bitWidth / 4 - digits.utf8.count) + digits
  }
}
