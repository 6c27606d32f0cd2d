import Foundation
import RoomCore

/// The paths of rooms. All parties lead to the same rooms; `echo` is for conformance suites.
enum RoomRoute: Equatable {
  case room(RoomID)
  /// See `SocketRoute`.
  case socket(RoomID)
  case echo
  /// The path of a room with an invalid name.
  case misnamed

  /// - Parameter path: without the query. Segments after the room are ignored.
  init?(path: Substring, party: String, servesEcho: Bool) {
    let segments = path.pieces(between: "/")
    guard segments.count >= 3, segments[0].isEmpty else { return nil }
    let name: Substring
    switch (String(segments[1]), String(segments[2])) {
    case ("parties", "echo") where servesEcho && segments.count >= 4:
      self = .echo
      return
    case ("parties", let given) where (given == party || given == "main") && segments.count >= 4: name = segments[3]
    case ("party", "main") where segments.count >= 4: name = segments[3]
    case ("party", _) where segments.count == 3: name = segments[2]
    default: return nil
    }
    self = Self.room(named: name).map { .room($0) } ?? .misnamed
  }

  /// For `/v1/rooms/{room}/{socket}`.
  init?(path: Substring, socket: String) {
    let segments = path.pieces(between: "/")
    guard segments.count == 5, segments.starts(with: ["", "v1", "rooms"]), segments[4] == socket else {
      return nil
    }
    self = Self.room(named: segments[3]).map { .socket($0) } ?? .misnamed
  }

  private static func room(named segment: Substring) -> RoomID? {
    // Clients resolve dot segments (RFC 3986 section 5.2.4), so no room can have such a name.
    guard let name = segment.decoded, ![".", ".."].contains(name) else { return nil }
    return RoomID(name)
  }
}

/// The query of a request's target.
package struct Query {
  private let values: [String: String]

  /// The first value of a repeated name counts.
  package init(_ text: Substring) {
    var values: [String: String] = [:]
    for pair in text.pieces(between: "&") where !pair.isEmpty {
      let parts = pair.pieces(between: "=", maxSplits: 1)
      guard let name = parts[0].decoded else { continue }
      let value = parts.count > 1 ? parts[1].spaced.decoded : ""
      if let value, values[name] == nil { values[name] = value }
    }
    self.values = values
  }

  package subscript(name: String) -> String? { values[name] }
}

extension Substring {
  /// Splits at bytes, as RFC 3986 does. Swift's own split would miss a separator that is followed by a combining
  /// character.
  fileprivate func pieces(between separator: Unicode.Scalar, maxSplits: Int = .max) -> [Substring] {
    utf8.split(separator: UInt8(ascii: separator), maxSplits: maxSplits, omittingEmptySubsequences: false)
      .map(Substring.init)
  }

  /// Without percent encoding, which most texts do not have; nil if it is invalid.
  var decoded: String? {
    utf8.contains(UInt8(ascii: "%")) ? String(self).removingPercentEncoding : String(self)
  }

  /// With blanks, which a query may write as plus signs.
  fileprivate var spaced: Substring {
    utf8.contains(UInt8(ascii: "+")) ? Substring(pieces(between: "+").joined(separator: " ")) : self
  }
}

/// What is known of a client that opens a WebSocket.
struct RoomEntry: Sendable {
  let room: RoomID
  let dialect: Dialect
  let since: SequenceNumber?
  /// The store's history in which the client saw `since`; nil if it does not say.
  let history: String?
  var identity: TokenIdentity?
  /// Nil if the client has a token.
  var address: String?
  /// For the circuit breaker, also with a token.
  var network: String?
  /// The upgrade's `traceparent`, for operations without their own.
  var trace: TraceParent?
  /// Who a client without a token says it is.
  var participant: ParticipantID?
}
