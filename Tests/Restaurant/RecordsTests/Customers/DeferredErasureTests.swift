import JSONText
import Ordering
import RecordsTesting
import RoomCore
import StoreTesting
import Testing

@testable import BackOffice
@testable import Billing
@testable import Customers
@testable import Orders

@Suite("Erasing a customer whose order is open", .timeLimit(.minutes(10)))
struct DeferredErasureTests {
  @Test(
    "the kitchen keeps their note until the order ends, and then nobody has it", arguments: Engine.allCases,
    [true, false])
  func note(engine: Engine, isPlacedFirst: Bool) async throws {
    let scene = try await FulfilmentScene(engine)
    let (directory, phone) = (scene.directory, try PhoneNumber("9876543210"))
    _ = try await directory.customers.upsert("t", phone, CustomerChange(name: "Meera"))
    let room = try await scene.takeaway("room")
    var dish = OrderCommand.NewItem(dishName: "Dal", dishType: nil, quantity: 1, price: nil)
    dish.customization = "flat 4 Rosewood"
    try await scene.act(in: room, .addItem(dish))
    if !isPlacedFirst { try await directory.personalData.eraseCustomer("t", phone) }
    let order = try #require(try await scene.finalize(room).first)
    if isPlacedFirst { try await directory.personalData.eraseCustomer("t", phone) }
    for status in [PlacedOrder.Status.confirmed, .preparing, .ready, .delivered] {
      try await directory.carts.finishErasures(of: "t")
      #expect(try await directory.orders.get("t", order.id).items.contains { $0.customization == dish.customization })
      _ = try await directory.orders.updateStatus("t", order.id, to: status)
    }
    #expect(try await scene.tables(with: "Rosewood").subtracting(["journal", "snapshots"]) == [])
    await scene.node.stop()
  }
}
