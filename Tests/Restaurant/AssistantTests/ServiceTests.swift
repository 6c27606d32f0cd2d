import JSONText
import Ordering
import RoomCore
import StoreTesting
import Testing
import Wire

@testable import Assistant
@testable import Billing
@testable import Orders
@testable import RecordTypes
@testable import Tenants

@Suite("What an agent hears of a restaurant's service", .timeLimit(.minutes(10)))
struct ServiceTests {
  @Test("ordering again says that it takes longer, or why it is refused")
  func reorder() async throws {
    let harness = try await AssistantHarness(.sqlite)
    let (session, directory, tenant) = (try await harness.scene(), harness.directory, AssistantHarness.tenant)
    let service = #"{"service":{"ordersPerQuarter":1}}"#
    _ = try await directory.tenants.changeSettings(of: tenant, try SettingsRequest(Array(service.utf8)))
    let draft = OrderDraft(kind: .takeaway, items: [PlacedOrder.Item(dishName: "Dal", quantity: 1, price: .zero)])
    // The second is in case a quarter ends meanwhile.
    for _ in 0..<2 {
      _ = try await directory.orders.create(tenant, try PhoneNumber("9876543210"), draft, currency: .inr)
    }
    let again = try await harness.call("reorder", id: "busy", in: session)
    #expect(again.isDone && again.message.contains("The kitchen is busy, so it will take"))
    _ = try await directory.fulfilment.pauseOrders(of: tenant, minutes: 20)
    let refused = try await harness.call("reorder", id: "paused", in: session)
    #expect(refused.status == "orders_paused" && refused.message.contains("takes them again in"))
    await harness.close()
  }
}
