public import RoomCore

/// Something that happened to an order. It contains everything needed to apply it and to tell clients, whatever the
/// tenant's settings are by then. The journal stores who did it. Large cases are indirect, so that copies are cheap.
public enum OrderEvent: Sendable, Equatable {
  indirect case created(Creation)
  indirect case participantJoined(Participant)
  /// - Parameter revokesTokens: false for removals in journals of releases up to 0.2.
  case participantLeft(ParticipantID, name: String, reason: Departure, revokesTokens: Bool = false)
  case ownershipTransferred(to: ParticipantID)
  indirect case itemAdded(OrderItem, index: Int)
  case itemRemoved(id: String)
  /// The deadline has removed an item that cannot be ordered any more.
  case itemLeftOut(id: String)
  case quantityUpdated(id: String, quantity: Int)
  /// The item after the change.
  indirect case itemUpdated(OrderItem)
  case splitUpdated(Split, payers: [ParticipantID: ParticipantID] = [:], excludesOnlookers: Bool = false)
  case readyChanged(ParticipantID, isReady: Bool)
  case dietaryNoteSet(ParticipantID, String?)
  case locked
  case unlocked
  case cancelled
  case expired(Expiry)
  case finalized([Share], KitchenOrders)
  case deadlineSet(Timestamp?)
  indirect case limitsSet(OrderLimits, EditingRule)
  indirect case chargesSet(Charges)
  indirect case fulfilmentSet(Fulfilment)
  /// An `undo`. The event that restores the item comes right before.
  case undone(ParticipantID)
  /// An accepted command that changed nothing.
  case unchanged

  public struct Creation: Sendable, Equatable {
    public var tenant: TenantID
    public var circle: String
    public var currency: Currency
    public var owner: ParticipantID
    /// Whether the records must confirm each participant.
    public var isForMembers: Bool
    public var isUnreported: Bool
    public var missesKitchen: Bool
    public var limits: OrderLimits
    public var editing: EditingRule
    public var deadline: Timestamp?
    /// How long the order may be unchanged before it expires, in milliseconds.
    public var idleLimitMillis: Int64

    public init(
      tenant: TenantID, circle: String, currency: Currency, owner: ParticipantID,
      isForMembers: Bool = false, isUnreported: Bool = false, missesKitchen: Bool = false, limits: OrderLimits,
      editing: EditingRule, deadline: Timestamp?, idleLimitMillis: Int64
    ) {
      self.tenant = tenant
      self.circle = circle
      self.currency = currency
      self.owner = owner
      self.isForMembers = isForMembers
      self.isUnreported = isUnreported
      self.missesKitchen = missesKitchen
      self.limits = limits
      self.editing = editing
      self.deadline = deadline
      self.idleLimitMillis = idleLimitMillis
    }
  }

  public enum Departure: String, Sendable {
    case left, removed
  }

  public enum Expiry: String, Sendable {
    case deadline, idle
  }
}
