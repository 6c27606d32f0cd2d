import JSONText
import Ordering
package import RecordCore
package import RoomCore
import Wire

/// The rooms whose guests may see something else after an event.
package enum Audience: Hashable, Sendable {
  /// A room by its name, or all rooms of a sitting by the sitting's.
  case party(String)
  case wholeTenant

  package init(_ room: RoomID) { self = .party(room.sitting ?? room.name) }

  /// - Returns: nil if the event means nothing to guests.
  package init?(_ event: RecordEvent) {
    let field: StaticString
    switch event.type {
    case .menuUpdated, .guestNotified, .invoiceIssued: return nil
    case .settingsUpdated:
      // Bills list the ways to pay.
      self = .wholeTenant
      return
    case .sittingUpdated: field = "id"
    case .orderCreated, .orderStatusUpdated, .orderUpdated, .billUpdated, .collaborativeOrderStarted,
      .collaborativeOrderFinalized, .collaborativeOrderCancelled, .collaborativeOrderExpired:
      field = "sessionId"
    }
    let name: String? = Array(event.data.utf8).withUnsafeBytes { JSONReader(borrowing: $0).fieldIfReadable(field) }
    guard let room = name.flatMap({ RoomID($0) }) else { return nil }
    self.init(room)
  }
}
