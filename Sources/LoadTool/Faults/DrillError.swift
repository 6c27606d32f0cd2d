/// Why a drill cannot go on.
package struct DrillError: Error, Equatable, CustomStringConvertible {
  package let description: String

  package init(_ description: String) { self.description = description.redacted }

  init(untrue claim: String) { self.init("it is not true that \(claim)") }
}
