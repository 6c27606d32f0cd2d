import HTTPTypes
import Hummingbird
import JSONText
import NIOCore

extension Request {
  /// The request's whole body, which must be JSON.
  ///
  /// - Throws: `Problem` if it is too large or in another format.
  package func wholeBody(upTo limit: Int) async throws -> [UInt8] {
    let body = try await bytes(upTo: limit)
    if let fault = Self.fault(of: body, headers) {
      throw Problem(
        status: 415, code: "unsupported_media_type", title: "The request's body is not valid", detail: fault)
    }
    return body
  }

  /// The request's whole body, in any format.
  ///
  /// - Throws: `Problem` if it is too large.
  package func bytes(upTo limit: Int) async throws -> [UInt8] {
    do {
      return Array(buffer: try await body.collect(upTo: limit))
    } catch is NIOTooManyBytesError {
      throw Problem(status: 413, code: "too_large", title: "The request's body is too large")
    }
  }

  /// Why a body is not accepted as JSON.
  ///
  /// The content counts, not the `Content-Type`: `curl --data` declares a form.
  static func fault(of body: [UInt8], _ headers: HTTPFields) -> String? {
    if let format = ForeignFormat(body) { return format.complaint }
    guard let first = body.first(where: { !" \t\r\n".utf8.contains($0) }), !Self.beginnings.contains(first) else {
      return nil
    }
    if let coding = headers[.contentEncoding]?.lowercased(), coding != "identity" {
      return "the body is compressed with \(coding), but must not be"
    }
    let type = headers[.contentType]?.prefix { $0 != ";" }.lowercased() ?? ""
    guard !type.isEmpty, !type.hasSuffix("json") else { return nil }
    return "the body is \(type), but must be JSON: send an object, with Content-Type: application/json"
  }

  /// An object, an array, a string, or a byte order mark.
  private static let beginnings: Set<UInt8> = [UInt8(ascii: "{"), UInt8(ascii: "["), UInt8(ascii: "\""), 0xEF]
}
