import Ordering
import RoomCore
import TestSupport
import Testing

@testable import Billing
@testable import RecordTypes

@Suite("Bills to which anything happens in any order")
struct RandomBillTests: BillTesting {
  /// A bill, and what has really happened at its providers.
  private struct World: BillTesting {
    var random: SplitMix64
    var bill: OrderBill
    /// Whether messages come at once, and nobody causes a second refund of the same money by hand or at the bank.
    let isOrderly: Bool
    var minute: Int64 = 0
    var names = 0
    var payments: [Payment] = []
    var refunds: [ProviderRefund] = []
    var disputes: [ProviderDispute] = []
    /// Everything that providers have said. It may come again at any time.
    var messages: [PaymentFact] = []

    var now: Timestamp { Self.at(minute) }

    mutating func name() -> String {
      names += 1
      return "n\(names)"
    }

    mutating func one<Element>(of elements: [Element]) -> Element? { elements.isEmpty ? nil : random.pick(elements) }

    mutating func change(isRound: Bool = false, _ change: (inout OrderBill, Timestamp) throws -> Void) throws {
      let (now, wasCancelled, placedAt) = (self.now, bill.status == .cancelled && !isRound, bill.placedAt)
      try bill.apply(at: now) { try change(&$0, now) }
      var again = bill
      _ = again.settle(at: now)
      try #require(again == bill, "settling again changes something")
      try #require(bill.faults == [])
      try #require(!bill.terms.isOfSitting || bill.dueAt == nil, "a table has a deadline")
      try #require(
        !wasCancelled || bill.status == .cancelled && bill.placedAt == placedAt, "it is not cancelled any more")
      for person in bill.people {
        try #require(bill.share(of: person) >= .zero && bill.paid(by: person) >= .zero)
        let isExcused = bill.sum { $0.account == .person(person) && bill.isWriteOff($0) } != .zero
        try #require(!isExcused || bill.surplus(of: person) == .zero, "\(person) gets back what was written off")
        let waiting = bill.refundTotal { $0.participant == person && $0.canBeWithdrawn }
        let sent = bill.refundTotal { $0.participant == person && $0.status == .sent }
        try #require(waiting <= max(.zero, bill.surplus(of: person) - sent), "\(person) is to get too much back")
        let isTold = bill.tasks.contains { $0.kind == .paidTwice && $0.payment.participant == person }
        try #require(isTold == (bill.paidTwice(to: person) > bill.kept(by: person)))
      }
      try #require(!bill.refunds.contains { $0.canBeWithdrawn && bill.isDisputed($0.payment) })
    }

    mutating func hear(_ fact: PaymentFact) throws {
      let placedAt = bill.placedAt
      try change { try $0.learn(fact, at: $1) }
      if case .refund(let refund) = fact, refund.state == .done {
        try #require(bill.placedAt == placedAt, "a refund has placed the order")
      }
    }

    mutating func tell(_ fact: PaymentFact) throws {
      messages.append(fact)
      if isOrderly || random.once(in: 2) { try hear(fact) }
    }

    // MARK: Providers

    func sentBack(_ payment: Payment, _ isCounted: (ProviderRefund.State) -> Bool) -> Money {
      refunds.reduce(.zero) { $1.payment == payment.reference && isCounted($1.state) ? $0 + $1.amount : $0 }
    }

    func taken(_ payment: Payment) -> Money { disputes.first { $0.payment == payment.reference }?.taken ?? .zero }

    func left(_ payment: Payment) -> Money {
      payment.amount - sentBack(payment) { $0 == .done || $0 == .pending } - taken(payment)
    }

    func isDisputed(_ payment: Payment) -> Bool {
      disputes.contains { $0.payment == payment.reference && $0.state == .open }
    }

    func hasCashBack(_ person: ParticipantID) -> Bool {
      bill.refunds.contains { $0.participant == person && bill.isPaidByHand($0.id) }
    }

    mutating func makeRefund(_ amount: Money, of payment: Payment, for request: String?, isQuick: Bool) throws {
      let refund = ProviderRefund(
        id: name(), payment: payment.reference ?? "", request: request, amount: amount, currency: .inr,
        state: isQuick ? .done : .pending)
      refunds.append(refund)
      try tell(.refund(refund))
    }

    mutating func endRefund(_ index: Int, as state: ProviderRefund.State) throws {
      let old = refunds[index]
      refunds[index] = ProviderRefund(
        id: old.id, payment: old.payment, request: old.request, amount: old.amount, currency: .inr, state: state)
      try tell(.refund(refunds[index]))
    }

    mutating func report(
      dispute id: String, of payment: String, _ amount: Money, _ state: ProviderDispute.State
    ) throws {
      names += 1
      let dispute = ProviderDispute(
        id: id, payment: payment, state: state, amount: amount, taken: state == .won ? .zero : amount, fee: nil,
        currency: .inr, reason: nil, answerBy: nil, at: Timestamp(millis: Int64(names)))
      disputes = disputes.filter { $0.id != id } + [dispute]
      try tell(.dispute(dispute))
    }

    /// What the worker does.
    mutating func send(_ refund: Refund, isRefused: Bool) throws {
      let payment = try #require(payments.first { $0.id == refund.payment })
      let listed = refunds.filter { $0.payment == payment.reference }
      for told in listed { try hear(.refund(told)) }
      guard !listed.contains(where: { $0.request == refund.id || $0.id == refund.reference }) else { return }
      var begun: Refund?
      try change { begun = $0.beginSending(refund.id, at: $1) }
      guard let begun else { return }
      let isDisputed = self.isDisputed(payment)
      if isDisputed || isRefused || begun.amount > left(payment) {
        return try change { $0.refundRefused(begun.id, "refused", isDisputed: isDisputed, at: $1) }
      }
      let isQuick = random.once(in: 2)
      // The request may get lost.
      if !random.once(in: 6) { try makeRefund(begun.amount, of: payment, for: begun.id, isQuick: isQuick) }
    }

    // MARK: Steps

    mutating func step() throws {
      let person = random.pick(Self.people)
      let isRare = random.once(in: 3)
      switch random.below(24) {
      case 0, 1, 2:
        let (method, id) = (random.pick([PaymentMethod.cash, .upi, .stripe, .stripe, .razorpay]), name())
        try change { bill, now in
          let payment = try bill.beginPayment(by: person, with: method, id: id, at: now)
          if method.hasProvider { try bill.changePayment(payment.id, at: now) { $0.checkout = payment.id } }
        }
      case 3, 4, 5, 6: try pay()
      case 9 where isRare: try change { try $0.writeOff(at: $1) }
      case 7, 8, 9: if let message = one(of: messages) { try hear(message) }
      case 10: try change { isRare ? $0.cover(person, at: $1) : $0.expire(at: $1) }
      case 11 where bill.terms.isOfSitting, 19 where bill.terms.isOfSitting: try divide(isRound: !isRare)
      case 11: try change { if isRare { $0.cancel(at: $1) } else { try $0.vouch(at: $1) } }
      case 12: if !isOrderly, let last = bill.payments.last { try change { try $0.reject(last.id, at: $1) } }
      case 13, 14, 15:
        guard let refund = one(of: bill.refunds.filter { $0.sendAt != nil }) else { return }
        guard random.once(in: 4) else { return try send(refund, isRefused: isRare) }
        for _ in 1...3 { try change { $0.refundDelayed(refund.id, "no answer", at: $1) } }
      case 16:
        let open = refunds.indices.filter { refunds[$0].state == .pending || isRare && refunds[$0].state == .done }
        guard let index = one(of: open) else { return }
        try endRefund(index, as: isRare ? .failed(reason: "closed card", isDisputed: false) : .done)
      case 17:
        guard let payment = one(of: payments), left(payment) > .zero, !isDisputed(payment),
          !isOrderly || !hasCashBack(payment.participant)
        else { return }
        let amount = isRare ? Money(minorUnits: 1 + Int64(random.below(Int(left(payment).minorUnits)))) : left(payment)
        let isQuick = random.once(in: 2)
        try makeRefund(amount, of: payment, for: nil, isQuick: isQuick)
      case 18: try dispute(isPartial: isRare)
      case 19, 20: try reprice(person)
      default: if let task = one(of: bill.tasks) { try end(task, isSecondChoice: isRare) }
      }
    }

    /// Staff remove, reduce or replace somebody's dish.
    mutating func reprice(_ person: ParticipantID) throws {
      guard bill.placedAt != nil, bill.status != .cancelled else { return }
      let (due, cause) = (bill.due(of: person), name())
      let new = random.once(in: 3) ? .zero : Money(minorUnits: Int64(random.below(Int(due.minorUnits) + 100)))
      let others = Self.people.filter { $0 != person && $0 != bill.host }
      let before = others.map(bill.share)
      var repriced = bill
      repriced.reprice(by: [person: new - due], cause: cause, at: now)
      try #require(repriced.due(of: person) == new && others.map(repriced.share) == before)
      try change { $0.reprice(by: [person: new - due], cause: cause, at: $1) }
    }

    /// A table orders another round, or divides its total in another way. Even a bill of nothing gets a new round.
    mutating func divide(isRound: Bool) throws {
      let (dues, cause) = (Self.people.map(bill.due), name())
      let new = isRound ? dues.map { $0 + Money(minorUnits: Int64(random.below(300))) } : dues.shuffled(using: &random)
      try change(isRound: isRound) { bill, now in
        for (person, due) in zip(Self.people, new) {
          bill.reprice(by: [person: due - bill.due(of: person)], cause: cause, at: now)
        }
      }
      try #require(Self.people.map(bill.due) == new)
    }

    /// A guest finishes a payment, however late.
    mutating func pay() throws {
      let open = bill.payments.filter { open in open.status == .open && !payments.contains { $0.id == open.id } }
      guard var payment = one(of: open) else { return }
      let id = payment.id
      guard payment.method.hasProvider else { return try change { try $0.confirm(id, at: $1) } }
      let reference = name()
      payment.reference = reference
      payments.append(payment)
      try tell(.paid(checkout: id, payment: reference, amount: payment.amount, currency: .inr, fee: .zero))
    }

    mutating func dispute(isPartial: Bool) throws {
      guard let payment = one(of: payments), let reference = payment.reference else { return }
      if let known = disputes.first(where: { $0.payment == reference }) {
        // A bank may take a decision back.
        guard known.state == .open || known.state == .lost && isPartial else { return }
        let isLost = known.state == .open && random.once(in: 2)
        return try report(dispute: known.id, of: reference, known.amount, isLost ? .lost : .won)
      }
      guard !isOrderly || left(payment) == payment.amount && !hasCashBack(payment.participant) else { return }
      let (amount, id) = (isPartial ? Money(minorUnits: 1 + payment.amount.minorUnits / 3) : payment.amount, name())
      try report(dispute: id, of: reference, amount, .open)
    }

    mutating func end(_ task: BillTask, isSecondChoice: Bool) throws {
      let isProviders = bill.refunds.contains { $0.id == task.id && $0.method.hasProvider }
      let isRetried = isProviders && (isSecondChoice || isOrderly && task.kind == .refundStuck)
      try change { bill, now in
        switch task.kind {
        case .checkPayment: try bill.reject(task.id, at: now)
        case .payBack, .refundStuck:
          if isRetried { try bill.retryRefund(task.id, at: now) } else { try bill.refundedByHand(task.id, at: now) }
        case .paidTwice: try bill.endTask(task.id, isSecondChoice ? .kept : .recovered, at: now)
        case .dispute, .disputeLost, .refundFailed, .otherCurrency: try bill.endTask(task.id, .seen, at: now)
        }
      }
    }

    /// The order is cancelled, banks decide, all messages come, and staff do their tasks.
    mutating func finish() throws {
      try change { $0.cancel(at: $1) }
      for dispute in disputes where dispute.state == .open {
        let isLost = random.once(in: 2)
        try report(dispute: dispute.id, of: dispute.payment, dispute.amount, isLost ? .lost : .won)
      }
      for _ in 1...100 {
        for index in refunds.indices where refunds[index].state == .pending { try endRefund(index, as: .done) }
        let known = bill
        for message in messages.shuffled(using: &random) {
          let now = self.now
          try bill.apply(at: now) { try $0.learn(message, at: now) }
        }
        if let refund = bill.refunds.first(where: { $0.sendAt != nil }) {
          try send(refund, isRefused: false)
        } else if bill != known {
          continue
        } else if let task = bill.tasks.first {
          try end(task, isSecondChoice: false)
        } else {
          return
        }
      }
      Issue.record("the bill does not come to rest")
    }
  }

  @Test(
    "no share is negative, everybody gets their money back, and nobody more without a task",
    arguments: 0..<(48 * rounds))
  func walk(seed: Int) throws {
    var random = SplitMix64(seed: UInt64(seed))
    let ofOrder = PaymentTerms(
      start: random.pick(PaymentTerms.Start.allCases), unpaid: random.pick(PaymentTerms.Unpaid.allCases))
    let terms = seed % 4 == 1 ? PaymentTerms(isOfSitting: true) : ofOrder
    let shares = [1, 2, 3].map { Int64(2 + random.below(500) * $0) }
    var world = World(random: random, bill: try Self.bill(shares, terms), isOrderly: seed.isMultiple(of: 3))
    if terms.isOfSitting { world.bill.dueAt = nil }
    try world.change { _, _ in }
    for _ in 0..<90 {
      world.minute += Int64(world.random.below(2))
      do {
        try world.step()
      } catch is RecordRejection {
        // Guests and staff try what they may not do.
      }
    }
    try world.finish()
    let bill = world.bill
    #expect(bill.status == .cancelled && bill.faults == [])
    for method in [PaymentMethod.stripe, .razorpay] {
      let balance = world.payments.filter { $0.method == method }.reduce(Money.zero) { $0 + world.left($1) }
      #expect(bill.balance(.money(method)) == balance.minorUnits)
    }
    for person in Self.people {
      let own = world.payments.filter { $0.participant == person }
      let paid = bill.payments.filter { $0.participant == person && $0.status == .paid }
        .reduce(Money.zero) { $0 + $1.amount }
      let recovered = bill.sum { $0.account == .money(.cash) && $0.kind == .refund && $0.cause.hasSuffix("/\(person)") }
      let byHand = bill.refundTotal { $0.participant == person && bill.isPaidByHand($0.id) }
      let back = own.reduce(byHand - recovered) { $0 + $1.amount - world.left($1) }
      // Staff were told of each lost dispute, and of what went back twice.
      let told = bill.incidentIndices(of: person).map { bill.incidents[$0] }.reduce(bill.kept(by: person)) {
        $0 + bill.lost(in: $1) - bill.credit(for: $1, of: person)
      }
      #expect(back == paid + told)
      if world.isOrderly { #expect(back == paid) }
    }
  }
}
