package import Billing
package import JSONText
package import Ordering
import RecordTypes
package import RoomCore
package import Wire

/// `{phone, orderType?}`: starts an order.
package struct StartRequest: RecordRequest, Equatable {
  package let phone: String
  package let kind: OrderType

  package init(from body: inout InputObject) throws(WireError) {
    phone = try body.phone()
    kind = try body.optional("orderType", emptyIsAbsent: true) ?? .dineIn
  }
}

/// `{phone, dishName, quantity?, dishType?, price?, size?, options?, customization?, id?}`: adds a dish for a
/// participant.
package struct DishRequest: RecordRequest, Equatable {
  package let phone: String
  package let item: OrderCommand.NewItem

  package init(from body: inout InputObject) throws(WireError) {
    phone = try body.phone()
    let dishName: String = try body.required("dishName", .invalidItem)
    let dishType: DishType? = try body.optional("dishType", .invalidItem, emptyIsAbsent: true)
    let quantity: DecimalNumber? = try body.optional("quantity", .invalidQuantity)
    item = OrderCommand.NewItem(
      id: try body.optional("id", .invalidItem, emptyIsAbsent: true), dishName: dishName, dishType: dishType,
      quantity: quantity ?? 1, price: try body.optional("price", .invalidPrice),
      // A note may name an option that the sender's price does not include.
      customization: try ItemNote.read(from: &body, marker: .quote), choice: try DishChoice(from: &body))
  }
}

/// An operation of a participant: a message as over a WebSocket, with `phone` or `participantId`.
package struct MemberOperation: RecordRequest, Equatable {
  package enum Participant: Equatable, Sendable {
    case phone(String)
    case id(ParticipantID)

    fileprivate init(from body: inout InputObject) throws(WireError) {
      if let id: ParticipantID = try body.optional("participantId") {
        self = .id(id)
      } else {
        self = .phone(try body.phone())
      }
    }
  }

  package let participant: Participant
  package let command: OrderCommand

  /// `{phone or participantId, type, data}`, for any message that changes the order.
  package init(from body: inout InputObject) throws(WireError) {
    let participant = try Participant(from: &body)
    let type: MessageType = try body.required("type", .unknownType)
    let said = try body.value("data") { reader throws(WireError) in try type.body(from: &reader) }
    if let said { try self.init(participant, said) } else { try self.init(participant, try type.bodyWithoutData()) }
  }

  /// The message's data beside the participant.
  ///
  /// - Parameter type: the type of a client's message.
  package init(_ body: [UInt8], as type: String) throws(WireError) {
    guard let message = MessageType(rawValue: type) else { preconditionFailure("\(type) is no message's type") }
    self = try readRequest(body) { body throws(WireError) in
      let participant = try Participant(from: &body)
      return try MemberOperation(participant, try message.body(of: &body))
    }
  }

  private init(_ participant: Participant, _ said: ClientMessage.Body) throws(WireError) {
    self.participant = participant
    guard case .operation(let command) = said else {
      throw WireError(.unknownType, "type must be that of a message that changes the order")
    }
    if case .join = command {
      throw WireError(.unknownType, "type must not be join: there is a route for taking part")
    }
    self.command = command
  }
}

extension JSONWriter {
  /// With the same fields as a `sync`.
  ///
  /// - Parameters:
  ///   - state: the room's present or last reported state; nil if there is none yet.
  ///   - sequence: the position of `state`, if the room itself was asked.
  package mutating func collaborativeOrder(
    _ order: CollaborativeOrderRecord, _ state: CollaborativeOrder?, at sequence: SequenceNumber?
  ) {
    field("id", order.id)
    field("orderType", order.kind.rawValue)
    if let sequence { field("seq", sequence.number) }
    if let state {
      stateFields(of: state, in: order.room, online: nil)
    } else {
      field("circleId", order.circle)
      field("tenantId", order.tenant)
      field("sessionId", order.room.name)
      field("initiatedBy", order.initiatedBy.value)
      field("status", order.status.rawValue)
      field("createdAt", order.createdAt.millis)
      field("updatedAt", order.updatedAt.millis)
    }
  }

  /// What each participant would owe now.
  package mutating func preview(_ shares: [Share], of state: CollaborativeOrder) {
    money("total", state.total, state.currency)
    split(state.split, state.currency)
    payers(state.payers)
    self.shares(shares, state.currency)
  }
}
