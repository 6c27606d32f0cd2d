import Foundation
import HTTPTypes
import Hummingbird
import RecordTypes

/// The `ETag` of a record: its version in quotes.
///
/// The version counts changes, so it does not depend on the encoding of the response. Tags that compressing proxies
/// have changed are therefore accepted even where RFC 9110 section 13.1.1 requires a strong comparison: `W/"3"` of
/// nginx, `"3-gzip"` of Apache and Caddy. So is `3` without quotes.
enum EntityTag {
  static func text(of version: Int64) -> String { "\"\(version)\"" }

  /// - Returns: nil if no record has such a tag.
  static func version(in tag: some StringProtocol) -> Int64? {
    var tag = tag[...]
    if tag.hasPrefix("W/") { tag = tag.dropFirst(2) }
    if tag.count > 2, tag.hasPrefix("\""), tag.hasSuffix("\"") { tag = tag.dropFirst().dropLast() }
    let digits = tag.prefix { $0.isASCII && $0.isNumber }
    let coding = tag[digits.endIndex...]
    guard coding.isEmpty || coding.hasPrefix("-") && coding.allSatisfy({ $0.isASCII && ($0.isLetter || $0 == "-") })
    else { return nil }
    return Int64(digits)
  }

  /// - Parameter list: the value of `If-Match` or `If-None-Match`.
  fileprivate static func versions(in list: String) -> Precondition.Versions {
    let tags = list.split(separator: ",").map { $0.trimmingCharacters(in: CharacterSet(charactersIn: " \t")) }
    return tags.contains("*") ? .any : .oneOf(Set(tags.compactMap { version(in: $0) }))
  }
}

extension Precondition {
  /// Reads the conditions in a request's headers.
  init(_ header: HTTPFields) {
    self.init(
      match: header[.ifMatch].map(EntityTag.versions), noneMatch: header[.ifNoneMatch].map(EntityTag.versions))
  }

  /// Checks the conditions of a read, after the record was found (RFC 9110 section 13.2.2).
  ///
  /// - Returns: the response, or 304 if the client has this version.
  /// - Throws: `version_mismatch`.
  func apply(to answer: Response) throws -> Response {
    if match == nil, noneMatch == nil { return answer }
    guard let version = answer.headers[.eTag].flatMap(EntityTag.version) else { return answer }
    try Precondition(match: match).check(version)
    guard isExcluded(version) else { return answer }
    var headers = answer.headers
    headers[.contentType] = nil
    return Response(status: .notModified, headers: headers)
  }
}
