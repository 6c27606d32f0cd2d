/// A load of any kind, with its parameters.
package enum Workload: Sendable, Equatable {
  case rooms(LoadScenario)
  case visits(VisitScenario)
  case rush(RushScenario)
  case storm(StormScenario)
  case requests(RequestScenario)
  case directory(DirectoryScenario)
  case orders(OrderScenario)
  case commands(CommandScenario)

  private static let kinds: [any LoadParameters.Type] = [
    LoadScenario.self, VisitScenario.self, RushScenario.self, StormScenario.self, RequestScenario.self,
    DirectoryScenario.self, OrderScenario.self, CommandScenario.self,
  ]

  /// All kinds of load.
  package static var names: [String] { kinds.flatMap { $0.kinds } }

  private static func parameters(of kind: String) -> (any LoadParameters.Type)? {
    kinds.first { $0.kinds.contains(kind) }
  }

  /// - Parameter roomPrefix: the default prefix of room names.
  /// - Returns: a workload with default parameters; nil if there is no such kind.
  package init?(_ kind: String, roomPrefix: String) {
    guard let parameters = Self.parameters(of: kind) else { return nil }
    self.init(parameters.init(kind: kind, roomPrefix: roomPrefix))
  }

  private init(_ parameters: any LoadParameters) {
    self =
      switch parameters {
      case let rooms as LoadScenario: .rooms(rooms)
      case let visits as VisitScenario: .visits(visits)
      case let rush as RushScenario: .rush(rush)
      case let storm as StormScenario: .storm(storm)
      case let requests as RequestScenario: .requests(requests)
      case let directory as DirectoryScenario: .directory(directory)
      case let orders as OrderScenario: .orders(orders)
      case let commands as CommandScenario: .commands(commands)
      default: preconditionFailure("unknown parameter type: \(type(of: parameters))")
      }
  }

  package var parameters: any LoadParameters {
    switch self {
    case .rooms(let rooms): rooms
    case .visits(let visits): visits
    case .rush(let rush): rush
    case .storm(let storm): storm
    case .requests(let requests): requests
    case .directory(let directory): directory
    case .orders(let orders): orders
    case .commands(let commands): commands
    }
  }

  /// What its rates count.
  var unit: String {
    switch self {
    case .rooms, .commands: "operations"
    case .orders, .rush: "orders"
    case .requests, .directory: "requests"
    case .visits: "visits"
    case .storm: "reconnects"
    }
  }

  /// The others use only the last one.
  package var usesAllGateways: Bool { parameters is OrderScenario || parameters is CommandScenario }
}

/// The JSON form is one object with `kind` and the parameters.
extension Workload: Codable {
  private enum Key: String, CodingKey {
    case kind
  }

  package init(from decoder: any Decoder) throws {
    let kind = try decoder.container(keyedBy: Key.self).decode(String.self, forKey: .kind)
    guard let parameters = Self.parameters(of: kind) else {
      throw LoadFailure.scenario("there is no kind \(kind); there are \(Self.names.joined(separator: ", "))")
    }
    self.init(try parameters.init(from: decoder))
  }

  package func encode(to encoder: any Encoder) throws { try parameters.encode(to: encoder) }
}

/// The parameters of one kind of workload.
package protocol LoadParameters: Codable, Sendable, Equatable {
  static var kinds: [String] { get }
  init(kind: String, roomPrefix: String)
  /// Why the parameters are invalid; nil if they are valid.
  var complaint: String? { get }
  var measuredSeconds: Double { get }
  /// The latency whose percentiles and history the report contains.
  var mainLatency: LoadLatency { get }
}

extension LoadParameters {
  static func first(of complaints: String?...) -> String? { complaints.lazy.compactMap(\.self).first }

  /// Returns an error text if the number is not in its range.
  static func check<Number: Comparable>(
    _ name: String, _ value: Number, _ range: ClosedRange<Number>
  ) -> String? {
    range.contains(value) ? nil : "\(name) must be \(range.lowerBound) to \(range.upperBound)"
  }
}
