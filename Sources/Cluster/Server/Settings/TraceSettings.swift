import ArgumentParser
import Configuration
import Foundation
import Link
import Outgoing

/// The options for traces; see docs/operate/monitoring.md.
struct TraceOptions: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      "Send traces to this collector, by OTLP over HTTP: http://127.0.0.1:4318/v1/traces.", valueName: "url"))
  var traceEndpoint: String?

  @Option(help: ArgumentHelp("Headers for the collector, separated by commas.", valueName: "name=value,…"))
  var traceHeaders: String?

  @Option(
    help: ArgumentHelp(
      "The share of requests and operations without a traceparent that is traced (default: 1).", valueName: "0…1"))
  var traceRatio: String?

  @Option(
    help: ArgumentHelp(
      "Maximum traces per second by --trace-ratio, and again with a traceparent; 1 to 10000 (default: 100).",
      valueName: "n"))
  var traceRate: Int?
}

struct TraceSettings {
  let endpoint: OutgoingURL
  let headers: [(name: String, value: String)]
  let ratio: Double
  let perSecond: Int

  /// Nil without a collector.
  init?(_ sources: inout SettingsSources, _ options: TraceOptions) throws {
    // Some collectors have their key in the URL.
    let url = sources.secret("trace.endpoint", options.traceEndpoint)?.bare ?? ""
    headers = try Self.headers(
      sources.secret("trace.headers", options.traceHeaders)?.bare ?? "")
    guard let ratio = Double(sources.string("trace.ratio", options.traceRatio, default: "1")), (0...1).contains(ratio)
    else { throw ValidationError("--trace-ratio must be a number from 0 to 1, like 0.01") }
    self.ratio = ratio
    perSecond = try sources.int("trace.rate", options.traceRate, default: 100, in: 1...10_000)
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
