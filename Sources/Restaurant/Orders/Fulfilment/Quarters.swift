import Ordering
import RecordCore
import RecordTypes
import RoomCore
import Store
import Tenants

/// The places of orders in quarters of an hour.
///
/// A place is counted and taken in its tenant's turn, so the limit holds for any number of processes.
///
/// Nobody gives a place back. Whether it counts follows from its order: a placed one counts unless it is cancelled, and a
/// hold counts until it ends, or as long as a bill that began before then waits for its deadline. Whoever takes a place deletes
/// the holds of that quarter that have ended, so that a report that is processed late cannot bring one back.
private enum PlaceQueries {
  /// `$1` is the present time.
  static let isHeld = """
    (held_until > $1 OR EXISTS (
      SELECT 1 FROM bills
      WHERE bills.id = quarter_places.id AND bills.status <> 'cancelled' AND bills.created_at < held_until
        AND coalesce(bills.due_at, bills.placed_at) IS NOT NULL))
    """

  static let counts = """
    (\(isHeld) OR held_until IS NULL AND (
      EXISTS (SELECT 1 FROM orders WHERE orders.collaborative_order = quarter_places.id AND status <> 'cancelled')
      OR EXISTS (SELECT 1 FROM orders WHERE orders.id = quarter_places.id AND status <> 'cancelled')))
    """

  static let held = "SELECT quarter FROM quarter_places WHERE id = $2 AND \(isHeld)"

  static let ofHolder = "SELECT count(*) FROM quarter_places WHERE holder = $2 AND id <> $3 AND \(isHeld)"

  static let ofOthers = """
    SELECT count(*) FROM quarter_places WHERE tenant = $2 AND quarter = $3 AND id <> $4 AND \(counts)
    """

  static let full = """
    SELECT quarter FROM quarter_places WHERE tenant = $2 AND quarter >= $3 AND \(counts)
    GROUP BY quarter HAVING count(*) >= $4 ORDER BY quarter LIMIT \((ServiceSettings.mostDaysAhead + 2) * 96)
    """

  static let deleteEndedHolds = """
    DELETE FROM quarter_places WHERE tenant = $2 AND quarter = $3 AND held_until IS NOT NULL AND NOT \(isHeld)
    """

  static let take = """
    INSERT INTO quarter_places (id, tenant, quarter, held_until, holder) VALUES ($1, $2, $3, $4, $5)
    ON CONFLICT (id) DO UPDATE SET quarter = excluded.quarter, held_until = excluded.held_until, holder = excluded.holder
    """
}

/// What asks for a place.
struct Booking {
  /// The id of a collaborative order, or of a placed order that has none.
  let order: String
  let tenant: TenantID
  let type: OrderType
  /// Nil: as soon as possible.
  let wantedAt: Timestamp?
  let schedule: Schedule
  let now: Timestamp

  /// When the guests get their food if their quarter has room.
  var expectedAt: Timestamp { max(wantedAt ?? now, now.advanced(by: schedule.leadTime(of: type))) }

  fileprivate var limit: Int? { schedule.service.ordersPerQuarter }
}

extension RecordTransaction {
  /// Long enough to finalize on a bad connection. Meanwhile nobody else gets the place.
  private static var holdTime: Duration { .seconds(3 * 60) }

  /// Keeps a place for an order that is about to be placed.
  ///
  /// A holder gets at most the places of two quarters. Orders without a hold can be placed all the same.
  ///
  /// - Throws: `time_full`.
  func hold(_ booking: Booking, by holder: String?) throws {
    guard let limit = booking.limit else { return }
    let quarter = Quarter(until: booking.wantedAt ?? booking.expectedAt)
    guard try hasRoom(quarter, for: booking) else {
      throw RecordRejection(.timeFull, "the kitchen has all the orders that it can take for this quarter of an hour")
    }
    let holder = holder.map { shortDigest("hold\n\(booking.tenant)\n\($0)") }
    let held = try holder.flatMap { try first(Int.self, PlaceQueries.ofHolder, booking.now, $0, booking.order) }
    guard held ?? 0 < 2 * limit else { return }
    try take(quarter, for: booking, until: booking.now.advanced(by: Self.holdTime), holder: holder)
  }

  /// Gives an order that is being placed the place that it holds, or else the next free one.
  ///
  /// - Parameter isLimited: false if it gets its place even in a full quarter.
  /// - Returns: the later time that it has got; nil if it keeps its own.
  func takePlace(_ booking: Booking, isLimited: Bool) throws -> Timestamp? {
    let first = Quarter(until: booking.expectedAt)
    guard booking.limit != nil, isLimited else {
      // An order for later also counts for a limit that is set until then.
      if booking.limit != nil || booking.wantedAt != nil { try take(first, for: booking, until: nil) }
      return nil
    }
    if let held = try self.first(Timestamp.self, PlaceQueries.held, booking.now, booking.order),
      booking.wantedAt.map({ $0 == held }) ?? (held <= first.end)
    {
      try take(Quarter(until: held), for: booking, until: nil)
      return nil
    }
    var quarter = first
    while try !hasRoom(quarter, for: booking) { quarter = quarter.next }
    try take(quarter, for: booking, until: nil)
    return quarter == first ? nil : quarter.end
  }

  func fullQuarters(of tenant: TenantID, limit: Int, at now: Timestamp) throws -> Set<Quarter> {
    Set(try values(Timestamp.self, PlaceQueries.full, now, tenant, now, limit).map { Quarter(until: $0) })
  }

  private func hasRoom(_ quarter: Quarter, for booking: Booking) throws -> Bool {
    let taken = try first(Int.self, PlaceQueries.ofOthers, booking.now, booking.tenant, quarter.end, booking.order)
    return (taken ?? 0) < (booking.limit ?? .max)
  }

  /// - Parameter end: of a hold; nil for an order that is placed.
  private func take(_ quarter: Quarter, for booking: Booking, until end: Timestamp?, holder: String? = nil) throws {
    try run(PlaceQueries.take, booking.order, booking.tenant, quarter.end, end, holder)
    try run(PlaceQueries.deleteEndedHolds, booking.now, booking.tenant, quarter.end)
  }
}

extension FulfilmentService {
  /// Deletes the places in quarters that ended more than a day ago. A bill may keep a hold for so long.
  package func deletePlaces() async throws {
    let limit = directory.now().advanced(by: .seconds(-24 * 3600))
    try await directory.deleteRows(of: "quarter_places", where: "quarter", isBefore: limit)
  }
}
