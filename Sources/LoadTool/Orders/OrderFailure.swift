/// Why a step of a whole order cannot be done.
enum OrderFailure: Error, CustomStringConvertible {
  /// The server has said no, and a retry would not help.
  case refused(String, code: String)
  /// The server is overloaded, and has refused to start the order.
  case shed
  case unreadable(String)
  /// The time limit has passed, or the run has ended.
  case gaveUp(String)

  var description: String {
    switch self {
    case .refused(let text, _): "refused: \(text)"
    case .shed: "the server is overloaded"
    case .unreadable(let text): "cannot be read: \(text)"
    case .gaveUp(let text): "gave up on \(text)"
    }
  }

  var code: String? { if case .refused(_, let code) = self { code } else { nil } }
}
