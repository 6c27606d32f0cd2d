import JSONText
package import RoomCore

extension Decision {
  func updateSplit(_ request: OrderCommand.SplitRequest) throws(OrderRejection) -> [OrderEvent] {
    try requireUnlocked()
    let split = try OrderLogic.split(request, of: order)
    // If everybody has a part of their own, nobody can pay for others.
    let payers = split == .equal || split == .itemized ? order.payers : [:]
    let isRemembered = if case .remembered = request { true } else { false }
    if split == order.split, payers == order.payers, isRemembered == order.excludesOnlookers { return [.unchanged] }
    return [.splitUpdated(split, payers: payers, excludesOnlookers: isRemembered)]
  }

  func pay(for id: ParticipantID, _ isPaying: Bool) throws(OrderRejection) -> [OrderEvent] {
    try requireUnlocked()
    _ = try participant(id)
    let payers = OrderLogic.payers(order.payers, after: actor.id, paysFor: id, isPaying)
    if payers == order.payers { return [.unchanged] }
    return [.splitUpdated(order.split, payers: payers, excludesOnlookers: order.excludesOnlookers)]
  }
}

extension OrderLogic {
  /// Who pays for whom after somebody has begun or ceased to pay for a guest. There are no chains.
  package static func payers(
    _ before: [ParticipantID: ParticipantID], after payer: ParticipantID, paysFor guest: ParticipantID, _ isPaying: Bool
  ) -> [ParticipantID: ParticipantID] {
    var payers = before
    payers[guest] = nil
    guard isPaying, guest != payer else { return payers }
    payers[payer] = nil
    // Those they paid for are taken over, too.
    for (other, former) in payers where former == guest { payers[other] = payer }
    payers[guest] = payer
    return payers
  }

  /// The requested split, if it fits the order.
  ///
  /// Custom amounts may be given later. Until they are, and whenever they do not add up to the total, there are no
  /// shares and the order cannot be finalized.
  public static func split(
    _ request: OrderCommand.SplitRequest, of order: CollaborativeOrder
  ) throws(OrderRejection) -> Split {
    try split(request, among: order.participants.map(\.id), of: order.total, in: order.currency)
  }

  package static func split(
    _ request: OrderCommand.SplitRequest, among people: [ParticipantID], of total: Money, in currency: Currency
  ) throws(OrderRejection) -> Split {
    switch request {
    case .equal: return .equal
    case .itemized: return .itemized
    case .remembered(let isEqual): return isEqual ? .equal : .itemized
    case .custom(let amounts):
      let parts = try parts(amounts, of: people, "data.amounts") { number throws(OrderRejection) in
        try currency.amount(number, "each of data.amounts", atMost: total, else: .invalidSplit)
      }
      if !parts.isEmpty { try require(parts, toBe: total, in: currency) }
      return .custom(parts)
    case .percentage(let percents):
      let parts = try parts(percents, of: people, "data.percentages") { number throws(OrderRejection) in
        try whole(
          number, digits: 2, in: 0...wholeBill,
          "each of data.percentages must be from 0 to 100, with at most 2 decimals")
      }
      let sum = parts.values.reduce(0, +)
      guard sum == wholeBill else {
        throw OrderRejection(
          .invalidSplit, "data.percentages must add up to 100; they come to \(decimalText(Int64(sum), digits: 2))")
      }
      return .percentage(parts)
    case .shares(let weights):
      let parts = try parts(weights, of: people, "data.shares") { number throws(OrderRejection) in
        try whole(
          number, digits: 0, in: 0...maxWeight, "each of data.shares must be a whole number from 0 to \(maxWeight)")
      }
      guard parts.values.contains(where: { $0 > 0 }) else {
        throw OrderRejection(.invalidSplit, "one of data.shares must be above 0")
      }
      return .shares(parts)
    }
  }

  /// In basis points.
  private static let wholeBill = 10_000
  private static let maxWeight = 1_000_000

  private static func parts<Part>(
    _ numbers: [ParticipantID: DecimalNumber], of people: [ParticipantID], _ field: String,
    _ part: (DecimalNumber) throws(OrderRejection) -> Part
  ) throws(OrderRejection) -> [ParticipantID: Part] {
    var rest = numbers
    var parts: [ParticipantID: Part] = [:]
    for person in people {
      guard let number = rest.removeValue(forKey: person) else { continue }
      parts[person] = try part(number)
    }
    guard rest.isEmpty else {
      throw OrderRejection(.invalidSplit, "\(field) may name participants of this order only")
    }
    return parts
  }

  private static func whole(
    _ number: DecimalNumber, digits: Int, in range: ClosedRange<Int>, _ rule: String
  ) throws(OrderRejection) -> Int {
    guard let value = number.scaled(byDigits: digits), range.contains(Int(value)) else {
      throw OrderRejection(.invalidSplit, rule)
    }
    return Int(value)
  }
}

extension Split {
  /// Gives one participant's part to another, so that the sum and the other parts stay the same.
  mutating func movePart(of leaver: ParticipantID, to heir: ParticipantID) {
    guard leaver != heir else { return }
    switch self {
    case .equal, .itemized: break
    case .custom(var parts):
      guard let part = parts.removeValue(forKey: leaver) else { return }
      parts[heir, default: .zero] += part
      self = .custom(parts)
    case .percentage(var parts):
      guard let part = parts.removeValue(forKey: leaver) else { return }
      parts[heir, default: 0] += part
      self = .percentage(parts)
    case .shares(var parts):
      guard let part = parts.removeValue(forKey: leaver) else { return }
      parts[heir, default: 0] += part
      self = .shares(parts)
    }
  }
}
