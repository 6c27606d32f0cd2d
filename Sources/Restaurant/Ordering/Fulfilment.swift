public import RoomCore

/// How the food gets to its guests.
public enum OrderType: String, Sendable, CaseIterable {
  case dineIn = "dine-in"
  case takeaway, delivery
}

/// What everybody in an order may know of where and when it is wanted. The address is in the records.
public struct Fulfilment: Sendable, Equatable {
  public var type: OrderType
  /// Nil: as soon as possible.
  public var wantedAt: Timestamp?
  /// What the dishes must cost at least.
  public var minimum: Money
  /// The id of the contact in the records.
  public var contact: String?
  /// Whether the contact has all that this type needs.
  public var isComplete: Bool

  public init(
    type: OrderType, wantedAt: Timestamp? = nil, minimum: Money = .zero, contact: String? = nil, isComplete: Bool = true
  ) {
    self.type = type
    self.wantedAt = wantedAt
    self.minimum = minimum
    self.contact = contact
    self.isComplete = isComplete
  }
}

/// Why a restaurant takes no orders for now.
public struct Closure: Sendable, Equatable {
  public enum Reason: String, Sendable { case closed, paused }

  public var reason: Reason
  public var until: Timestamp

  public init(_ reason: Reason, until: Timestamp) {
    self.reason = reason
    self.until = until
  }
}
