import JSONText
import NIOHTTP1
package import RoomCore

/// An error as `application/problem+json` (RFC 9457).
package struct Problem: Error, Sendable, Equatable {
  package let status: UInt
  /// A stable code for programs.
  package let code: String
  let title: String
  let detail: String?

  package init(status: UInt, code: String, title: String, detail: String? = nil) {
    self.status = status
    self.code = code
    self.title = title
    self.detail = detail
  }

  package init(status: UInt, _ notice: RefusalNotice) {
    self.init(status: status, code: notice.code, title: notice.message)
  }

  /// The room's rules keep the client out, or the room is quarantined.
  package init(refusedByRoom notice: RefusalNotice) {
    self.init(status: RefusalNotice.quarantineCodes.contains(notice.code) ? 423 : 403, notice)
  }

  package init(_ refusal: TokenRefusal) {
    self.init(
      status: refusal.status, code: refusal == .otherRoom ? "forbidden" : "unauthorized",
      title: "A valid token is required",
      detail: refusal.message)
  }

  package static let unreadableRoom = Problem(
    status: 503, code: "store_unavailable", title: "The room cannot be read now")

  package static let wrongOrigin = Problem(status: 403, code: "wrong_origin", title: "This origin is not allowed")

  package static let misnamedRoom = Problem(
    status: 404, code: "not_found", title: "This is not a room's name",
    detail: "a room's name has 1 to 128 of the characters A-Z a-z 0-9 _ - . : ~ and is neither . nor ..")

  /// The request has a WebSocket key but no `Upgrade`: a proxy has dropped it, because `Upgrade` and `Connection` apply
  /// to one hop only (RFC 9110 section 7.6.1).
  static let lostUpgrade = Problem(
    status: 400, code: "bad_handshake", title: "The WebSocket handshake is malformed",
    detail: """
      there is a Sec-WebSocket-Key without Upgrade: a proxy on the way must send on Upgrade: websocket and \
      Connection: upgrade, over HTTP/1.1
      """)

  /// For a request that could not be parsed.
  static func unparsed(_ error: any Error) -> Problem {
    guard error as? HTTPParserError == .headerOverflow else {
      return Problem(status: 400, code: "bad_request", title: "The request is malformed")
    }
    let (bytes, count) = (HTTP2Connection.maxHeaderBytes, RequestRules.maxFields)
    return Problem(
      status: 431, code: "header_fields_too_large", title: "The request's header fields are too large",
      detail: "the target and the header fields have at most \(bytes) bytes, in at most \(count) fields")
  }

  var json: [UInt8] {
    JSONWriter.object { writer in
      writer.field("type", "urn:stonepot:problem:\(code)")
      writer.field("title", title)
      writer.field("status", Int(status))
      writer.field("code", code)
      writer.field("detail", detail)
    }
  }
}
