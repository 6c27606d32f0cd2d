package import Billing
package import JSONText
import Ordering
package import RecordTypes
package import RoomCore
package import Wire

/// Who reads a bill.
package enum BillReader: Sendable, Equatable {
  /// Sees their own payments and refunds.
  case guest(ParticipantID)
  case staff
  /// Also sees the ledger.
  case auditor

  fileprivate func sees(_ participant: ParticipantID) -> Bool {
    switch self {
    case .guest(let guest): guest == participant
    case .staff, .auditor: true
    }
  }

  fileprivate func hasDeadline(in bill: OrderBill) -> Bool {
    if case .guest(let guest) = self, bill.paysAtTill(guest) { return false }
    return bill.people.contains(where: bill.hasDeadline)
  }
}

extension JSONWriter {
  /// - Parameter qr: returns the picture of a QR code; nil: pictures are left out.
  package mutating func bill(_ shown: BillView, for reader: BillReader, qr: ((String) -> String?)? = nil) {
    let (bill, currency) = (shown.bill, shown.bill.currency)
    field("orderId", bill.id)
    field("tenantId", bill.tenant)
    field("sessionId", bill.room.name)
    field("table", shown.table)
    field("status", bill.status.rawValue)
    field("currency", currency.code)
    field("hostId", bill.host.value)
    money("total", bill.people.reduce(.zero) { $0 + bill.share(of: $1) }, currency)
    money("owed", bill.owed, currency)
    if bill.writtenOff > .zero { money("writtenOff", bill.writtenOff, currency) }
    if shown.isFree { field("isFree", true) }
    if shown.cashRounding > .zero { money("cashRounding", shown.cashRounding, currency) }
    field("isPlaced", bill.placedAt != nil)
    field("kitchenBegins", bill.terms.start.rawValue)
    field("unpaid", bill.terms.unpaid.rawValue)
    field("isVouched", bill.vouchedAt != nil)
    if bill.terms.isOfSitting { field("sittingId", bill.id) }
    // Released clients expect a time with every bill that is open.
    if let time = bill.dueAt ?? shown.endsAt { field("dueAt", time.millis) }
    field("hasDeadline", bill.dueAt != nil && reader.hasDeadline(in: bill))
    array("ways", shown.ways) { $0.string($1.rawValue) }
    let (coverers, hasTips) = (bill.coverers, bill.tips > .zero)
    objects("shares", bill.people) { writer, person in
      writer.field("participantId", person.value)
      writer.field("participantName", shown.name(of: person))
      writer.money("share", bill.share(of: person), currency)
      writer.money("paid", bill.paid(by: person), currency)
      writer.money("refunded", bill.refunded(to: person), currency)
      writer.debt(of: person, in: bill)
      writer.field("coveredBy", coverers[person])
      if hasTips { writer.money("tip", bill.tip(of: person), currency) }
      let unpaidTip = hasTips ? bill.unpaidTip(of: person) : .zero
      if unpaidTip > .zero { writer.money("unpaidTip", unpaidTip, currency) }
    }
    objects("payments", bill.payments.filter { reader.sees($0.participant) }) { writer, payment in
      writer.payment(payment, in: bill, qr: qr)
    }
    objects("refunds", bill.refunds.filter { reader.sees($0.participant) }) { writer, refund in
      writer.field("id", refund.id)
      writer.field("participantId", refund.participant.value)
      writer.field("way", refund.method.rawValue)
      writer.money("amount", refund.amount, currency)
      let rounding = bill.rounding(of: refund)
      if rounding != .zero { writer.money("rounding", rounding, currency) }
      writer.field("status", refund.status == .sent ? Refund.Status.open.rawValue : refund.status.rawValue)
      writer.field("byHand", refund.isByHand)
      if bill.isPaidByHand(refund.id) { writer.field("isPaidByHand", true) }
      if reader != .guest(refund.participant) { writer.field("reason", refund.reason) }
      writer.field("updatedAt", refund.updatedAt.millis)
    }
    if reader == .staff || reader == .auditor { incidents(of: bill) }
    if reader == .auditor {
      objects("entries", bill.entries) { writer, entry in
        writer.field("at", entry.at.millis)
        writer.field("kind", entry.kind.rawValue)
        writer.field("cause", entry.cause)
        writer.field("account", entry.account.text)
        if case .person(let person) = entry.account { writer.field("participantName", shown.name(of: person)) }
        writer.money("amount", entry.amount, currency)
      }
    }
    times(bill.createdAt, bill.updatedAt, bill.version)
  }

  /// The fields about what needs staff, or has.
  mutating func debt(of person: ParticipantID, in bill: OrderBill) {
    money("owed", bill.owed(by: person), bill.currency)
    let claimed = bill.claimedDebt(of: person)
    if claimed > .zero { money("claimed", claimed, bill.currency) }
  }

  private mutating func incidents(of bill: OrderBill) {
    objects("tasks", bill.tasks) { writer, task in
      let currency = task.currency ?? bill.currency
      writer.field("id", task.id)
      writer.field("kind", task.kind.rawValue)
      writer.field("participantId", task.payment.participant.value)
      writer.field("paymentId", task.payment.id)
      writer.money("amount", task.amount, currency)
      writer.field("currency", currency.code)
      writer.field("reason", task.reason)
      if let time = task.dueAt { writer.field("dueAt", time.millis) }
      writer.array("outcomes", task.outcomes) { $0.string($1.rawValue) }
    }
    objects("disputes", bill.incidents.filter(\.isDispute)) { writer, dispute in
      let status: String = dispute.kind == .dispute ? "open" : dispute.kind == .wonDispute ? "won" : "lost"
      writer.field("id", dispute.id)
      writer.field("paymentId", dispute.payment)
      writer.money("amount", dispute.amount, bill.currency)
      writer.field("status", status)
      writer.field("reference", dispute.reference)
      writer.field("reason", dispute.reason)
    }
  }

  package mutating func payment(_ payment: Payment, in bill: OrderBill, qr: ((String) -> String?)?) {
    field("id", payment.id)
    field("participantId", payment.participant.value)
    field("way", payment.method.rawValue)
    money("amount", payment.amount, bill.currency)
    let rounding = payment.method == .cash ? bill.rounding(of: payment) : .zero
    if rounding != .zero { money("rounding", rounding, bill.currency) }
    field("status", payment.status.rawValue)
    if payment.status == .open, let url = payment.url {
      field("url", url)
      if payment.method == .upi { field("qr", qr?(url)) }
    }
    field("reference", payment.reference)
    if payment.isTest { field("isTest", true) }
    field("createdAt", payment.createdAt.millis)
    field("updatedAt", payment.updatedAt.millis)
  }
}

extension BillView {
  func name(of person: ParticipantID) -> String? {
    for round in rounds.reversed() {
      if let guest = round.state.participant(person) { return guest.name }
    }
    let name =
      order.state?.shares?.first { $0.participant == person }?.name
      ?? order.state?.participant(person)?.name
    if name == nil, person == .table { return table == nil ? "Whole group" : ParticipantID.tableName }
    return name ?? (rounds.isEmpty ? nil : Redaction.guest)
  }
}

extension PaymentWay: FieldValue {}
extension PaymentMethod: FieldValue {}
extension BillTask.Outcome: FieldValue {}
extension PaymentTerms.Start: FieldValue {}
extension PaymentTerms.Unpaid: FieldValue {}

/// `{way?, reference?, covers?, participantId?}`: what a guest asks of a bill. In open mode `participantId` says who it is.
package struct BillRequest: RecordRequest, Equatable {
  package let way: PaymentWay?
  package let reference: String?
  package let covers: ParticipantID?
  package let participant: ParticipantID?

  package init(from body: inout InputObject) throws(WireError) {
    way = try body.optional("way", emptyIsAbsent: true)
    reference = try body.optional("reference", emptyIsAbsent: true)
    covers = try body.optional("covers", emptyIsAbsent: true)
    participant = try body.optional("participantId", emptyIsAbsent: true)
  }
}

/// `{amount, participantId?}`
package struct TipRequest: RecordRequest, Equatable {
  package static let isStrict = true

  package let amount: DecimalNumber
  package let participant: ParticipantID?

  package init(from body: inout InputObject) throws(WireError) {
    amount = try body.required("amount")
    participant = try body.optional("participantId", emptyIsAbsent: true)
  }
}

/// `{amount?}`: what staff have seen of a refund or a bill; missing: whatever it is.
package struct SeenAmount: RecordRequest, Equatable {
  package let amount: DecimalNumber?

  package init(from body: inout InputObject) throws(WireError) {
    amount = try body.optional("amount", emptyIsAbsent: true)
  }
}

/// `{outcome, amount?}`: how staff have ended a task, and the amount that they have seen.
package struct EndedTask: RecordRequest, Equatable {
  package let outcome: BillTask.Outcome
  package let amount: DecimalNumber?

  package init(from body: inout InputObject) throws(WireError) {
    outcome = try body.required("outcome")
    amount = try body.optional("amount", emptyIsAbsent: true)
  }
}

/// `{participantId or all, method, amount?, part?, tip?, limitTip?}`
package struct TakenMoney: RecordRequest, Equatable {
  package let payment: TillPayment

  package init(from body: inout InputObject) throws(WireError) {
    let isAll: Bool = try body.optional("all") ?? false
    let participant: ParticipantID? = try body.optional("participantId")
    guard isAll == (participant == nil) else {
      throw WireError(.invalidMessage, isAll ? "participantId must be left out with all" : "participantId is missing")
    }
    payment = try TillPayment(
      from: participant, in: body.required("method"), seen: body.optional("amount", emptyIsAbsent: true),
      part: body.optional("part"), tip: body.optional("tip"), limitsTip: body.optional("limitTip") ?? false)
    guard !payment.method.hasProvider else {
      throw WireError(.invalidMessage, "method must be 'cash', 'card' or 'upi'")
    }
  }
}
