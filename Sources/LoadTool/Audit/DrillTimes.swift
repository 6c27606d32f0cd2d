/// Stalls and operation latencies of one room.
package struct DrillTimes: Sendable, Equatable {
  /// An operation that was due in the measured time.
  package struct Operation: Sendable, Equatable {
    package var due: UInt64
    /// Nil if it was never acknowledged.
    package var acknowledged: UInt64?
    /// Whether it got an error that allows no retry.
    package var isRefused = false
    /// Whether the response at `acknowledged` was an expected rejection.
    package var isRejected = false
  }

  package private(set) var operations: [Operation] = []
  /// The longest time from an operation being due to the next ack of any operation in the room.
  package private(set) var longestStall: UInt64 = 0

  /// - Parameters:
  ///   - start: operations that were due earlier do not count.
  ///   - end: when all clients had stopped waiting.
  package init(of clients: [ClientHistory], from start: UInt64, to end: UInt64) {
    var acknowledgements: [UInt64] = []
    for client in clients {
      var waiting: [Int: UInt64] = [:]
      for entry in client.entries {
        switch entry.what {
        case .due(let number) where entry.time >= start: waiting[number] = entry.time
        case .acknowledged(let number, _), .rejected(let number):
          acknowledgements.append(entry.time)
          // A second answer belongs to a retry.
          if let due = waiting.removeValue(forKey: number) {
            operations.append(
              Operation(due: due, acknowledged: entry.time, isRejected: entry.what == .rejected(number)))
          }
        case .refused(let number?, _, isFinal: true):
          if let due = waiting.removeValue(forKey: number) { operations.append(Operation(due: due, isRefused: true)) }
        default: break
        }
      }
      operations += waiting.values.map { Operation(due: $0, acknowledged: nil) }
    }
    operations.sort { $0.due < $1.due }
    acknowledgements.sort()
    var next = acknowledgements[...]
    for operation in operations {
      next = next.drop { $0 < operation.due }
      longestStall = max(longestStall, (next.first ?? max(end, operation.due)) - operation.due)
    }
  }

  /// The slow operations. One without any response counts as acknowledged at `end`.
  func waiting(longerThan limit: UInt64, until end: UInt64) -> [Operation] {
    operations.compactMap { operation in
      let acknowledged = operation.acknowledged ?? end
      return operation.isRefused || acknowledged <= operation.due + limit
        ? nil : Operation(due: operation.due, acknowledged: acknowledged)
    }
  }
}

/// Percentiles by nearest rank: the smallest value such that at least that percentage of all values are not above it.
package struct Ranked: Sendable, Equatable, Codable {
  package var p50: Double
  package var p99: Double
  package var max: Double

  package init(p50: Double = 0, p99: Double = 0, max: Double = 0) {
    (self.p50, self.p99, self.max) = (p50, p99, max)
  }

  /// For people to read.
  package var inMillis: String { max == 0 ? "no samples" : "p50 \(p50) ms, p99 \(p99) ms, max \(max) ms" }

  /// - Parameter nanoseconds: in any order. They are converted to milliseconds, rounded to a tenth.
  package init(millisOf nanoseconds: [UInt64]) {
    let sorted = nanoseconds.sorted()
    func rank(_ percent: Int) -> Double {
      guard !sorted.isEmpty else { return 0 }
      let index = (sorted.count * percent + 99) / 100 - 1
      return rounded(Double(sorted[Swift.max(0, index)]) / 1_000_000)
    }
    self.init(p50: rank(50), p99: rank(99), max: rank(100))
  }
}
