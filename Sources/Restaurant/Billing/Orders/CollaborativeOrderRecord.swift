package import Ordering
package import RecordTypes
package import RoomCore

/// What the records know of a collaborative order: its circle, its participants and its outcome. While it runs, only
/// its room knows the cart.
package struct CollaborativeOrderRecord: Versioned, Equatable, Sendable {
  package let id: String
  package let tenant: TenantID
  package let circle: String
  package let room: RoomID
  package let initiatedBy: ParticipantID
  /// The type of the placed orders.
  package internal(set) var kind: OrderType
  /// Whether it is the order of a circle in the records. Those of guests have the room's name as circle.
  package let isForMembers: Bool
  /// Whether its room exists.
  package let isOpen: Bool
  package internal(set) var status: OrderStatus = .active
  /// The room's last reported state, with what staff have changed since it was placed; nil: none yet.
  package var state: CollaborativeOrder?
  package let createdAt: Timestamp
  package var updatedAt: Timestamp
  /// Counts changes, from 1.
  package var version: Int64 = 1
  /// Why the restaurant has cancelled it before the kitchen got it.
  package var reason: String?

  package init(
    id: String, tenant: TenantID, circle: String, room: RoomID, initiatedBy: ParticipantID, kind: OrderType,
    isForMembers: Bool, isOpen: Bool, status: OrderStatus = .active, state: CollaborativeOrder? = nil,
    createdAt: Timestamp, updatedAt: Timestamp, version: Int64 = 1, reason: String? = nil
  ) {
    self.id = id
    self.tenant = tenant
    self.circle = circle
    self.room = room
    self.initiatedBy = initiatedBy
    self.kind = kind
    self.isForMembers = isForMembers
    self.isOpen = isOpen
    self.status = status
    self.state = state
    self.createdAt = createdAt
    self.updatedAt = updatedAt
    self.version = version
    self.reason = reason
  }

  /// Whether staff have taken it, so that no room and no page belongs to it.
  package var isOfCounter: Bool { !isForMembers && !id.hasPrefix("\(room)~") }

  /// Takes over a reported state.
  package mutating func become(_ state: CollaborativeOrder) {
    status = state.status
    kind = state.fulfilment?.type ?? kind
    self.state = state
    touch(at: state.updatedAt)
  }
}

extension CollaborativeOrderRecord {
  /// An order that began without the records, at its first report. Its room may have the same name as a deleted one.
  package init(room: RoomID, _ state: CollaborativeOrder) {
    self.init(
      id: state.isForMembers ? room.name : "\(room)~\(state.createdAt.millis)", tenant: state.tenant,
      circle: state.circle, room: room, initiatedBy: state.initiatedBy, kind: state.fulfilment?.type ?? .dineIn,
      isForMembers: state.isForMembers,
      isOpen: true, status: state.status,
      state: state, createdAt: state.createdAt, updatedAt: state.updatedAt)
  }

  /// The room of the order with this id.
  package static func room(ofOrder id: String) -> RoomID? {
    RoomID(String(id[..<(id.lastIndex(of: "~") ?? id.endIndex)]))
  }
}

extension PlacedOrder {
  /// The orders for the kitchen when a collaborative order is finalized: one for all, or one for each participant who
  /// pays or has added something, with their share. Items of participants who have left are the owner's.
  ///
  /// - Parameters:
  ///   - at: when the kitchen gets them.
  ///   - person: returns who a participant is.
  package static func placed(
    of order: CollaborativeOrderRecord, _ state: CollaborativeOrder, at: Timestamp, person: (ParticipantID) -> Person
  ) -> [PlacedOrder] {
    guard let shares = state.shares else { return [] }
    func place(
      _ index: Int, _ payer: ParticipantID, _ items: [OrderItem], _ charges: Charges, _ total: Money
    ) -> PlacedOrder {
      PlacedOrder(
        id: "\(order.id)-\(index)", tenant: order.tenant, orderer: person(payer),
        customerName: state.participant(payer)?.name, session: order.room.name,
        collaborativeOrder: order.id, kind: order.kind, currency: state.currency, items: items.map { Item($0) },
        charges: charges, total: total, status: .pending, timeline: [Moment(status: .pending, at: at)], createdAt: at,
        updatedAt: at, version: 1)
    }
    switch state.kitchenOrders {
    case .group: return [place(0, state.owner, state.items, state.charges.taken(in: state.totals), state.total)]
    case .individual:
      let present = Set(shares.map(\.participant))
      let charges = Dictionary(
        zip(state.participants.map(\.id), OrderLogic.dividedCharges(of: state)), uniquingKeysWith: { first, _ in first }
      )
      return shares.enumerated().compactMap { index, share in
        let items = state.items.filter { item in
          item.addedBy == share.participant || share.participant == state.owner && !present.contains(item.addedBy)
        }
        guard share.amount > .zero || !items.isEmpty else { return nil }
        return place(index, share.participant, items, charges[share.participant] ?? Charges(), share.amount)
      }
    }
  }
}

extension CollaborativeOrder {
  /// The share that one of its placed orders is for; nil if that is one order for all.
  package func share(of placed: PlacedOrder) -> Share? {
    guard kitchenOrders == .individual, let index = placed.id.split(separator: "-").last.flatMap({ Int($0) }),
      let shares,
      shares.indices.contains(index)
    else { return nil }
    return shares[index]
  }
}

extension PlacedOrder.Item {
  fileprivate init(_ item: OrderItem) {
    self.init(
      dishName: item.dishName, dishType: item.dishType, quantity: item.quantity, price: item.price,
      customization: item.customization, choice: item.choice, addedBy: item.addedByName, taxClass: item.taxClass)
  }
}
