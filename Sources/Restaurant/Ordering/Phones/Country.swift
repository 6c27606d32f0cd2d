/// A country or territory, with the way in which phone numbers and amounts are written there.
///
///     Country(code: "DE") == Country(timeZone: "Europe/Berlin")
public struct Country: Hashable, Sendable {
  /// In `rows`. Rooms copy it with each decision.
  private let index: Int

  /// - Parameter code: of ISO 3166-1 alpha-2, in capitals.
  public init?(code: String) { self.init(index: Self.byCode[code]) }

  /// - Parameter timeZone: a name of the IANA time zone database.
  public init?(timeZone: String) { self.init(index: Self.byTimeZone[timeZone]) }

  /// The main one of those that share the code.
  init?(callingCode: String) { self.init(index: Self.byCallingCode[callingCode]) }

  private init?(index: Int?) {
    guard let index else { return nil }
    self.index = index
  }

  public var code: String { Self.rows[index].code }
  /// Whether `15.000` is fifteen thousand.
  public var groupsByPoints: Bool { Self.rows[index].groupsByPoints }
  var plan: NumberingPlan { Self.rows[index].plan }

  /// The plans of all countries that have its calling code.
  var sharedPlans: [NumberingPlan] { Self.plans[plan.callingCode] ?? [] }

  private struct Row {
    let code: String
    let plan: NumberingPlan
    let groupsByPoints: Bool
    let timeZones: [String]

    init(_ line: Substring) {
      let columns = line.split(separator: " ").map { $0 == "-" ? "" : String($0) }
      code = columns[0]
      plan = NumberingPlan(
        callingCode: columns[1], internationalPrefix: columns[2], nationalPrefix: columns[3],
        nationalPrefixForParsing: columns[4], transformRule: columns[5], numberPattern: columns[6],
        lengths: columns[7].split(separator: ",").compactMap { Int($0) })
      groupsByPoints = columns[8] == "."
      timeZones = columns[9].split(separator: ",").map { String($0) }
    }
  }

  private static let rows = table.split(separator: "\n").map { Row($0) }
  private static let plans = Dictionary(grouping: rows.map(\.plan), by: \.callingCode)
  private static let byCode = indices { [$0.code] }
  private static let byCallingCode = indices { [$0.plan.callingCode] }
  private static let byTimeZone = indices { $0.timeZones }

  private static func indices(by keys: (Row) -> [String]) -> [String: Int] {
    Dictionary(rows.indices.flatMap { index in keys(rows[index]).map { ($0, index) } }) { first, _ in first }
  }
}
