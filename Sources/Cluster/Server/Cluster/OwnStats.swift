import JSONText
import RoomCore
import StonepotVersion
import Store

/// What a process tells about itself every two seconds.
struct OwnStats {
  let startedAt: Timestamp
  /// Rooms in memory.
  var rooms = 0
  /// Clients' WebSockets.
  var sessions = 0
  /// Committed operations in ten seconds, which gives a rate with one decimal.
  var operationsInTenSeconds: Int64 = 0
  /// The time from an operation's arrival in its room until it was committed and published: of half of the operations,
  /// and of 99 %. Nil if there were none.
  var p50Micros: Int64?
  var p99Micros: Int64?
  var latencies = LatencyHistory()
  let writeApplicationStats: @Sendable (inout JSONWriter) -> Void
  var warnings: [String] = []

  /// A JSON object.
  var text: String {
    let bytes = JSONWriter.object { writer in
      writer.field("version", stonepotVersion)
      #if DEBUG
        writer.field("isDebugBuild", true)
      #endif
      writer.field("featureLevel", FeatureLevel.current.rawValue)
      writer.field("startedAt", startedAt.millis)
      writer.field("rooms", rooms)
      writer.field("sessions", sessions)
      writer.key("operationsPerSecond")
      writer.decimal(units: operationsInTenSeconds, digits: 1)
      let times: [(StaticString, Int64?)] = [("p50Millis", p50Micros), ("p99Millis", p99Micros)]
      for (name, micros) in times {
        guard let micros else { continue }
        writer.key(name)
        writer.decimal(units: micros, digits: 3)
      }
      writer.array("p99MillisByMinute", latencies.p99Millis) { $0.integer(Int64($1)) }
      if !warnings.isEmpty { writer.array("warnings", warnings) { $0.string($1) } }
      writeApplicationStats(&writer)
    }
    return String(decoding: bytes, as: UTF8.self)
  }
}
