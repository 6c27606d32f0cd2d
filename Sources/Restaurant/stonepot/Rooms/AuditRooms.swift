import ArgumentParser
import BackOffice
import Billing
import Ordering
import Orders
import RecordCore
import RecordTypes
import RoomCore
import Rooms
import Server
import Store
import Tenants

struct AuditRooms: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "audit", abstract: "Check that the records contain all orders that rooms have placed, once.",
    discussion: """
      Reads all rooms and changes nothing. Orders of the last seconds may not be in the records yet.

      Example: stonepot rooms audit --store sqlite:data/stonepot.sqlite

      Exit codes: 0 nothing is missing; 1 there are findings, one per line; 2 the store cannot be opened or read; 64 wrong usage.
      """)

  @OptionGroup var storeOptions: StoreOption

  func run() async throws {
    try await endWithFindings {
      var audit = RecordAudit()
      try await storeOptions.locate().withStore { store in
        guard try await store.hasCurrentRecords() else {
          throw StartFailure(
            message: "the store has no records yet, or an earlier program's: start a server on it once to upgrade it")
        }
        try await audit.run(store, Directory(store: store, now: WallClock().now, makeID: randomName))
      }
      print(audit.summary)
      return audit.findings
    }
  }
}

/// Compares rooms with the records.
private struct RecordAudit {
  private(set) var findings = 0
  private var finalized = 0
  private var placed = 0

  var summary: String { "finalized orders: \(finalized), orders placed by them: \(placed), findings: \(findings)" }

  mutating func run(_ store: any RoomStore & RecordStore, _ directory: Directory) async throws {
    let quarantined = try await store.roomsNotToLoad(at: WallClock().now())
    try await store.forEachRoom { room in
      if quarantined.contains(room) { return find("room \(room): \(RoomCrash.notLoaded)") }
      try await check(room, store, directory)
    }
    // Rooms are deleted some time after their end, but their orders stay.
    let count = try await directory.carts.placedCount()
    if count < placed { find("the records have \(count) orders that were placed by rooms") }
  }

  private mutating func check(_ room: RoomID, _ store: any RoomStore, _ directory: Directory) async throws {
    guard let stored = try await store.load(room) else { return }
    let machine = try RoomMachine<OrderLogic>(room: room, stored: stored)
    guard let state = machine.state.order, state.status == .finalized else { return }
    if state.isUnreported {
      // A tenant without records uses rooms alone.
      guard try await hasRecords(state.tenant, directory) || state.missesKitchen else { return }
      finalized += 1
      return find("room \(room) is finalized, and \(state.tenant) has not got it: its first token had no claim tenant")
    }
    finalized += 1
    let order = CollaborativeOrderRecord(room: room, state)
    do {
      // The kitchen may wait for payments, and get nothing if the guests do not pay.
      if let bill = try await directory.bills.find(order.tenant, order.id), bill.placedAt == nil { return }
      let found = try await directory.carts.orders(order.tenant, placedBy: order.id)
      placed += found.count
      var expected = PlacedOrder.placed(of: order, state, at: state.updatedAt) { _ in .unknown }.map {
        ($0.id, $0.total)
      }
      // A room does not learn what staff change. `records audit` checks those totals.
      if found.contains(where: { !$0.changes.isEmpty || $0.discountReason != nil }) {
        expected = expected.map { id, total in (id, found.first { $0.id == id }?.total ?? total) }
      }
      let isSame = Set(found.map { "\($0.id) \($0.total)" }) == Set(expected.map { "\($0) \($1)" })
      if !isSame || found.count != expected.count {
        find("room \(room) has placed \(found.count) orders of \(expected.count)")
      }
    } catch let rejection as RecordRejection where rejection.code == .orderNotFound {
      find("room \(room) is finalized, and the records do not know of it")
    }
  }

  private func hasRecords(_ tenant: TenantID, _ directory: Directory) async throws -> Bool {
    if try await directory.tenants.find(tenant) != nil { return true }
    return try await directory.menus.findOrSample(tenant) != nil
  }

  private mutating func find(_ line: String) {
    findings += 1
    print(line)
  }
}
