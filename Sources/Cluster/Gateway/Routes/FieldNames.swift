package import HTTPTypes

/// Header names that HTTPTypes lacks.
extension HTTPField.Name {
  package static let forwarded = known("Forwarded")
  static let forwardedFor = known("X-Forwarded-For")
  static let fromPublic = known("Stonepot-Public")
  static let traceparent = known("traceparent")

  package static func known(_ name: String) -> HTTPField.Name {
    guard let name = HTTPField.Name(name) else { preconditionFailure("\(name) is no field's name") }
    return name
  }
}
