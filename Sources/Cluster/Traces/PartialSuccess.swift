import JSONText

/// What an OTLP collector has rejected although it responds with 200. Such spans must not be sent again.
struct PartialSuccess {
  private(set) var rejectedSpans = 0
  private(set) var message = ""

  /// - Parameter response: may be empty or truncated. What stands before its first error counts.
  init(response: [UInt8]) {
    try? JSONReader.read(response) { reader throws(JSONError) in
      try reader.beginObject()
      while let key = try reader.nextKey() {
        if case "partialSuccess" = key { try readFields(from: &reader) } else { try reader.skip() }
      }
    }
  }

  private mutating func readFields(from reader: inout JSONReader) throws(JSONError) {
    try reader.beginObject()
    while let key = try reader.nextKey() {
      switch key {
      // Protobuf's JSON has 64-bit integers as strings or numbers.
      case "rejectedSpans":
        rejectedSpans = try reader.peek() == .string ? Int(reader.string()) ?? 0 : Int(reader.integer())
      case "errorMessage": message = String(try reader.string().prefix(200))
      default: try reader.skip()
      }
    }
  }
}
