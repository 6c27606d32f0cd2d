package struct WebRequest: Sendable {
  package var method: String
  package var path: String
  /// Names must be in lower case.
  package var headers: [(name: String, value: String)]
  package var body: [UInt8]

  package init(_ method: String, _ path: String, headers: [(name: String, value: String)] = [], body: [UInt8] = []) {
    self.method = method
    self.path = path
    self.headers = headers
    self.body = body
  }
}

package struct WebResponse: Sendable {
  package var status = 0
  /// Names are in lower case. The order is that of the response.
  package var headers: [(name: String, value: String)] = []
  package var body: [UInt8] = []
}

extension WebResponse {
  /// A text at the top level of a JSON body.
  func field(_ name: StaticString) -> String? { body.withUnsafeBytes { JSONMembers.value(at: name, in: $0)?.text } }

  /// The status, and a problem's code and explanation or else the start of the body, for error messages.
  var inShort: String {
    guard !code.isEmpty else { return "\(status) \(String(decoding: body.prefix(200), as: UTF8.self))" }
    return "\(status) \(code): \((field("detail") ?? field("title") ?? "").prefix(200))"
  }
}
