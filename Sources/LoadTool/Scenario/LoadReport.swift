package import Histogram

/// The results of a run.
package struct LoadReport: Codable, Sendable {
  package struct Latency: Codable, Sendable, Equatable {
    package var count: UInt64
    package var p50Micros: Double
    package var p99Micros: Double
    package var p999Micros: Double
    package var maxMicros: Double
    package var meanMicros: Double

    package init(nanoseconds histogram: Histogram<UInt64>) {
      func micros(_ percentile: Double) -> Double { rounded(Double(histogram.valueAtPercentile(percentile)) / 1000) }
      count = histogram.totalCount
      p50Micros = count == 0 ? 0 : micros(50)
      p99Micros = count == 0 ? 0 : micros(99)
      p999Micros = count == 0 ? 0 : micros(99.9)
      maxMicros = count == 0 ? 0 : rounded(Double(histogram.max) / 1000)
      meanMicros = count == 0 ? 0 : rounded(histogram.mean / 1000)
    }
  }

  /// One point of a latency's percentile curve.
  package struct Percentile: Codable, Sendable, Equatable {
    package var percentile: Double
    package var micros: Double
  }

  /// The figures of one second of the measured time.
  package struct Second: Codable, Sendable, Equatable {
    package var operations: Int
    package var errors: Int
    /// Percentiles of the workload's main latency.
    package var p50Micros: Double
    package var p99Micros: Double
    package var maxMicros: Double
  }

  /// How long it took to make all connections, including upgrades and the participants' joins.
  package struct Setup: Codable, Sendable, Equatable {
    package var connections: Int
    package var seconds: Double
    package var connectionsPerSecond: Double
    /// Nil if no process of the server was given.
    package var serverCPUSeconds: Double?
    package var connectionsPerCPUSecond: Double?
    package var perConnection: ProcFile.Counts?
  }

  package struct Server: Codable, Sendable, Equatable {
    /// Of all given processes, over the measured time.
    package var cpuSeconds: Double
    package var operationsPerCPUSecond: Double
    package var deliveriesPerCPUSecond: Double
    /// Before the first connection.
    package var residentBeforeKB: Int
    /// At the end of the measured time.
    package var residentAfterKB: Int
    /// Memory growth per connection from before the first connection to the end, including the connection's share of
    /// its room; 0 if connections come and go.
    package var bytesPerConnection: Double
    package var perOperation: ProcFile.Counts?
  }

  package struct Driver: Codable, Sendable, Equatable {
    package var cpuSeconds: Double
    package var cpuMicrosPerOperation: Double
    /// The fraction of time in which the driver's event loops were busy. Near 1, the run measured the driver and not
    /// the server.
    package var busyFraction: Double

    package var cpuMillisPerOperation: Double { cpuMicrosPerOperation.rounded() / 1000 }

    /// Whether the driver may have limited the result.
    package var isBottleneck: Bool { busyFraction > 0.9 }
  }

  /// A threshold and the figure that was measured.
  package struct Judgement: Codable, Sendable, Equatable {
    package var threshold: LoadThreshold
    /// Nil if the report has no such figure.
    package var value: Double?
    package var isMet: Bool
  }

  package var scenario: Workload
  package var target: LoadTarget
  package var machine: MachineDescription
  /// Nil if connections come and go.
  package var setup: Setup?
  package var seconds: Double
  package var operations: Int
  package var operationsPerSecond: Double
  package var deliveries: Int
  package var deliveriesPerSecond: Double
  package var bytesPerDelivery: Double
  /// By the names of `LoadLatency`.
  package var latencies: [String: Latency]
  /// Of the workload's main latency.
  package var percentiles: [Percentile]
  package var timeline: [Second]
  package var server: Server?
  package var driver: Driver
  package var errors: LoadErrors
  package var judgements: [Judgement]
  /// Nil unless the workload places whole orders.
  package var orders: OrderVerdict?
  /// Nil unless this run was chosen by a search for the highest rate.
  package var search: RateSearch?
  package var deployment: Deployment?
  /// When the measured time began, in seconds since 1970.
  package var startedAt = 0.0
  /// Reports of earlier releases lack these two.
  package var waits: WaitReport?
  package var isInterrupted: Bool?
  /// For merging reports, by the names of `latencies`.
  var histograms: [String: MergeableHistogram] = [:]

  /// - Returns: all 0 if nothing was recorded.
  package subscript(latency: LoadLatency) -> Latency {
    latencies[latency.name] ?? Latency(nanoseconds: LoadTally.histogram())
  }
}

extension LoadReport {
  init(of tally: LoadTally, _ workload: Workload, at target: LoadTarget, seconds: Double, driver: Driver) {
    let rate = { (count: Int) in rounded(ratio(count, seconds)) }
    var (workload, target) = (workload, target)
    target.path = target.path.replacing(/\?.*/, with: "?[redacted]").redacted
    if case .orders(var orders) = workload {
      // Any part of such a URL can be its credential.
      orders.receiverURL = orders.receiverURL.redacted.replacing(/(\/\/[^\/?]*)[\/?].+/) { "\($0.1)/[redacted]" }
      workload = .orders(orders)
    }
    self.init(
      scenario: workload, target: target, machine: .current(), seconds: seconds, operations: tally.operations,
      operationsPerSecond: rate(tally.operations), deliveries: tally.deliveries,
      deliveriesPerSecond: rate(tally.deliveries),
      bytesPerDelivery: rounded(ratio(tally.deliveredBytes, Double(tally.deliveries))), latencies: tally.summaries,
      percentiles: tally[workload.parameters.mainLatency].map(Percentile.curve) ?? [], timeline: [], driver: driver,
      errors: tally.errors, judgements: [],
      waits: WaitReport(tally.waits, of: workload.unit, seconds: seconds, isGeneratorBusy: driver.isBottleneck),
      histograms: tally.histogramsByName.mapValues(MergeableHistogram.init))
  }
}

/// The latencies that runs measure.
package enum LoadLatency: Int, Sendable, CaseIterable {
  /// From sending an operation until its sender receives the broadcast.
  case ownEcho
  /// From sending an operation until each other client receives the broadcast.
  case others
  /// From a visit being due until its `sync` is received. Includes connecting, the upgrade and loading the room.
  case firstSync
  /// The part of `firstSync` after the server accepted the upgrade.
  case afterUpgrade
  /// From losing a connection until the first message about the room over the next one.
  case comeBack
  /// From an order being due until all its participants know that it is finalized.
  case order
  /// From the host sending `finalize` until all desks of the restaurant have the placed order.
  case finalToDesk
  /// From sending an HTTP request until the end of its response, or from a command being due until its ack.
  case response
  /// The same for each operation on records, see `DirectoryOperation`.
  case getCustomer, orderHistory, getCircle, customerCircles, upsertCustomer, createOrder, changeStatus, ordersByStatus,
    changeMembers

  package var name: String { "\(self)" }
}

/// The errors of a run: their number, and the texts of the first few.
package struct LoadErrors: Codable, Sendable, Equatable {
  package private(set) var count = 0
  package private(set) var samples: [String] = []
  private static let maxSamples = 8

  package init() {}

  package var isEmpty: Bool { count == 0 }

  package mutating func note(_ text: @autoclosure () -> String) {
    count += 1
    if samples.count < Self.maxSamples { samples.append(text().redacted) }
  }

  package mutating func add(_ other: LoadErrors) {
    count += other.count
    samples += other.samples.prefix(Self.maxSamples - min(samples.count, Self.maxSamples))
  }
}

/// Rounded to a tenth. More digits are noise and make baselines hard to read.
package func rounded(_ value: Double) -> Double {
  (value * 10).rounded() / 10
}
