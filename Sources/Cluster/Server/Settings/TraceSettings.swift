import ArgumentParser
import Foundation
import Link
import Outgoing

struct TraceSettings {
  let endpoint: OutgoingURL
  let headers: [(name: String, value: String)]
  let ratio: Double
  let perSecond: Int

  /// Nil without a collector.
  init?(_ sources: inout SettingsSources, _ options: TelemetryOptions) throws {
    let url = try sources.read(options.traceEndpoint)?.bare ?? ""
    headers = try Self.headers(
      sources.read(options.traceHeaders)?.bare ?? "")
    guard let ratio = Double(try sources.read(options.traceRatio)), (0...1).contains(ratio)
    else { throw ValidationError("--trace-ratio must be a number from 0 to 1, like 0.01") }
    self.ratio = ratio
    perSecond = try sources.read(options.traceRate)
    if url.isEmpty { return nil }
    let hasPath = url.wholeMatch(of: #/[a-z]+://[^/?]+/?/#) == nil
    do throws(OutgoingURL.Invalid) {
      endpoint = try OutgoingURL(parsing: hasPath ? url : url + (url.hasSuffix("/") ? "" : "/") + "v1/traces")
    } catch {
      throw ValidationError("--trace-endpoint must be a URL like http://127.0.0.1:4318/v1/traces, without a user")
    }
  }

  /// In the form of `OTEL_EXPORTER_OTLP_HEADERS`, whose values are percent-encoded.
  private static func headers(_ text: String) throws -> [(name: String, value: String)] {
    try text.split(separator: ",").map { header in
      guard let parts = header.wholeMatch(of: /\s*([A-Za-z0-9_.-]+)\s*=(.+)/)?.output,
        let value = String(parts.2).bare.removingPercentEncoding, value.utf8.allSatisfy({ 0x20...0x7E ~= $0 })
      else { throw ValidationError("--trace-headers must be like Authorization=Bearer%20abc,X-Team=web") }
      return (String(parts.1), value)
    }
  }
}
