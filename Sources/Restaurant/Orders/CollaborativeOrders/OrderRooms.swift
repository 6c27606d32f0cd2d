package import Link
package import Ordering
package import RoomCore
package import Rooms
package import Wire

package typealias OrderRegistry = RoomRegistry<OrderEncoder>

/// The rooms of orders in this process.
package struct OrderRooms: HostedRooms {
  package let registry: OrderRegistry

  package init(_ registry: OrderRegistry) { self.registry = registry }

}

extension RoomLink {
  /// `ask` with the types of an order's room.
  package func askOrder(_ question: RoomQuestion<OrderCommand>, of room: RoomID) async -> RoomReply<OrderRoom> {
    let operation = question.operation.map { $0.with(command: AnyCommand.value($0.command)) }
    let reply = await ask(RoomQuestion(operation, reader: question.reader), of: room)
    do {
      return try reply.map { try $0.decode(as: OrderRoom.self) }
    } catch {
      // Perhaps the node has a later version.
      let message = "the room's answer cannot be read here: \(error)"
      return .refused(RefusalNotice(code: RefusalNotice.outcomeUnknown.code, message: message, isRetryable: true))
    }
  }
}
