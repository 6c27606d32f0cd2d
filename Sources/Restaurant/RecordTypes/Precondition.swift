/// A request's conditions on the record's version: `If-Match` and `If-None-Match` (RFC 9110 sections 13.1.1 and
/// 13.1.2).
///
/// They are checked in the transaction that changes the record.
package struct Precondition: Equatable, Sendable {
  /// A set of versions. A missing record has no version.
  package enum Versions: Equatable, Sendable {
    case any
    case oneOf(Set<Int64>)

    fileprivate func contains(_ version: Int64?) -> Bool {
      guard let version else { return false }
      return switch self {
      case .any: true
      case .oneOf(let versions): versions.contains(version)
      }
    }
  }

  /// The record must have one of these; nil: no condition.
  package let match: Versions?
  /// The record must not have any of these.
  package let noneMatch: Versions?

  package init(match: Versions? = nil, noneMatch: Versions? = nil) {
    self.match = match
    self.noneMatch = noneMatch
  }

  package static let none = Precondition()

  /// Whether `If-None-Match` excludes the record.
  package func isExcluded(_ version: Int64?) -> Bool { noneMatch?.contains(version) ?? false }

  /// - Parameter version: the record's; nil if it does not exist.
  /// - Throws: `version_mismatch`.
  package func check(_ version: Int64?) throws(RecordRejection) {
    if let match, !match.contains(version) {
      throw RecordRejection(
        .versionMismatch,
        version.map { "the record is at version \($0), which If-Match does not name" }
          ?? "there is no such record, and If-Match asks for one")
    }
    if let version, isExcluded(version) {
      throw RecordRejection(
        .versionMismatch, "the record exists at version \(version), which If-None-Match excludes")
    }
  }
}
