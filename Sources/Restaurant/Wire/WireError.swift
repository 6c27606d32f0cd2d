public import JSONText
public import Ordering
public import RoomCore

/// Why a client's message is invalid. It reached no room and changed nothing.
public struct WireError: Error, Equatable {
  public typealias Code = OrderRejection.Kind

  public let code: Code
  /// An explanation for people, with the field and the rule.
  public let message: String
  /// The operation's id, if it could be read.
  public let opId: String?

  public init(_ code: Code, _ message: String, opId: String? = nil) {
    self.code = code
    self.message = message
    self.opId = opId
  }

  public init(_ error: JSONError) {
    self.init(.invalidJSON, "the message is not valid JSON: \(error.reason) at byte \(error.offset)")
  }

  /// Not inlined, so that the path without errors stays short.
  @inline(never)
  init(_ code: Code, about field: StaticString, _ complaint: String) { self.init(code, "\(field) \(complaint)") }

  /// The same error with the message's own code.
  func ofMessage(_ code: Code) -> WireError { self.code == .invalidMessage ? WireError(code, message) : self }

  func naming(_ opId: String?) -> WireError { WireError(code, message, opId: opId) }

  /// The error of a field inside of the object `name`: `amount …` becomes `tax.amount …`.
  package func inside(_ name: StaticString) -> WireError {
    guard code != .invalidJSON else { return self }
    return WireError(code, message.hasPrefix("[") ? "\(name)\(message)" : "\(name).\(message)")
  }

  /// The error of a field inside of an array's element: `price …` becomes `[2].price …`, and with `inside`
  /// `dishes[2].price …`.
  ///
  /// - Parameter called: the element's name, for arrays that nobody counts through.
  package func inElement(_ index: Int, called: String?) -> WireError {
    guard code != .invalidJSON else { return self }
    return WireError(code, "[\(index)].\(message)" + (called.map { " (\($0))" } ?? ""))
  }
}

extension RefusalNotice {
  public init(_ error: WireError) {
    self.init(code: error.code.rawValue, message: error.message, operation: error.opId)
  }
}
