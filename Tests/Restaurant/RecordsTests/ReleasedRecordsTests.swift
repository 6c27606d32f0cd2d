import Foundation
import Ordering
import RoomCore
import Store
import StoreTesting
import Testing

@testable import BackOffice
@testable import Billing
@testable import Orders
@testable import RecordCore
@testable import RecordTypes
@testable import Tenants

@Suite("Records of released versions", .timeLimit(.minutes(10)))
struct ReleasedRecordsTests {
  /// A menu and an order as the version with five migrations wrote them.
  private static let rows = """
    INSERT INTO menus (tenant, currency, dishes, updated_at, version)
    VALUES ('t', 'INR/2',
      '[{"id":"dal","name":"Dal","type":"veg","price":24950,"options":[{"name":"ghee","price":2000}],"isAvailable":true}]',
      1000, 3);
    INSERT INTO orders (
      id, tenant, phone, session_id, order_type, currency, items, total, status, status_updated_at, timeline, created_at,
      updated_at, version, collaborative_order, repeats)
    VALUES ('o', 't', '9000000001', NULL, 'delivery', 'INR/2',
      '[{"dishName":"Dal","dishType":"veg","quantity":2,"price":24950}]', 49900, 'pending', 1000,
      '[{"status":"pending","at":1000}]', 1000, 1000, 1, NULL, NULL)
    """

  @Test("a store with five migrations can be opened and keeps its data", arguments: Engine.allCases)
  func fiveSteps(engine: Engine) async throws {
    let place = try await RecordPlace(engine, records: DirectorySchema.migrations, isMigrated: false)
    let old = try await place.open(Array(DirectorySchema.migrations.prefix(5)))
    try await old.writeRecords { records in
      for statement in Self.rows.split(separator: ";") { try records.run(String(statement)) }
    }
    await old.close()

    let store = try await place.open()
    let directory = Directory(store: store, now: { Timestamp(millis: 2000) }, makeID: { "id" })
    let menu = try await directory.menus.get("t")
    #expect(menu.version == 3 && menu.currency == .inr)
    #expect(try menu.dish(named: "dal")?.chosen(nil, with: "ghee").price == Money(minorUnits: 26950))
    let order = try await directory.orders.get("t", "o")
    #expect(order.total == Money(minorUnits: 49900) && order.items.map(\.quantity) == [2])
    #expect(try await directory.orders.updateStatus("t", "o", to: .confirmed).version == 2)
    await store.close()
  }

  @Test(
    "tables of a store from before sittings have no shared bill until the tenant asks for it",
    arguments: Engine.allCases, [10, 26])
  func tables(engine: Engine, version: Int) async throws {
    let place = try await RecordPlace(engine, records: DirectorySchema.migrations, isMigrated: false)
    let old = try await place.open(Array(DirectorySchema.migrations.prefix(version)))
    _ = try await old.writeRecords { try $0.run(String(Self.rows.prefix { $0 != ";" })) }
    await old.close()

    let store = try await place.open()
    let directory = Directory(store: store, now: { Timestamp(millis: 2000) }, makeID: { UUID().uuidString })
    for (table, service, isShared) in [("1", "{}", version == 26), ("2", #"{"tablesPay":"atEnd"}"#, true)] {
      _ = try await directory.tenants.changeSettings(
        of: "t", try SettingsRequest(Array(#"{"service":\#(service)}"#.utf8)))
      _ = try await directory.invitations.inviteToTable("t", table)
      #expect(try await directory.sittings.openTable("t", table).sitting.hasRounds == isShared)
    }
    await store.close()
  }
}
