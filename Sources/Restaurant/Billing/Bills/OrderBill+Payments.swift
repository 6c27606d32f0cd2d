import JSONText
import Ordering
package import RecordTypes
package import RoomCore

extension OrderBill {
  /// A payment of all that a participant owes. Who asks again gets the same one, so that nobody pays twice by mistake.
  ///
  /// - Parameters:
  ///   - id: for a new payment.
  ///   - isTest: whether the provider's keys are for tests.
  /// - Throws: `nothing_owed`.
  package mutating func beginPayment(
    by person: ParticipantID, with method: PaymentMethod, id: String, isTest: Bool = false, at now: Timestamp
  ) throws(RecordRejection) -> Payment {
    let owed = owed(by: person)
    guard owed > .zero else { throw .nothingOwedByParticipant }
    // Live keys do not find the page of a test.
    for test in payments where test.method == method && test.isTest && !isTest && test.status == .open {
      try changePayment(test.id, at: now) { $0.end() }
    }
    if let known = openPayment(by: person, method, at: now) { return known }
    let payment = Payment(
      id: id, participant: person, method: method, amount: owed, status: .open,
      askAt: method.hasProvider ? now.advanced(by: Self.firstQuestion) : nil, isTest: isTest, createdAt: now,
      updatedAt: now)
    payments.append(payment)
    return payment
  }

  /// Later than most messages come.
  static let firstQuestion = Duration.seconds(60)

  /// The payment with which a participant can pay what they owe now.
  package func openPayment(by person: ParticipantID, _ method: PaymentMethod, at now: Timestamp) -> Payment? {
    payments.last { payment in
      payment.participant == person && payment.method == method && payment.amount == owed(by: person)
        && [.open, .claimed].contains(payment.status) && !payment.isTooOld(at: now)
    }
  }

  /// - Throws: `payment_not_found`.
  package func payment(_ id: String) throws(RecordRejection) -> Payment {
    guard let payment = payments.first(where: { $0.id == id }) else {
      throw RecordRejection(.paymentNotFound, "there is no such payment")
    }
    return payment
  }

  package mutating func changePayment(
    _ id: String, at now: Timestamp, _ change: (inout Payment) throws(RecordRejection) -> Void
  ) throws(RecordRejection) {
    guard let index = payments.firstIndex(where: { $0.id == id }) else {
      throw RecordRejection(.paymentNotFound, "there is no such payment")
    }
    var payment = payments[index]
    try change(&payment)
    if payment != payments[index] { payment.updatedAt = now }
    payments[index] = payment
  }

  /// The guest says that they have paid, with the bank's reference.
  package mutating func claim(_ id: String, reference: String, at now: Timestamp) throws(RecordRejection) {
    try changePayment(id, at: now) { payment throws(RecordRejection) in
      guard payment.method == .upi, payment.status != .paid else {
        throw RecordRejection(.invalidTransition, "only an open UPI payment has a reference")
      }
      payment.reference = reference
      payment.status = .claimed
    }
  }

  /// Staff have found the money of a UPI payment.
  package mutating func confirm(_ id: String, at now: Timestamp) throws(RecordRejection) {
    let payment = try payment(id)
    guard !payment.method.hasProvider else {
      throw RecordRejection(.invalidTransition, "the provider confirms this payment")
    }
    guard !ledger.contains(cause: "payment/\(id)/back") else {
      throw RecordRejection(.invalidTransition, "this payment was taken back; begin another one")
    }
    guard payment.status != .paid else { return }
    try changePayment(id, at: now) { $0.status = .paid }
    post(
      .payment, "payment/\(id)", payment.amount, from: .person(payment.participant), to: .money(payment.method), at: now
    )
  }

  /// Staff have not found the money, or have confirmed it by mistake.
  package mutating func reject(_ id: String, at now: Timestamp) throws(RecordRejection) {
    let payment = try payment(id)
    guard !payment.method.hasProvider else {
      throw RecordRejection(.invalidTransition, "the provider decides about this payment")
    }
    guard !refunds.contains(where: { $0.payment == id && $0.status == .done }) else {
      throw RecordRejection(.invalidTransition, "this payment was paid back")
    }
    if payment.status == .paid {
      post(
        .payment, "payment/\(id)/back", payment.amount, from: .money(payment.method), to: .person(payment.participant),
        at: now)
      postSigned(.fee, "rounding/\(id)/back", rounding(of: payment), from: .money(.cash), to: .fees, at: now)
      undoTips(.tillTip(payment: id), of: payment.participant, at: now)
      let payer = payment.participant
      returnCovers(covers(tagged: .payment(id), by: payer), as: .payment(id), atMost: owed(by: payer), at: now)
      if payer == .table {
        returnCovers(covers(tagged: .surplus, by: payer), as: .surplus, atMost: tableShortfall, at: now)
      }
    }
    try changePayment(id, at: now) { $0.status = .ended }
    // Its money may have stood in for a payment that was undone before.
    if payment.status == .paid {
      returnUnfundedCovers(of: nil, by: payment.participant, atMost: payment.amount, at: now)
    }
  }

  /// A provider confirms a payment.
  ///
  /// - Parameters:
  ///   - checkout: the provider's page, which belongs to a payment of this bill.
  ///   - reference: the provider's id of the payment.
  ///   - isAnswer: whether the provider has told all about the page. A message leaves out refunds.
  mutating func paid(
    at checkout: String, _ reference: String, _ amount: Money, fee: Money?, isAnswer: Bool = true, at now: Timestamp
  ) throws(RecordRejection) {
    guard var payment = payments.first(where: { $0.checkout == checkout }) else { return }
    let cause = "\(payment.method.rawValue)/\(reference)"
    if payment.status == .paid, payment.reference != reference {
      // Somebody has paid twice on the same page.
      let id = shortDigest(cause)
      if let known = payments.first(where: { $0.id == id }) {
        payment = known
      } else {
        payment = Payment(
          id: id, participant: payment.participant, method: payment.method, amount: amount, status: .open,
          isTest: payment.isTest, createdAt: now, updatedAt: now)
        payments.append(payment)
      }
    }
    try changePayment(payment.id, at: now) { payment in
      if isAnswer, fee != nil {
        payment.askAt = nil
      } else if payment.status != .paid, payment.checkout != nil {
        payment.askAt = payment.askAt ?? now.advanced(by: Self.firstQuestion)
      }
      // The ledger keeps the first amount, in which earlier releases have included a fee that the payer has borne.
      if payment.status != .paid { payment.amount = amount }
      payment.status = .paid
      payment.reference = reference
    }
    let method = Account.money(payment.method)
    post(.payment, cause, amount, from: .person(payment.participant), to: method, at: now)
    if let fee { postSigned(.fee, "\(cause)/fee", fee, from: method, to: .fees, at: now) }
  }

  /// A provider confirms a payment in another currency than the bill's. It does not count, and staff must know of it.
  mutating func paid(
    at checkout: String, _ reference: String, _ amount: Money, in other: Currency, at now: Timestamp
  ) throws(RecordRejection) {
    guard let payment = payments.first(where: { $0.checkout == checkout }),
      !incidents.contains(where: { $0.reference == reference })
    else { return }
    incidents.append(
      Incident(
        id: shortDigest("\(payment.method.rawValue)/\(reference)"), kind: .otherCurrency, payment: payment.id,
        amount: amount, currency: other, reference: reference))
    guard payment.status != .paid else { return }
    try changePayment(payment.id, at: now) { payment in
      payment.end()
      payment.reference = reference
    }
  }

  /// Lets a worker close the providers' pages whose money has been needed until this change. A refund costs their fee.
  ///
  /// - Parameter delay: how long the change can be taken back.
  mutating func closePages(since old: OrderBill, at now: Timestamp, delay: Duration) {
    let time = now.advanced(by: delay)
    for (index, payment) in payments.enumerated()
    where payment.status == .open && payment.checkout != nil && old.needsMoney(from: payment.participant)
      && !needsMoney(from: payment.participant)
    {
      payments[index].askAt = time
    }
  }

  /// The next question comes after as long as the payment is old, and after a day none.
  package mutating func postponeQuestion(
    _ id: String, at now: Timestamp, until limit: Duration
  ) throws(RecordRejection) {
    try changePayment(id, at: now) { payment in
      let age = Duration.milliseconds(now.millis - payment.createdAt.millis)
      payment.askAt = age < limit ? now.advanced(by: max(age, .seconds(60))) : nil
      if age >= limit, payment.status == .open { payment.status = .ended }
    }
  }

  /// Nobody can pay at this checkout any more.
  mutating func ended(at checkout: String, at now: Timestamp) throws(RecordRejection) {
    for payment in payments where payment.checkout == checkout && payment.status == .open {
      try changePayment(payment.id, at: now) { $0.end() }
    }
  }
}

extension Payment {
  fileprivate mutating func end() {
    status = .ended
    askAt = nil
  }

  /// Whether the provider's page is closed, or would close too soon because it was never created.
  fileprivate func isTooOld(at now: Timestamp) -> Bool {
    let time = checkout == nil ? CheckoutRequest.latestStart : CheckoutRequest.openTime
    return method.hasProvider && now >= createdAt.advanced(by: time)
  }
}
