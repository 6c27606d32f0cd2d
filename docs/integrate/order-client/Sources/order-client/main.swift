// Joins an order and adds a dish. usage: order-client ws://127.0.0.1:1999/parties/collaborative_order/ROOM
import Foundation
import StonepotClient

enum Command: Encodable {
  case join(tenantId: String, circleId: String)
  case addItem(dishName: String, dishType: String, quantity: Int, price: Decimal)

  enum CodingKeys: String, CodingKey {
    case join
    case addItem = "add_item"
  }
}

struct Order: Decodable {
  struct Item: Decodable { let dishName: String, quantity: Int }
  let items: [Item]
  let total: Decimal
}

let room = try RoomClient<Command, Order>(
  url: CommandLine.arguments[1], participant: "asha", options: ClientOptions(participantName: "Asha"))
try await room.send(.join(tenantId: "spice-garden", circleId: "family"))
try await room.send(.addItem(dishName: "Dal Makhani", dishType: "veg", quantity: 2, price: 249.5))
let order = try await room.state
for item in order.items { print(item.quantity, item.dishName) }
print("Total:", order.total)
room.close()
