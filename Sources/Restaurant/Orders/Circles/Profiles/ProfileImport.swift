import Billing
package import Customers
import Ordering
import RecordCore
import RoomCore
package import Store

/// 0.5.0 has no profiles, and reads notes and addresses from a circle's last orders. It may place orders at any time until the
/// feature level rises, so each circle is migrated when it is used.
extension RecordTransaction {
  private static var maxImportedOrders: Int { 30 }
  /// How far back 0.5.0 looks for a note.
  private static var legacyWindow: Int { 5 }

  /// Adds to the profiles what 0.5.0 has placed since the last call. Call it before they or the members change.
  package func importProfiles(of circle: Circle) throws {
    let until =
      try first(Timestamp.self, "SELECT profiles_until FROM circles WHERE id = $1", circle.id) ?? Timestamp(millis: -1)
    let rows = try run(
      """
      SELECT id, created_at FROM collaborative_orders WHERE \(CollaborativeOrderRecord.isPlacedByMembers)
      ORDER BY created_at DESC, id DESC LIMIT $4
      """, circle.tenant, circle.id, circle.createdAt, Self.maxImportedOrders)
    guard let newest: Timestamp = try rows.first?["created_at"], newest > until else { return }
    var lastNotes: [String: (index: Int, note: String?)] = [:]
    for (index, row) in rows.reversed().enumerated() {
      guard let order = try collaborativeOrder(circle.tenant, row["id"]), let state = order.state else { continue }
      for (id, member) in try members(of: circle, in: order.room) where state.participant(id) != nil {
        let note = state.dietaryNotes[id]
        let restored = lastNotes[member.id].flatMap { index - $0.index <= Self.legacyWindow ? $0.note : nil }
        lastNotes[member.id] = (index, note)
        // A customer may have come by a way that did not restore their note, so its absence is no removal.
        guard order.createdAt > until, note != restored, note != nil || member.phone == nil else { continue }
        try changeProfile(of: member, in: circle) { $0.dietaryNote = note ?? "" }
      }
      if order.createdAt > until, let entered = try contact(of: state), entered.isPlaced {
        try remember(entered, in: order.room, of: circle)
      }
    }
    try markImported(circle, until: newest)
  }

  func markImported(_ circle: Circle, until time: Timestamp) throws {
    try run(
      "UPDATE circles SET profiles_until = $2 WHERE id = $1 AND coalesce(profiles_until, -1) < $2", circle.id, time)
  }
}
