package import Foundation

/// A workload and the thresholds for its figures: the content of a file in `benchmarks/scenarios`.
///
/// The file is a JSON object with `kind`, parameters of that kind, `about` (a description), and `thresholds`: an object
/// that maps the name of a figure, such as `latencies.ownEcho.p99Micros`, to its limits, such as `{"atMost": 15000}`.
/// Parameters that are not given have their defaults.
package struct LoadPlan: Sendable, Equatable {
  package var about = ""
  package var workload: Workload
  package var thresholds: [LoadThreshold] = []

  package init(_ workload: Workload) { self.workload = workload }

  /// - Parameters:
  ///   - changes: parameters that replace those of the file, as names and JSON values. A value that is not JSON is
  ///     taken as a string.
  ///   - roomPrefix: the prefix of room names, if neither the file nor `changes` has one.
  /// - Throws: `LoadFailure.scenario` with the reason.
  package init(json: Data, changes: [(name: String, value: String)] = [], roomPrefix: String) throws(LoadFailure) {
    do {
      guard var object = try JSONSerialization.jsonObject(with: json) as? [String: Any] else {
        throw LoadFailure.scenario("the file holds no JSON object")
      }
      about = object.removeValue(forKey: "about") as? String ?? ""
      thresholds = try Self.thresholds(object.removeValue(forKey: "thresholds") ?? [String: Any]())
      // The parser keeps only the last of two equal keys.
      let names = String(decoding: json, as: UTF8.self).matches(of: /"([^"]+)"\s*:\s*\{/).map(\.1)
      if let figure = thresholds.map(\.figure).first(where: { figure in names.count { $0 == figure } > 1 }) {
        throw LoadFailure.scenario("\(figure) has two thresholds; give one with both atLeast and atMost")
      }
      for (name, value) in changes { object[name] = Self.value(value) }
      guard let kind = object["kind"] as? String, let usual = Workload(kind, roomPrefix: roomPrefix) else {
        let known = Workload.names.joined(separator: ", ")
        throw LoadFailure.scenario("kind must be one of \(known)")
      }
      workload = try Self.workload(usual, object)
    } catch let failure as LoadFailure {
      throw failure
    } catch let DecodingError.typeMismatch(_, context), let DecodingError.dataCorrupted(context) {
      let name = context.codingPath.map(\.stringValue).joined(separator: ".")
      throw .scenario("\(name.isEmpty ? "the file" : name) has a value of the wrong kind")
    } catch let DecodingError.keyNotFound(key, context) {
      throw .scenario("\(context.codingPath.first?.stringValue ?? "the file") has an entry without \(key.stringValue)")
    } catch {
      throw .scenario("it cannot be read: \(error.localizedDescription)")
    }
    if let complaint = workload.parameters.complaint { throw .scenario(complaint) }
  }

  /// The thresholds on figures that no run of this workload can have.
  ///
  /// - Parameter target: its processes decide whether the server is measured.
  package func impossibleThresholds(at target: LoadTarget) throws -> [LoadThreshold] {
    guard !thresholds.isEmpty else { return [] }
    var tally = LoadTally()
    (tally.operations, tally.deliveries, tally.deliveredBytes, tally.waits.window.start) = (1, 1, 1, 0)
    for latency in LoadLatency.allCases { tally.record(latency, nanoseconds: 1_000_000, isMain: false) }
    for step in LoadStep.allCases { tally.waits.begin(step, due: 0) }
    tally.waits.arrive(due: 0)
    tally.waits.close(at: 1_000_000)
    let driver = LoadReport.Driver(cpuSeconds: 1, cpuMicrosPerOperation: 1, busyFraction: 0)
    var sample = LoadReport(of: tally, workload, at: target, seconds: 1, driver: driver)
    var prefixes = ["setup.", "search."] + (target.processIDs.isEmpty ? [] : ["server."])
    if case .orders(let scenario) = workload {
      var orders = OrderVerdict(on: OrderHistory(restaurants: 0, desksEach: 0), from: 0)
      (orders.stepMillis, orders.finalToDeskMillis) = (sample.waits?.stepMillis ?? [:], Ranked(max: 1))
      if !scenario.receiver.isEmpty { orders.finalToWebhookMillis = Ranked(max: 1) }
      sample.orders = orders
      prefixes += ["orders.violations.", "orders.retries."]
    }
    let figures = try LoadFigures(of: sample)
    return thresholds.filter { figures[$0.figure] == nil && !prefixes.contains(where: $0.figure.hasPrefix) }
  }

  /// The defaults, replaced by the given parameters.
  private static func workload(_ usual: Workload, _ said: [String: Any]) throws -> Workload {
    guard var object = try JSONSerialization.jsonObject(with: JSONEncoder().encode(usual)) as? [String: Any] else {
      throw LoadFailure.scenario("its parameters are not an object")
    }
    let unknown = Set(said.keys).subtracting(object.keys).sorted()
    guard unknown.isEmpty else {
      let known = object.keys.sorted().joined(separator: ", ")
      throw LoadFailure.scenario("there is no parameter \(unknown.joined(separator: ", ")); there are \(known)")
    }
    object.merge(said) { $1 }
    return try JSONDecoder().decode(Workload.self, from: JSONSerialization.data(withJSONObject: object))
  }

  private static func value(_ text: String) -> Any {
    do {
      return try JSONSerialization.jsonObject(with: Data(text.utf8), options: .fragmentsAllowed)
    } catch {
      // A string without quotes.
      return text
    }
  }

  private static func thresholds(_ object: Any) throws(LoadFailure) -> [LoadThreshold] {
    guard let object = object as? [String: [String: Double]] else {
      throw .scenario("thresholds must be an object of objects with numbers")
    }
    return try object.sorted { $0.key < $1.key }.map { figure, bounds throws(LoadFailure) in
      guard !bounds.isEmpty, Set(bounds.keys).isSubset(of: ["atLeast", "atMost"]) else {
        throw .scenario("the threshold of \(figure) must have atLeast or atMost")
      }
      return LoadThreshold(figure: figure, atLeast: bounds["atLeast"], atMost: bounds["atMost"])
    }
  }
}

/// The limits of one figure of a report.
package struct LoadThreshold: Codable, Sendable, Equatable {
  /// The figure's path in the report's JSON, with dots between the names.
  package var figure: String
  package var atLeast: Double?
  package var atMost: Double?

  package init(figure: String, atLeast: Double? = nil, atMost: Double? = nil) {
    self.figure = figure
    self.atLeast = atLeast
    self.atMost = atMost
  }

  package func isMet(by value: Double) -> Bool { value >= atLeast ?? -.infinity && value <= atMost ?? .infinity }
}

extension LoadReport {
  /// Checks the report against the thresholds.
  package mutating func judge(by thresholds: [LoadThreshold]) throws {
    let figures = try LoadFigures(of: self)
    judgements = thresholds.map { threshold in
      let value = figures[threshold.figure]
      return Judgement(threshold: threshold, value: value, isMet: value.map(threshold.isMet) ?? false)
    }
  }
}

/// All numbers of a report, by their paths. Percentiles and means without samples are 0 in the JSON, and missing here.
package struct LoadFigures: Sendable {
  private static let means = ["bytesPerDelivery", "driver.cpuMicrosPerOperation"]

  package let values: [String: Double]

  package init(of report: some Encodable) throws { try self.init(json: JSONEncoder().encode(report)) }

  package init(json: Data) throws {
    var values: [String: Double] = [:]
    func add(_ value: Any, at path: String) {
      switch value {
      case let object as [String: Any] where (object["max"] as? NSNumber)?.doubleValue != 0:
        for (name, value) in object { add(value, at: path.isEmpty ? name : "\(path).\(name)") }
      case let number as NSNumber where number.doubleValue != 0 || !Self.means.contains(path):
        values[path] = number.doubleValue
      // Arrays hold curves and time series, not single figures.
      default: break
      }
    }
    add(try JSONSerialization.jsonObject(with: json), at: "")
    if values["setup.connections"] == nil { values["server.bytesPerConnection"] = nil }
    self.values = values
  }

  package subscript(name: String) -> Double? { values[name] }
}
