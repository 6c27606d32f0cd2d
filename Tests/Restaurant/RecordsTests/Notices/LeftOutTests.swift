import JSONText
import Ordering
import RecordsTesting
import RoomCore
import Rooms
import StoreTesting
import TestSupport
import Testing

@testable import Billing
@testable import Customers
@testable import Orders
@testable import RecordTypes
@testable import Tenants

@Suite("A dish that is sold out at the deadline", .timeLimit(.minutes(10)))
struct LeftOutTests {
  @Test("the kitchen does not get it, and its guest is told")
  func leftOut() async throws {
    try await withNotices(.sqlite) { scene in
      let (node, asha, ravi) = (scene.node, NoticeScene.asha, NoticeScene.ravi)
      func offer(mutton: Bool) async throws {
        let price = Money(minorUnits: 12000)
        let dishes = [
          Menu.Dish(id: "d", name: "Dal", type: .veg, price: price),
          Menu.Dish(id: "m", name: "Mutton", type: .nonVeg, price: price, isAvailable: mutton),
        ]
        _ = try await node.directory.menus.put("t", dishes, currency: .inr)
        await node.menuCache.look()
      }
      try await offer(mutton: true)
      let order = try await node.orders.start("t", circle: try await scene.circle().id, by: asha).order
      _ = try await node.orders.join("t", order.id, by: ravi)
      try await scene.choose(asha, order.id)
      let mutton = OrderCommand.NewItem(dishName: "Mutton", dishType: nil, quantity: 1, price: nil)
      _ = try await node.orders.perform("t", order.id, .addItem(mutton), by: ravi, operation: "m")
      _ = try await node.orders.perform(
        "t", order.id, .setLimits(.init(atDeadline: .finalize)), by: asha, operation: "l")
      let end = scene.clock.now.advanced(by: .seconds(60))
      _ = try await node.orders.perform("t", order.id, .setDeadline(end), by: asha, operation: "d")
      let ashas = try await scene.subscribe(.customer(asha, of: "t"), "/asha", [.placed])
      let ravis = try await scene.subscribe(.customer(ravi, of: "t"), "/ravi", [.placed])

      try await offer(mutton: false)
      scene.clock.advance(by: .seconds(60))
      try await eventually("the deadline to place the order") {
        await node.registry.wakeDueRooms()
        return try await node.orders.view("t", order.id).state.status == .finalized
      }
      try await node.projector.project(order.room)
      try await scene.sendAll()
      #expect(
        try await node.directory.carts.orders("t", placedBy: order.id).flatMap(\.items).map(\.dishName) == ["Dal"])
      #expect(try scene.texts(ashas, "/asha") == ["The order is placed."])
      #expect(try scene.texts(ravis, "/ravi") == [NoticeTexts.text(of: .leftOut, isOfCircle: false, in: .en)])
    }
  }
}
