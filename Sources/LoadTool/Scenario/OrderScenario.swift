/// Whole orders: parties come at a constant rate, fill a cart and finalize it. Desks hear of each order, take the money
/// and move it on until it is served.
package struct OrderScenario: LoadParameters {
  package enum Kind: String, Codable, Sendable {
    case orders
  }

  package var kind = Kind.orders
  /// The prefix of the restaurants and tables that the run creates. The server names the rooms.
  package var roomPrefix: String
  /// Over all restaurants. Each round at a table is an order.
  package var ordersPerSecond = 5.0
  package var measuredSeconds = 10.0
  package var shape = LoadShape.constant
  /// The highest rate of a ramp or spike, as a multiple of `ordersPerSecond`.
  package var peakFactor = 3.0
  /// How many restaurants to create, each with a menu and a till. Ignored if there are `tenants`.
  package var restaurants = 1
  /// Restaurants that exist, separated by commas.
  package var tenants = ""
  package var participantsPerOrder = 4
  package var itemsPerParticipant = 3
  /// The fraction of parties that sit at a table.
  package var tableShare = 0.2
  package var roundsPerTable = 2
  package var desksPerRestaurant = 2
  /// Before each dish, payment and status.
  package var pauseSeconds = 0.0
  /// Where to listen for webhooks and pushes: `HOST:PORT`, with port 0 for any. Empty: there are none.
  package var receiver = ""
  /// The URL at which the servers reach the receiver. Empty: its address.
  package var receiverURL = ""
  /// Whether each guest subscribes to notifications.
  package var pushes = false
  /// Whether all carts are filled before the measured time, and orders end at the desk. No party sits at a table.
  package var fillsFirst = false
  /// Whether the records are read at the end. Without that, only what desks and the receiver got is checked.
  package var checksRecords = true
  /// Whether some gateways are of 0.2.0. Desks then need not hear of sittings and invoices, which it does not know.
  package var hasOldGateways = false
  /// The most parties in progress. Further ones are skipped, and the run fails.
  package var ordersAtOnce = 2000
  /// The time limit for a request of the setup, for the last parties, and again for the last events.
  package var patienceSeconds = 30.0

  package init(roomPrefix: String) {
    self.roomPrefix = roomPrefix
  }

  package static var kinds: [String] { [Kind.orders.rawValue] }
  package init(kind: String, roomPrefix: String) { self.init(roomPrefix: roomPrefix) }

  static let rates = 0.1...10_000.0
  /// Each has connections until it is finalized.
  private static let maxFilledCarts = 20_000

  package var complaint: String? {
    let name = #/[A-Za-z0-9_.~-]{1,64}/#
    return Self.first(
      of: Self.check("ordersPerSecond", ordersPerSecond, Self.rates),
      Self.check("measuredSeconds", measuredSeconds, 0.1...3600), Self.check("restaurants", restaurants, 1...1000),
      Self.check("peakFactor", peakFactor, 1...100),
      fillsFirst && shape != .constant ? "fillsFirst needs the shape constant" : nil,
      Self.check("participantsPerOrder", participantsPerOrder, 1...20),
      Self.check("itemsPerParticipant", itemsPerParticipant, 1...20), Self.check("tableShare", tableShare, 0...1),
      Self.check("roundsPerTable", roundsPerTable, 1...20),
      Self.check("desksPerRestaurant", desksPerRestaurant, 1...100), Self.check("pauseSeconds", pauseSeconds, 0...600),
      Self.check("ordersAtOnce", ordersAtOnce, 1...20_000), Self.check("patienceSeconds", patienceSeconds, 0...86_400),
      (tenantNames + ["\(roomPrefix)-1000000"]).allSatisfy { $0.wholeMatch(of: name) != nil }
        ? nil : "tenants may have 1 to 64 of A–Z a–z 0–9 _ - . ~, and the prefix 56",
      Set(tenantNames).count == tenantNames.count ? nil : "tenants names a restaurant twice",
      receiver.isEmpty || receiverAddress != nil ? nil : "receiver must be HOST:PORT",
      receiver.isEmpty && (pushes || !receiverURL.isEmpty) ? "pushes and receiverURL need a receiver" : nil,
      fillsFirst && ordersPerSecond * measuredSeconds > Double(Self.maxFilledCarts)
        ? "at most \(Self.maxFilledCarts) carts can be filled first" : nil)
  }

  package var mainLatency: LoadLatency { .finalToDesk }

  var createsRestaurants: Bool { tenants.isEmpty }

  var tenantNames: [String] {
    guard createsRestaurants else {
      return tenants.split(separator: ",", omittingEmptySubsequences: false).map(String.init)
    }
    return (0..<min(max(restaurants, 0), 1000)).map { "\(roomPrefix)-\($0 + 1)" }
  }

  var receiverAddress: (host: String, port: Int)? {
    let parts = receiver.split(separator: ":")
    guard parts.count == 2, let port = UInt16(parts[1]) else { return nil }
    return (String(parts[0]), Int(port))
  }

  var cartsFilledFirst: Int { fillsFirst ? Int((ordersPerSecond * measuredSeconds).rounded(.up)) : 0 }

  var partiesPerSecond: Double {
    fillsFirst ? ordersPerSecond : ordersPerSecond / (1 + tableShare * Double(roundsPerTable - 1))
  }

  func warp(nanoseconds: Double) -> Double {
    let duration = measuredSeconds * 1e9
    return (shape.warp(nanoseconds / duration, peak: peakFactor) * duration).rounded()
  }

  func orders(ofParty party: Int) -> Int { !fillsFirst && isAtTable(party: party) ? roundsPerTable : 1 }

  /// Multiples of the golden ratio spread the tables evenly, also over the parties of each restaurant.
  func isAtTable(party: Int) -> Bool {
    (Double(party) * 0.618_033_988_75).truncatingRemainder(dividingBy: 1) < tableShare
  }
}
