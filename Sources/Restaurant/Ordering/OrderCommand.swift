public import JSONText
public import RoomCore

/// A request to change an order. The values are parsed, but not checked against the rules yet.
///
/// Indirect, so that its way from a session to the rules copies a pointer.
public indirect enum OrderCommand: Sendable, Equatable {
  case join(Join)
  case leave(removeItems: Bool)
  case addItem(NewItem)
  case removeItem(id: String)
  /// 0 removes the item.
  case updateQuantity(id: String, quantity: DecimalNumber)
  case updateItem(id: String, ItemChange)
  case updateSplit(SplitRequest)
  /// Pays another participant's share, or stops doing so.
  case payFor(ParticipantID, isPaying: Bool)
  /// - Parameter seen: the order's last position that the sender knows. If it is set, the order must not have changed
  ///   since.
  case finalize(KitchenOrders = .group, seen: SequenceNumber? = nil)
  case lock
  case unlock
  case cancel
  case ready(Bool)
  /// The sender's allergies and diet. An empty text removes them.
  case setDietaryNote(String)
  case removeParticipant(ParticipantID, removeItems: Bool)
  /// The records withdraw the sender's access, even if they have left already. Clients cannot send this.
  case dismiss
  /// The records give the sender the items and the role of another seat of theirs, which ends. Clients cannot send this.
  case mergeSeat(ParticipantID)
  case transferOwnership(to: ParticipantID)
  /// Makes the sender the owner, if the owner has been away for long enough.
  case takeOver
  /// Nil removes the deadline.
  case setDeadline(Timestamp?)
  case setLimits(LimitsRequest)
  case setCharges(ChargesRequest)
  /// The records set where and when the order is wanted, with the fee for that. Clients cannot send this.
  case setFulfilment(Fulfilment, delivery: Charge)
  case undo

  public struct Join: Sendable, Equatable {
    public var name: String
    public var tenant: TenantID?
    public var circle: String?
    public var phone: String?
    public var authority: JoinAuthority

    public init(
      name: String, tenant: TenantID? = nil, circle: String? = nil, phone: String? = nil,
      authority: JoinAuthority = .none
    ) {
      self.name = name
      self.tenant = tenant
      self.circle = circle
      self.phone = phone
      self.authority = authority
    }
  }

  /// Who confirms the identity of a joining participant. Clients cannot set this.
  public enum JoinAuthority: String, Sendable, CaseIterable {
    case none
    /// A token for the room without a tenant. The records are not told of an order that begins this way.
    case room
    /// The records: the participant belongs to the order's circle.
    case membership
    /// The records: the order begins with this participant and is for the circle's members only.
    case initiative
    /// The records: a member moves here from another seat of theirs. From feature level 6 on.
    case replacement

    var isOfRecords: Bool { self == .membership || self == .initiative || self == .replacement }
  }

  public struct NewItem: Sendable, Equatable {
    /// Nil: the room creates one.
    public var id: String?
    public var dishName: String
    /// Nil: from the menu.
    public var dishType: DishType?
    public var quantity: DecimalNumber
    /// In major units; nil: from the menu.
    public var price: DecimalNumber?
    public var customization: String?
    /// Nil: from the customization.
    public var choice: DishChoice?

    public init(
      id: String? = nil, dishName: String, dishType: DishType?, quantity: DecimalNumber, price: DecimalNumber?,
      customization: String? = nil, choice: DishChoice? = nil
    ) {
      self.id = id
      self.dishName = dishName
      self.dishType = dishType
      self.quantity = quantity
      self.price = price
      self.customization = customization
      self.choice = choice
    }
  }

  /// Fields that are nil stay as they are.
  public struct ItemChange: Sendable, Equatable {
    public var dishName: String?
    public var dishType: DishType?
    public var quantity: DecimalNumber?
    public var price: DecimalNumber?
    /// An empty string removes the customization.
    public var customization: String?
    public var choice: DishChoice?

    public init(
      dishName: String? = nil, dishType: DishType? = nil, quantity: DecimalNumber? = nil,
      price: DecimalNumber? = nil, customization: String? = nil, choice: DishChoice? = nil
    ) {
      self.dishName = dishName
      self.dishType = dishType
      self.quantity = quantity
      self.price = price
      self.customization = customization
      self.choice = choice
    }
  }

  public enum SplitRequest: Sendable, Equatable {
    case equal
    case itemized
    /// The split of a circle's last order, equal or itemized, without onlookers. Clients cannot send this.
    case remembered(isEqual: Bool)
    /// In major units.
    case custom([ParticipantID: DecimalNumber])
    /// In percent: 33.33 is 3 333 basis points.
    case percentage([ParticipantID: DecimalNumber])
    case shares([ParticipantID: DecimalNumber])
  }

  /// Fields that are nil stay as they are.
  public struct LimitsRequest: Sendable, Equatable {
    public var maxItems: Int?
    public var maxParticipants: Int?
    /// In major units; 0 removes the limit.
    public var maxTotal: DecimalNumber?
    public var editing: EditingRule?
    /// Like `maxTotal`.
    public var maxPerPerson: DecimalNumber?
    public var atDeadline: DeadlineRule?

    public init(
      maxItems: Int? = nil, maxParticipants: Int? = nil, maxTotal: DecimalNumber? = nil, editing: EditingRule? = nil,
      maxPerPerson: DecimalNumber? = nil, atDeadline: DeadlineRule? = nil
    ) {
      self.maxItems = maxItems
      self.maxParticipants = maxParticipants
      self.maxTotal = maxTotal
      self.editing = editing
      self.maxPerPerson = maxPerPerson
      self.atDeadline = atDeadline
    }
  }

  /// Charges that are nil stay as they are.
  public struct ChargesRequest: Sendable, Equatable {
    public struct Charge: Sendable, Equatable {
      /// In major units.
      public var amount: DecimalNumber
      /// Nil: unchanged.
      public var allocation: Allocation?

      public init(amount: DecimalNumber, allocation: Allocation? = nil) {
        self.amount = amount
        self.allocation = allocation
      }

      public init(_ charge: Ordering.Charge, in currency: Currency) {
        amount = DecimalNumber(significand: charge.amount.minorUnits, exponent: -currency.minorDigits)
        allocation = charge.allocation
      }
    }

    public var tax: Charge?
    public var delivery: Charge?
    public var tip: Charge?
    public var discount: Charge?
    /// Whether the request has the tenant's rights. Clients cannot set this.
    public var isTenants: Bool

    public init(
      tax: Charge? = nil, delivery: Charge? = nil, tip: Charge? = nil, discount: Charge? = nil, isTenants: Bool = false
    ) {
      self.tax = tax
      self.delivery = delivery
      self.tip = tip
      self.discount = discount
      self.isTenants = isTenants
    }
  }
}
