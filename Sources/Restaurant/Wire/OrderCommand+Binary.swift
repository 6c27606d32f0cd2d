import JSONText
public import Ordering
public import RoomCore

/// The encoding of commands between a gateway and a room's owner. Clients' JSON would not do: it cannot express every
/// command, and a command that the rules will refuse must arrive unchanged, with the same fingerprint.
extension OrderCommand: PeerCommand {
  public var bytes: [UInt8] {
    var writer = BinaryWriter()
    write(to: &writer)
    return writer.bytes
  }

  /// Remaining bytes are an error: a command that is not fully understood must not be applied in part.
  public init(bytes: ArraySlice<UInt8>) throws(BinaryError) {
    var reader = BinaryReader(bytes)
    self = try Self.read(from: &reader)
    try reader.end()
  }

  /// Released numbers are never reused.
  private enum Kind: UInt8 {
    case join = 1
    case leave = 2
    case addItem = 3
    case removeItem = 4
    case updateQuantity = 5
    case updateItem = 6
    case updateSplit = 7
    case finalize = 8
    case lock = 9
    case unlock = 10
    case cancel = 11
    case ready = 12
    case removeParticipant = 13
    case transferOwnership = 14
    case setDeadline = 15
    case setLimits = 16
    case setCharges = 17
    case undo = 18
    /// Like `setCharges`, with the tenant's rights.
    case setTenantsCharges = 19
    /// Like `addItem` and `updateItem`, followed by size and options.
    case addChosenItem = 20
    case updateChosenItem = 21
    /// Like `setLimits`, followed by `maxPerPerson` and `atDeadline`.
    case setMoreLimits = 22
    case payFor = 23
    case dismiss = 24
    case setFulfilment = 25
    case takeOver = 26
    case setDietaryNote = 27
    case mergeSeat = 28
  }

  private var kind: Kind {
    switch self {
    case .join: .join
    case .leave: .leave
    case .addItem(let item): item.choice == nil ? .addItem : .addChosenItem
    case .removeItem: .removeItem
    case .updateQuantity: .updateQuantity
    case .updateItem(_, let change): change.choice == nil ? .updateItem : .updateChosenItem
    case .updateSplit: .updateSplit
    case .payFor: .payFor
    case .finalize: .finalize
    case .lock: .lock
    case .unlock: .unlock
    case .cancel: .cancel
    case .ready: .ready
    case .setDietaryNote: .setDietaryNote
    case .removeParticipant: .removeParticipant
    case .mergeSeat: .mergeSeat
    case .transferOwnership: .transferOwnership
    case .setDeadline: .setDeadline
    case .setLimits(let limits):
      limits.maxPerPerson == nil && limits.atDeadline == nil ? .setLimits : .setMoreLimits
    case .setCharges(let charges): charges.isTenants ? .setTenantsCharges : .setCharges
    case .undo: .undo
    case .dismiss: .dismiss
    case .setFulfilment: .setFulfilment
    case .takeOver: .takeOver
    }
  }

  private func write(to writer: inout BinaryWriter) {
    writer.write(byte: kind.rawValue)
    switch self {
    case .join(let join):
      writer.write(join.name)
      writer.write(optional: join.tenant?.value) { $0.write($1) }
      writer.write(optional: join.circle) { $0.write($1) }
      writer.write(optional: join.phone) { $0.write($1) }
      writer.write(join.authority.rawValue)
    case .leave(let removeItems): writer.write(removeItems)
    case .addItem(let item):
      writer.write(optional: item.id) { $0.write($1) }
      writer.write(item.dishName)
      writer.write(optional: item.dishType) { $0.write($1.rawValue) }
      writer.write(item.quantity)
      writer.write(optional: item.price) { $0.write($1) }
      writer.write(optional: item.customization) { $0.write($1) }
      if let choice = item.choice { writer.write(choice) }
    case .removeItem(let id): writer.write(id)
    case .updateQuantity(let id, let quantity):
      writer.write(id)
      writer.write(quantity)
    case .updateItem(let id, let change):
      writer.write(id)
      writer.write(optional: change.dishName) { $0.write($1) }
      writer.write(optional: change.dishType) { $0.write($1.rawValue) }
      writer.write(optional: change.quantity) { $0.write($1) }
      writer.write(optional: change.price) { $0.write($1) }
      writer.write(optional: change.customization) { $0.write($1) }
      if let choice = change.choice { writer.write(choice) }
    case .updateSplit(let split): split.write(to: &writer)
    case .payFor(let guest, let isPaying):
      writer.write(guest.value)
      writer.write(isPaying)
    case .setDietaryNote(let note): writer.write(note)
    case .ready(let isReady): writer.write(isReady)
    case .removeParticipant(let participant, let removeItems):
      writer.write(participant.value)
      writer.write(removeItems)
    case .transferOwnership(let id), .mergeSeat(let id): writer.write(id.value)
    case .setDeadline(let deadline): writer.write(optional: deadline) { $0.write(signed: $1.millis) }
    case .setLimits(let limits):
      writer.write(optional: limits.maxItems) { $0.write(signed: Int64($1)) }
      writer.write(optional: limits.maxParticipants) { $0.write(signed: Int64($1)) }
      writer.write(optional: limits.maxTotal) { $0.write($1) }
      writer.write(optional: limits.editing) { $0.write($1.rawValue) }
      guard kind == .setMoreLimits else { break }
      writer.write(optional: limits.maxPerPerson) { $0.write($1) }
      writer.write(optional: limits.atDeadline) { $0.write($1.rawValue) }
    case .setCharges(let charges):
      for charge in [charges.tax, charges.delivery, charges.tip, charges.discount] {
        writer.write(optional: charge) { writer, charge in
          writer.write(charge.amount)
          writer.write(optional: charge.allocation) { $0.write($1.rawValue) }
        }
      }
    case .finalize(let kitchenOrders, let seen):
      writer.write(kitchenOrders.rawValue)
      writer.write(optional: seen) { $0.write(signed: $1.number) }
    case .setFulfilment(let fulfilment, let delivery):
      writer.write(fulfilment.type.rawValue)
      writer.write(optional: fulfilment.wantedAt) { $0.write(signed: $1.millis) }
      writer.write(signed: fulfilment.minimum.minorUnits)
      writer.write(optional: fulfilment.contact) { $0.write($1) }
      writer.write(fulfilment.isComplete)
      writer.write(signed: delivery.amount.minorUnits)
      writer.write(delivery.allocation.rawValue)
    case .lock, .unlock, .cancel, .undo, .dismiss, .takeOver: break
    }
  }

  private static func read(from reader: inout BinaryReader) throws(BinaryError) -> OrderCommand {
    let byte = try reader.byte()
    guard let kind = Kind(rawValue: byte) else { throw BinaryError("\(byte) is no command") }
    switch kind {
    case .join:
      return try .join(
        Join(
          name: reader.text(), tenant: reader.optionalText().map { TenantID($0) }, circle: reader.optionalText(),
          phone: reader.optionalText(), authority: reader.word(JoinAuthority.self)))
    case .leave: return .leave(removeItems: try reader.flag())
    case .addItem, .addChosenItem:
      var item = try NewItem(from: &reader)
      if kind == .addChosenItem { item.choice = try reader.choice() }
      return .addItem(item)
    case .removeItem: return .removeItem(id: try reader.text())
    case .updateQuantity: return try .updateQuantity(id: reader.text(), quantity: reader.decimal())
    case .updateItem, .updateChosenItem:
      let id = try reader.text()
      var change = try ItemChange(from: &reader)
      if kind == .updateChosenItem { change.choice = try reader.choice() }
      return .updateItem(id: id, change)
    case .updateSplit: return .updateSplit(try SplitRequest(from: &reader))
    case .payFor: return try .payFor(ParticipantID(reader.text()), isPaying: reader.flag())
    case .finalize:
      let kitchenOrders = try reader.word(KitchenOrders.self)
      let seen = try reader.optional { (reader) throws(BinaryError) in SequenceNumber(try reader.signed()) }
      return .finalize(kitchenOrders, seen: seen)
    case .lock: return .lock
    case .unlock: return .unlock
    case .cancel: return .cancel
    case .setDietaryNote: return .setDietaryNote(try reader.text())
    case .ready: return .ready(try reader.flag())
    case .removeParticipant:
      return try .removeParticipant(ParticipantID(reader.text()), removeItems: reader.flag())
    case .mergeSeat: return .mergeSeat(ParticipantID(try reader.text()))
    case .transferOwnership: return .transferOwnership(to: ParticipantID(try reader.text()))
    case .setDeadline: return .setDeadline(try reader.optionalTime())
    case .setLimits: return .setLimits(try LimitsRequest(from: &reader))
    case .setMoreLimits:
      var limits = try LimitsRequest(from: &reader)
      limits.maxPerPerson = try reader.optionalDecimal()
      limits.atDeadline = try reader.optionalWord(DeadlineRule.self)
      return .setLimits(limits)
    case .setCharges, .setTenantsCharges:
      return try .setCharges(
        ChargesRequest(
          tax: reader.optionalCharge(), delivery: reader.optionalCharge(), tip: reader.optionalCharge(),
          discount: reader.optionalCharge(), isTenants: kind == .setTenantsCharges))
    case .undo: return .undo
    case .dismiss: return .dismiss
    case .setFulfilment:
      let fulfilment = try Fulfilment(
        type: reader.word(OrderType.self), wantedAt: reader.optionalTime(), minimum: Money(minorUnits: reader.signed()),
        contact: reader.optionalText(), isComplete: reader.flag())
      let delivery = try Charge(amount: Money(minorUnits: reader.signed()), allocation: reader.word(Allocation.self))
      return .setFulfilment(fulfilment, delivery: delivery)
    case .takeOver: return .takeOver
    }
  }
}

extension OrderCommand.NewItem {
  fileprivate init(from reader: inout BinaryReader) throws(BinaryError) {
    try self.init(
      id: reader.optionalText(), dishName: reader.text(), dishType: reader.optionalWord(DishType.self),
      quantity: reader.decimal(), price: reader.optionalDecimal(), customization: reader.optionalText())
  }
}

extension OrderCommand.ItemChange {
  fileprivate init(from reader: inout BinaryReader) throws(BinaryError) {
    try self.init(
      dishName: reader.optionalText(), dishType: reader.optionalWord(DishType.self),
      quantity: reader.optionalDecimal(), price: reader.optionalDecimal(), customization: reader.optionalText())
  }
}

extension OrderCommand.LimitsRequest {
  fileprivate init(from reader: inout BinaryReader) throws(BinaryError) {
    let maxItems = try reader.optional { (reader) throws(BinaryError) in Int(try reader.signed()) }
    let maxParticipants = try reader.optional { (reader) throws(BinaryError) in Int(try reader.signed()) }
    let maxTotal = try reader.optionalDecimal()
    self.init(
      maxItems: maxItems, maxParticipants: maxParticipants, maxTotal: maxTotal,
      editing: try reader.optionalWord(EditingRule.self))
  }
}

extension OrderCommand.SplitRequest {
  private enum Kind: UInt8 {
    case equal = 1
    case itemized = 2
    case custom = 3
    case percentage = 4
    case shares = 5
    case rememberedEqual = 6
    case rememberedItemized = 7
  }

  fileprivate func write(to writer: inout BinaryWriter) {
    switch self {
    case .equal: writer.write(byte: Kind.equal.rawValue)
    case .itemized: writer.write(byte: Kind.itemized.rawValue)
    case .remembered(let isEqual): writer.write(byte: (isEqual ? Kind.rememberedEqual : .rememberedItemized).rawValue)
    case .custom(let parts): writer.write(parts, as: Kind.custom.rawValue)
    case .percentage(let parts): writer.write(parts, as: Kind.percentage.rawValue)
    case .shares(let parts): writer.write(parts, as: Kind.shares.rawValue)
    }
  }

  fileprivate init(from reader: inout BinaryReader) throws(BinaryError) {
    let byte = try reader.byte()
    switch Kind(rawValue: byte) {
    case .equal: self = .equal
    case .itemized: self = .itemized
    case .rememberedEqual: self = .remembered(isEqual: true)
    case .rememberedItemized: self = .remembered(isEqual: false)
    case .custom: self = .custom(try reader.parts())
    case .percentage: self = .percentage(try reader.parts())
    case .shares: self = .shares(try reader.parts())
    case nil: throw BinaryError("\(byte) is no split")
    }
  }
}

extension BinaryWriter {
  fileprivate mutating func write(_ number: DecimalNumber) {
    write(signed: number.significand)
    write(signed: Int64(number.exponent))
  }

  fileprivate mutating func write(_ choice: DishChoice) {
    write(optional: choice.size) { $0.write($1) }
    write(count: choice.options.count)
    for option in choice.options {
      write(optional: option.group) { $0.write($1) }
      write(option.name)
    }
  }

  /// Sorted by bytes, so that equal splits have equal encodings.
  fileprivate mutating func write(_ parts: [ParticipantID: DecimalNumber], as kind: UInt8) {
    write(byte: kind)
    write(count: parts.count)
    for (participant, number) in parts.sorted(by: { $0.key.value.utf8.lexicographicallyPrecedes($1.key.value.utf8) }) {
      write(participant.value)
      write(number)
    }
  }
}

extension BinaryReader {
  fileprivate mutating func optionalText() throws(BinaryError) -> String? {
    try optional { (reader) throws(BinaryError) in try reader.text() }
  }

  fileprivate mutating func optionalTime() throws(BinaryError) -> Timestamp? {
    try optional { (reader) throws(BinaryError) in Timestamp(millis: try reader.signed()) }
  }

  fileprivate mutating func choice() throws(BinaryError) -> DishChoice {
    var choice = DishChoice(size: try optionalText())
    for _ in 0..<(try count()) {
      choice.options.append(try DishChoice.Option(group: optionalText(), name: text()))
    }
    return choice
  }

  fileprivate mutating func word<Word: RawRepresentable<String>>(_: Word.Type) throws(BinaryError) -> Word {
    let text = try text(maxBytes: 64)
    guard let word = Word(rawValue: text) else { throw BinaryError("'\(text)' is no \(Word.self)") }
    return word
  }

  fileprivate mutating func optionalWord<Word: RawRepresentable<String>>(_: Word.Type) throws(BinaryError) -> Word? {
    try optional { (reader) throws(BinaryError) in try reader.word(Word.self) }
  }

  /// Accepts only the normal form: significands without trailing zeros, as in `DecimalNumber`.
  fileprivate mutating func decimal() throws(BinaryError) -> DecimalNumber {
    let significand = try signed()
    let exponent = Int(try signed())
    guard significand == 0 ? exponent == 0 : !significand.isMultiple(of: 10) else {
      throw BinaryError("\(significand) × 10^\(exponent) is not the shortest form of a number")
    }
    return DecimalNumber(significand: significand, exponent: exponent)
  }

  fileprivate mutating func optionalDecimal() throws(BinaryError) -> DecimalNumber? {
    try optional { (reader) throws(BinaryError) in try reader.decimal() }
  }

  fileprivate mutating func optionalCharge() throws(BinaryError) -> OrderCommand.ChargesRequest.Charge? {
    try optional { (reader) throws(BinaryError) in
      try OrderCommand.ChargesRequest.Charge(
        amount: reader.decimal(), allocation: reader.optionalWord(Allocation.self))
    }
  }

  fileprivate mutating func parts() throws(BinaryError) -> [ParticipantID: DecimalNumber] {
    var parts: [ParticipantID: DecimalNumber] = [:]
    for _ in 0..<(try count()) {
      let participant = ParticipantID(try text())
      guard parts.updateValue(try decimal(), forKey: participant) == nil else {
        throw BinaryError("a participant has two parts")
      }
    }
    return parts
  }
}
