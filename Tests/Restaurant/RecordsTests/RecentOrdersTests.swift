import BackOffice
import Foundation
import JSONText
import Ordering
import RoomCore
import Store
import StoreTesting
import Testing

@testable import Billing
@testable import Customers
@testable import Orders
@testable import RecordCore
@testable import RecordTypes

@Suite("Recent orders, in each store", .timeLimit(.minutes(10)))
struct RecentOrdersTests {
  @Test("orders of the last 15 minutes are counted by minute and by tenant", arguments: Engine.allCases)
  func counts(engine: Engine) async throws {
    let harness = try await DirectoryHarness(engine)
    func directory(atSecond second: Int64) -> Directory {
      Directory(store: WatchedPlans(harness.store)) {
        Timestamp(millis: 1_800_000_000_000 + second * 1000)
      } makeID: {
        UUID().uuidString
      }
    }
    let phone = DirectoryHarness.phone(1)
    let draft = OrderDraft(kind: .takeaway, items: [.init(dishName: "Dal", quantity: 1, price: Money(minorUnits: 100))])
    for (tenant, second) in [("a", 0), ("b", 1), ("c", 60), ("c", 61), ("c", 900)] as [(TenantID, Int64)] {
      _ = try await directory(atSecond: second).customers.upsert(tenant, phone, CustomerChange(name: "Asha"))
      _ = try await directory(atSecond: second).orders.create(tenant, phone, draft, currency: .inr)
    }
    let recent = try await directory(atSecond: 900).reports.recentOrders()
    #expect(
      String(decoding: JSONWriter.object(recent.write), as: UTF8.self) == """
        {"ordersByMinute":[2,1,0,0,0,0,0,0,0,0,0,0,0,0,1],"busiestTenants":[{"id":"c","orders":3},{"id":"b","orders":1}]}
        """)
    await harness.store.close()
  }
}
