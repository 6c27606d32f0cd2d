public import RoomCore

/// The state of an order's room: empty until somebody joins, then one order.
public struct OrderRoom: Sendable, Equatable {
  public let room: RoomID
  public var order: CollaborativeOrder?

  public init(room: RoomID, order: CollaborativeOrder? = nil) {
    self.room = room
    self.order = order
  }
}

/// A cart that several people fill together.
public struct CollaborativeOrder: Sendable, Equatable {
  public var tenant: TenantID
  public var circle: String
  public var currency: Currency
  /// The first owner; `owner` is the present one.
  public var initiatedBy: ParticipantID
  /// Whether the records must confirm each participant.
  public var isForMembers: Bool
  /// Whether the records are not told of the order, because nobody has confirmed its tenant.
  public var isUnreported: Bool
  /// Whether it is unreported although its tenant had records when it began, which is probably a mistake.
  public var missesKitchen = false
  public var owner: ParticipantID
  /// In joining order.
  public var participants: [Participant]
  /// In the order in which they were added.
  public var items: [OrderItem]
  public var charges: Charges
  public var split: Split
  /// Who pays for whom: the key is the participant who is paid for. Chains are not possible.
  public var payers: [ParticipantID: ParticipantID] = [:]
  /// Whether somebody who has only looked in pays nothing. That holds for a remembered split, until anybody chooses one.
  public var excludesOnlookers = false
  public var status: OrderStatus
  /// When the order expires in any case; nil: never.
  public var deadline: Timestamp?
  public var limits: OrderLimits
  /// How long the order may be unchanged before it expires, in milliseconds.
  public var idleLimitMillis: Int64
  /// Whose items a participant may change.
  public var editing: EditingRule
  public var createdAt: Timestamp
  public var updatedAt: Timestamp
  public var finalizedAt: Timestamp?
  /// What is placed with the kitchen; set when the order is finalized.
  public var kitchenOrders: KitchenOrders
  /// What each participant owes; set when the order is finalized, and constant from then on.
  public var shares: [Share]?
  /// Each participant's last change, if it can still be undone.
  public var undoable: [ParticipantID: ReversibleChange]
  /// Who was removed and has not come back, and when. Their earlier tokens do not open the room.
  public var removals: [ParticipantID: Timestamp] = [:]
  /// Items that could not be ordered any more when the deadline placed the order.
  public var leftOut: [OrderItem] = []
  /// Nil until the host has chosen.
  public var fulfilment: Fulfilment?
  /// Allergies and diets, in each person's own words. Those of somebody who has left stay with their items.
  public var dietaryNotes: [ParticipantID: String] = [:]
  /// What items' notes say about allergies and diets, by item id. Only the records have it, for a final order with notes.
  public var dietaryStatements: [String: [String]]?
}

public enum OrderStatus: String, Sendable {
  case active, locked, finalized, cancelled, expired

  public var isTerminal: Bool {
    switch self {
    case .active, .locked: false
    case .finalized, .cancelled, .expired: true
    }
  }
}

/// What is placed with the kitchen when an order is finalized.
public enum KitchenOrders: String, Sendable, CaseIterable {
  /// One order for all.
  case group
  /// One order for each participant with a share.
  case individual
}

public struct Participant: Sendable, Equatable {
  public let id: ParticipantID
  public var name: String
  /// The last two digits of the phone number, if there is one. Others see no more of it.
  public var phoneEnding: String?
  public var isReady: Bool
  public var joinedAt: Timestamp

  public init(
    id: ParticipantID, name: String, phoneEnding: String? = nil, isReady: Bool = false, joinedAt: Timestamp
  ) {
    self.id = id
    self.name = name
    self.phoneEnding = phoneEnding
    self.isReady = isReady
    self.joinedAt = joinedAt
  }
}

public enum DishType: String, Sendable, CaseIterable {
  case veg
  case nonVeg = "non-veg"
}

public struct OrderItem: Sendable, Equatable {
  public let id: String
  public var dishName: String
  public var dishType: DishType
  public var quantity: Int
  /// Per piece.
  public var price: Money
  public var customization: String?
  /// Nil if no choice was made, or it is in the customization.
  public var choice: DishChoice?
  /// The menu's options that the customization asks for, and that the price includes.
  public var notedOptions: [String]
  public var addedBy: ParticipantID
  public var addedByName: String
  public var addedAt: Timestamp
  /// Nil for the standard rates.
  package var taxClass: String?

  public init(
    id: String, dishName: String, dishType: DishType, quantity: Int, price: Money, customization: String? = nil,
    choice: DishChoice? = nil, notedOptions: [String] = [], addedBy: ParticipantID, addedByName: String,
    addedAt: Timestamp, taxClass: String? = nil
  ) {
    self.id = id
    self.dishName = dishName
    self.dishType = dishType
    self.quantity = quantity
    self.price = price
    self.customization = customization
    self.choice = choice
    self.notedOptions = notedOptions
    self.addedBy = addedBy
    self.addedByName = addedByName
    self.addedAt = addedAt
    self.taxClass = taxClass
  }

  /// The limits on price and quantity prevent overflows.
  public var total: Money { Money(minorUnits: price.minorUnits * Int64(quantity)) }
}

/// How a charge is divided among the participants.
public enum Allocation: String, Sendable, CaseIterable {
  /// In proportion to the price of each participant's items.
  case proportional
  /// In equal parts.
  case equal
}

public struct Charge: Sendable, Equatable {
  /// Never negative; a discount is subtracted.
  public var amount: Money
  public var allocation: Allocation
  /// What the amount is calculated from; empty if somebody has set it. Only a tax has rates.
  public var rates: [TaxRate]

  public init(amount: Money, allocation: Allocation, rates: [TaxRate] = []) {
    self.amount = amount
    self.allocation = allocation
    self.rates = rates
  }

  /// Whether nothing is added, whatever the order contains.
  public var isNone: Bool { amount == .zero && rates.isEmpty }
}

/// The charges of an order.
public struct Charges: Sendable, Equatable {
  public var tax: Charge
  public var delivery: Charge
  public var tip: Charge
  public var discount: Charge
  /// In an order they replace the tax's rates.
  package var taxRules: TaxRules?
  /// Nil until staff change the placed order.
  var fixedAmounts: FixedAmounts?

  public init(
    tax: Charge = Charge(amount: .zero, allocation: .proportional),
    delivery: Charge = Charge(amount: .zero, allocation: .equal),
    tip: Charge = Charge(amount: .zero, allocation: .proportional),
    discount: Charge = Charge(amount: .zero, allocation: .proportional)
  ) {
    self.tax = tax
    self.delivery = delivery
    self.tip = tip
    self.discount = discount
  }

  public var areZero: Bool {
    tax.amount == .zero && delivery.amount == .zero && tip.amount == .zero && discount.amount == .zero
  }

  public var areNone: Bool { areZero && tax.isNone && taxRules == nil }
}

/// How the bill is divided.
public enum Split: Sendable, Equatable {
  case equal
  /// Each participant pays for their own items and their part of the charges.
  case itemized
  /// Amounts that add up to the total.
  case custom([ParticipantID: Money])
  /// Basis points that add up to 10 000.
  case percentage([ParticipantID: Int])
  /// Whole weights, not all zero.
  case shares([ParticipantID: Int])
}

extension Split {
  /// The name in messages and records.
  public var word: StaticString {
    switch self {
    case .equal: "equal"
    case .itemized: "itemized"
    case .custom: "custom"
    case .percentage: "percentage"
    case .shares: "shares"
    }
  }
}

/// What a participant owes.
public struct Share: Sendable, Equatable {
  public let participant: ParticipantID
  public let name: String
  public let amount: Money

  public init(participant: ParticipantID, name: String, amount: Money) {
    self.participant = participant
    self.name = name
    self.amount = amount
  }
}

/// Whose items a participant may change or remove. The owner may change all.
public enum EditingRule: String, Sendable, CaseIterable {
  case everyone, own
}

/// What happens to an order at its deadline.
public enum DeadlineRule: String, Sendable, CaseIterable {
  case expire
  /// The order is placed, if it has items.
  case finalize
}

public struct OrderLimits: Sendable, Equatable {
  public var maxItems: Int
  public var maxParticipants: Int
  /// The maximum total; nil: no limit.
  public var maxTotal: Money?
  /// The maximum price of one participant's items; nil: no limit.
  public var maxPerPerson: Money?
  public var atDeadline: DeadlineRule

  public init(
    maxItems: Int = 500, maxParticipants: Int = 200, maxTotal: Money? = nil, maxPerPerson: Money? = nil,
    atDeadline: DeadlineRule = .expire
  ) {
    self.maxItems = maxItems
    self.maxParticipants = maxParticipants
    self.maxTotal = maxTotal
    self.maxPerPerson = maxPerPerson
    self.atDeadline = atDeadline
  }
}

/// A participant's last change, with what is needed to undo it.
///
/// Indirect, because each turn of a room copies the table of these changes.
public indirect enum ReversibleChange: Sendable, Equatable {
  case added(itemID: String)
  /// The removed item and its position.
  case removed(OrderItem, index: Int)
  /// The item before and after.
  case changed(before: OrderItem, after: OrderItem)
}
