/// Why a drill cannot go on.
package struct DrillError: Error, Equatable, CustomStringConvertible {
  package let description: String

  package init(_ description: String) { self.description = description }

  init(untrue claim: String) { description = "it is not true that \(claim)" }
}
