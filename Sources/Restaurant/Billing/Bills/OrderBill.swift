package import Ordering
package import RecordTypes
package import RoomCore

/// The money of a final order: what each participant owes and has paid, and what goes back.
///
/// Methods only change this value. `Sale.changeBill` calls `settle` after each change.
package struct OrderBill: Versioned, Equatable, Sendable {
  package enum Status: String, Sendable, CaseIterable {
    case open
    /// Nobody owes anything.
    case settled
    /// Nobody has to pay any more.
    case cancelled
  }

  /// That of the collaborative order, or of the sitting.
  package let id: String
  package let tenant: TenantID
  package let room: RoomID
  package let currency: Currency
  package let host: ParticipantID
  package let terms: PaymentTerms
  package internal(set) var status = Status.open
  package internal(set) var vouchedAt: Timestamp?
  /// When the kitchen got the order.
  package internal(set) var placedAt: Timestamp?
  /// When something happens to unpaid shares; nil if nothing does.
  package internal(set) var dueAt: Timestamp?
  private(set) var ledger: Ledger
  package internal(set) var payments: [Payment] = []
  package internal(set) var refunds: [Refund] = []
  package internal(set) var incidents: [Incident] = []
  package let createdAt: Timestamp
  package var updatedAt: Timestamp
  package var version: Int64 = 1

  package init(
    id: String, tenant: TenantID, room: RoomID, currency: Currency, host: ParticipantID, terms: PaymentTerms,
    status: Status = .open, vouchedAt: Timestamp? = nil, placedAt: Timestamp? = nil, dueAt: Timestamp? = nil,
    incidents: [Incident] = [], createdAt: Timestamp, updatedAt: Timestamp, version: Int64 = 1
  ) {
    self.id = id
    ledger = Ledger(of: id)
    self.tenant = tenant
    self.room = room
    self.currency = currency
    self.host = host
    self.terms = terms
    self.status = status
    self.vouchedAt = vouchedAt
    self.placedAt = placedAt
    self.dueAt = dueAt
    self.incidents = incidents
    self.createdAt = createdAt
    self.updatedAt = updatedAt
    self.version = version
  }
}

extension OrderBill {
  /// - Returns: nil if there is nothing to pay.
  package init?(
    of order: CollaborativeOrderRecord, _ shares: [Share], in currency: Currency, host: ParticipantID,
    terms: PaymentTerms, at now: Timestamp
  ) {
    guard shares.contains(where: { $0.amount > .zero }) else { return nil }
    self.init(
      id: order.id, tenant: order.tenant, room: order.room, currency: currency, host: host, terms: terms,
      dueAt: now.advanced(by: terms.time), createdAt: now, updatedAt: now)
    for share in shares {
      post(.due, "\(id)/due/\(share.participant)", share.amount, from: .sales, to: .person(share.participant), at: now)
    }
  }

  /// Completes a stored bill with what other tables have of it.
  package mutating func load(_ parts: (entries: [LedgerEntry], payments: [Payment], refunds: [Refund])) {
    (entries, payments, refunds) = parts
  }

  // MARK: The ledger

  package internal(set) var entries: [LedgerEntry] {
    get { ledger.entries }
    set { ledger = Ledger(of: id, newValue) }
  }

  /// Moves an amount between two accounts.
  ///
  /// - Returns: false if this cause was written before.
  @discardableResult
  mutating func post(
    _ kind: LedgerEntry.Kind, _ cause: String, _ amount: Money, from: Account, to: Account, at now: Timestamp
  ) -> Bool {
    guard amount > .zero, from != to, !ledger.contains(cause: cause) else { return false }
    ledger.append(LedgerEntry(cause: cause, kind: kind, account: to, amount: amount, at: now))
    ledger.append(LedgerEntry(cause: cause, kind: kind, account: from, amount: .zero - amount, at: now))
    return true
  }

  /// Moves a negative amount the other way.
  mutating func postSigned(
    _ kind: LedgerEntry.Kind, _ cause: String, _ amount: Money, from: Account, to: Account, at now: Timestamp
  ) {
    post(kind, cause, amount, from: from, to: to, at: now)
    post(kind, cause, .zero - amount, from: to, to: from, at: now)
  }

  package func sum(_ isCounted: (LedgerEntry) -> Bool) -> Money {
    entries.reduce(.zero) { isCounted($1) ? $0 + $1.amount : $0 }
  }

  func sum(in account: Account, _ isCounted: (LedgerEntry) -> Bool) -> Money {
    ledger.positions(in: account).reduce(.zero) { isCounted(entries[$1]) ? $0 + entries[$1].amount : $0 }
  }

  /// Everybody who had to pay or has paid.
  package var people: [ParticipantID] { ledger.people }

  /// What a participant has to pay in all, with what they cover for others.
  package func share(of person: ParticipantID) -> Money { ledger.totals(of: person).share }

  /// A participant's share by the order, before covers and corrections.
  func due(of person: ParticipantID) -> Money { sum(in: .person(person)) { $0.kind == .due } }

  /// What a participant has paid and not got back.
  package func paid(by person: ParticipantID) -> Money { ledger.totals(of: person).paid }

  /// What a participant has got back.
  package func refunded(to person: ParticipantID) -> Money {
    sum(in: .person(person)) { $0.kind == .refund }
  }

  package func owed(by person: ParticipantID) -> Money { max(.zero, share(of: person) - paid(by: person)) }

  /// The positions of somebody's entries since they last owed nothing. A payment that was undone has ended no debt.
  func debtPositions(of person: ParticipantID, before end: Int = .max) -> [Int] {
    var (balance, positions) = (Money.zero, [Int]())
    for position in ledger.positions(in: .person(person))
    where position < end && !ledger.isUndonePayment(entries[position]) {
      balance += entries[position].amount
      if balance > .zero { positions.append(position) } else { positions = [] }
    }
    return positions
  }

  package var owed: Money { people.reduce(.zero) { $0 + owed(by: $1) } }

  /// What the restaurant keeps if all shares are paid, before fees.
  var earned: Money { .zero - sum(in: .sales) { _ in true } }

  // MARK: What the host may do

  /// The kitchen begins, and unpaid shares become the host's in the end.
  package mutating func vouch(at now: Timestamp) throws(RecordRejection) {
    guard terms.start == .vouched else {
      throw RecordRejection(.invalidTransition, "this restaurant's kitchen does not begin because somebody vouches")
    }
    if vouchedAt == nil { vouchedAt = now }
  }

  // MARK: Cancelling

  /// Nobody has to pay any more. `settle` then sends everybody's money back.
  package mutating func cancel(at now: Timestamp) {
    let cause = "\(id)/cancelled/\(version)"
    beforeWriteOff(at: now) { bill in
      for person in bill.people { bill.waive(bill.share(of: person), of: person, cause, at: now) }
    }
    dueAt = nil
  }

  /// Takes back a part of the bill because a placed order was cancelled.
  ///
  /// - Parameter person: who has to pay this order; nil if it is everybody's.
  mutating func waive(order: PlacedOrder, of person: ParticipantID?, at now: Timestamp) {
    beforeWriteOff(at: now) { $0.waiveShares(in: order, of: person, at: now) }
  }

  private mutating func waiveShares(in order: PlacedOrder, of person: ParticipantID?, at now: Timestamp) {
    let cause = "\(order.id)/cancelled/\(version)"
    var rest = order.total
    // What somebody pays for others is not cancelled with their own order.
    let others = covers.reduce(Money.zero) { $1.payer == person ? $0 + self.rest(of: $1) : $0 }
    for payer in person.map({ [$0] }) ?? people {
      let part = min(rest, share(of: payer) - others)
      if waive(part, of: payer, cause, at: now) { rest -= part }
    }
    for cover in covers where cover.guest == person {
      let part = min(rest, self.rest(of: cover), share(of: cover.payer))
      post(
        .correction, "\(cause)/\(cover.payer)\(Self.mark(for: cover.guest))", part, from: .person(cover.payer),
        to: .sales, at: now)
      rest -= part
    }
  }

  /// A cancelled order counts again.
  ///
  /// - Parameter person: who has to pay this order; nil if it is everybody's.
  mutating func restore(order: PlacedOrder, of person: ParticipantID?, at now: Timestamp) {
    for payer in people {
      let waived = sum(in: .person(payer)) { $0.cause.hasPrefix("\(order.id)/cancelled/") }
      let mark = person.flatMap { $0 == payer ? nil : Self.mark(for: $0) } ?? ""
      post(
        .correction, "\(order.id)/cancelled/\(version)/\(payer)/back\(mark)", .zero - waived, from: .sales,
        to: .person(payer), at: now)
      returnUnfundedCovers(of: person, by: payer, atMost: .zero - waived, at: now)
    }
  }

  @discardableResult
  private mutating func waive(
    _ amount: Money, of person: ParticipantID, _ cause: String, at now: Timestamp
  ) -> Bool {
    post(.correction, "\(cause)/\(person)", amount, from: .person(person), to: .sales, at: now)
  }

  // MARK: Time

  /// Decides about shares that are not paid in time.
  ///
  /// - Parameter isCertain: whether the providers have told about all open payments.
  mutating func expire(at now: Timestamp, isCertain: Bool = true) {
    guard let end = dueAt, end <= now else { return }
    // Nobody could pay while the servers were down.
    if end.advanced(by: Self.longestDelay) < now {
      dueAt = now.advanced(by: terms.time)
      return
    }
    // Nobody loses their order because staff have not looked yet, or a provider does not answer.
    if !isCertain || payments.contains(where: { $0.isUnderReview(at: now) }) {
      dueAt = now.advanced(by: Self.patience)
      return
    }
    let late = people.filter { hasDeadline($0) }
    guard !late.isEmpty else {
      dueAt = nil
      return
    }
    if placedAt == nil, terms.unpaid == .cancel || late == [host] { return cancel(at: now) }
    for person in late { cover(person, at: now) }
    // The host has the same time again.
    dueAt = placedAt == nil ? now.advanced(by: terms.time) : nil
  }

  /// Who has chosen the till pays when they get there.
  package func paysAtTill(_ person: ParticipantID) -> Bool {
    terms.isOnHandover || payments.contains { $0.participant == person && $0.method == .cash && $0.status == .open }
  }

  package func hasDeadline(_ person: ParticipantID) -> Bool { owed(by: person) > .zero && !paysAtTill(person) }

  private static let patience = Duration.seconds(300)
  /// A worker looks every second.
  private static let longestDelay = Duration.seconds(60)

  /// Brings refunds and status up to date after any change.
  ///
  /// - Parameter refundDelay: how long refunds wait, because the change may be a mistake.
  /// - Returns: whether the kitchen now gets the order.
  mutating func settle(at now: Timestamp, refundDelay: Duration = .zero) -> Bool {
    let isRepriced = entries.last { !isWriteOff($0) }?.kind == .due
    beforeWriteOff(at: now) { $0.settleSurpluses(at: now, refundDelay: refundDelay) }
    let before = status
    status = earnedStatus
    if status != .open { dueAt = nil }
    // Somebody has taken back a payment, or a cancellation. A dearer dish has no deadline, or it would become the host's.
    if status == .open, before != .open, !terms.isOfSitting, !isRepriced { dueAt = now.advanced(by: terms.time) }
    guard placedAt == nil, status != .cancelled, mayBegin else { return false }
    placedAt = now
    return true
  }

  /// The status that the entries have led to.
  var earnedStatus: Status {
    if people.allSatisfy({ share(of: $0) == .zero }), writtenOff == .zero { return .cancelled }
    return owed == .zero ? .settled : .open
  }

  private var mayBegin: Bool {
    switch terms.start {
    case .finalized: true
    case .paid: owed == .zero
    case .vouched: owed == .zero || vouchedAt != nil
    }
  }
}
