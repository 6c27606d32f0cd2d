import Billing
package import JSONText
import Ordering
import RecordCore
package import RoomCore
import Store
import Tenants

/// Which records belong to a room.
package struct RoomRecords: Equatable, Sendable {
  package let tenant: TenantID
  /// The id of its order if that is final.
  var finalOrder: String?
  /// The id of that order's contact.
  var contact: String?
  /// Whether its order has ended, so that none of this changes any more.
  package var isFixed = false
}

/// What the routes for a room's orders, bill and sitting would answer at one moment, for all who may ask.
package struct GuestProgress: Sendable {
  var outcome: OrderOutcome?
  var ownBill: BillView?
  var sitting: GuestSitting?
  var billOfSitting: BillView?

  /// Whose events change its sitting. There are several after tables were merged.
  package var audiences: Set<Audience> {
    guard let shown = sitting?.shown else { return [] }
    return Set(([shown.sitting.id] + shown.rounds.map(\.order.room)).map(Audience.init))
  }
}

extension CollaborativeOrders {
  /// - Returns: nil if the room has neither an order nor a sitting.
  package func records(of room: RoomID) async throws -> RoomRecords? {
    guard let order = try await ask(nil, room).state else {
      guard room.sitting != nil else { return nil }
      return try await directory.store.readWithOneStatement { records in
        try records.sitting(of: room).map { RoomRecords(tenant: $0.tenant) }
      }
    }
    return RoomRecords(
      tenant: order.tenant,
      finalOrder: order.status == .finalized ? CollaborativeOrderRecord(room: room, order).id : nil,
      contact: order.fulfilment?.contact, isFixed: order.status.isTerminal)
  }

  /// Unlike the routes it does not process the room's reports first. That causes an event, after which it is read again.
  package func progress(in room: RoomID, _ known: RoomRecords) async throws -> GuestProgress {
    guard room.sitting != nil else {
      guard known.finalOrder != nil else { return GuestProgress() }
      return try await directory.store.readWithOneStatement { try $0.progress(in: room, known).0 }
    }
    var (progress, present) = try await directory.store.readRecords { try $0.progress(in: room, known) }
    if let present, let shown = progress.sitting?.shown, !shown.hasRound(in: present) {
      let running = TableRoom(try await ask(nil, present).state, at: directory.now()).order
      progress.sitting = GuestSitting(shown: shown, next: running.map { (present, $0) })
    }
    return progress
  }
}

extension RecordTransaction {
  /// - Returns: also the room in which the guests of its sitting order now.
  fileprivate func progress(in room: RoomID, _ known: RoomRecords) throws -> (GuestProgress, present: RoomID?) {
    var progress = GuestProgress()
    try expect { _ = try $0.sitting(of: room) }
    if let id = known.finalOrder {
      try expect { records in
        _ = try (records.ordersPlaced(known.tenant, by: id), records.bill(known.tenant, id), records.parts(ofBill: id))
        _ = try (records.paymentSettings(of: known.tenant), known.contact.map { try records.contact(withID: $0) })
      }
      progress.outcome = try outcome(known.tenant, id)
      progress.ownBill = try bill(known.tenant, id).map { try view(of: $0) }
    }
    guard let sitting = try sitting(of: room), sitting.tenant == known.tenant else { return (progress, nil) }
    try expect { _ = try ($0.presentRoom(of: sitting), $0.paymentSettings(of: known.tenant)) }
    let table = try view(of: sitting)
    progress.sitting = GuestSitting(shown: table, next: nil)
    progress.billOfSitting = try table.bill.map { try view(of: $0, in: table) }
    return (progress, try presentRoom(of: sitting))
  }
}

extension JSONWriter {
  /// - Parameters:
  ///   - reader: nil in open mode, if they have not said who they are.
  ///   - qr: returns the picture of a QR code.
  package mutating func progress(
    _ progress: GuestProgress, for reader: ParticipantID?, qr: @escaping (String) -> String?
  ) {
    let seesSitting = progress.sitting?.shown.isOpen(to: reader) == true
    object("outcome") { $0.outcome(progress.outcome?.shown(to: reader)) }
    if let shown = progress.ownBill ?? (seesSitting ? progress.billOfSitting : nil) {
      object("bill") { $0.bill(shown, for: .guest(reader ?? .anonymous), qr: qr) }
    }
    if seesSitting, let found = progress.sitting { object("sitting") { $0.sitting(found) } }
  }
}
