import Ordering
import RecordTypes
import RoomCore

/// A bill, with what it must agree with.
package struct AuditedBill: Sendable {
  package let bill: OrderBill
  /// Nil if the records do not have it.
  package let order: CollaborativeOrderRecord?
  package let placed: [PlacedOrder]
  /// Instead of the order, if the bill is a sitting's.
  package internal(set) var sitting: SittingView?

  package init(bill: OrderBill, order: CollaborativeOrderRecord?, placed: [PlacedOrder], sitting: SittingView? = nil) {
    self.bill = bill
    self.order = order
    self.placed = placed
    self.sitting = sitting
  }
}

extension AuditedBill {
  /// What is wrong, for operators; empty if everything adds up.
  package var faults: [String] {
    let own = sumFaults + dueFaults + paymentFaults + refundFaults + shareFaults + outcomeFaults
    let carts = sitting?.rounds.map { ($0.order, $0.placed) } ?? order.map { [($0, placed)] } ?? []
    return own + (sitting?.faults ?? []) + carts.flatMap { $0.faults(ofChanged: $1) }
  }

  /// Where money is lost or in doubt, until staff have dealt with it.
  package var troubles: [String] { bill.tasks.filter { !$0.isRoutine }.map { text($0) } }

  /// What else waits for staff. The money is where the ledger says.
  package var chores: [String] { bill.tasks.filter(\.isRoutine).map { text($0) } }

  private func text(_ task: BillTask) -> String {
    let (person, provider) = (task.payment.participant, task.payment.method.rawValue)
    let payment = "payment \(task.payment.reference ?? task.payment.id)"
    let amount = (task.currency ?? bill.currency).text(of: task.amount)
    let reason = task.reason.map { " (\($0))" } ?? ""
    return switch task.kind {
    case .checkPayment: "look for \(payment) of \(amount) in the bank's list"
    case .payBack: "pay \(amount) back to \(person)\(reason)"
    case .refundStuck: "refund \(task.id) of \(amount) is stuck\(reason)"
    case .refundFailed: "a refund of \(amount) for \(payment) has failed in the dashboard of \(provider)\(reason)"
    case .paidTwice: "\(person) has got \(amount) back twice"
    case .dispute:
      "\(payment) is disputed over \(amount). Answer the dispute in the dashboard of \(provider), and do not refund it"
    case .disputeLost: "\(payment) was disputed, and the guest's bank has taken \(amount) back"
    case .otherCurrency: "\(payment) of \(amount) is in another currency than the bill: refund it in the dashboard"
    }
  }

  private func text(_ amount: Money) -> String { bill.currency.text(of: amount) }

  private func entries(_ kind: LedgerEntry.Kind, _ isMeant: (LedgerEntry) -> Bool) -> [LedgerEntry] {
    bill.entries.filter { $0.kind == kind && isMeant($0) }
  }

  private var sumFaults: [String] {
    var faults: [String] = []
    for (cause, entries) in Dictionary(grouping: bill.entries, by: \.cause).sorted(by: { $0.key < $1.key }) {
      let sum = entries.reduce(Money.zero) { $0 + $1.amount }
      if entries.count != 2 {
        faults.append("\(cause) has \(entries.count == 1 ? "one entry" : "\(entries.count) entries") instead of two")
      } else if sum != .zero {
        faults.append("the entries of \(cause) add up to \(text(sum))")
      }
    }
    let sum = bill.entries.reduce(Money.zero) { $0 + $1.amount }
    return sum == .zero ? faults : faults + ["all entries add up to \(text(sum))"]
  }

  private var dueFaults: [String] {
    let ofOrder = order?.state?.shares.map { Dictionary($0.map { ($0.participant, $0.amount) }, uniquingKeysWith: +) }
    guard let expected = sitting?.shares ?? ofOrder else { return ["the order that it is for is missing"] }
    var found: [ParticipantID: Money] = [:]
    for entry in bill.entries where entry.kind == .due {
      if case .person(let person) = entry.account { found[person, default: .zero] += entry.amount }
    }
    return Set(expected.keys).union(found.keys).sorted { $0.value < $1.value }.compactMap { person in
      let (share, due) = (expected[person] ?? .zero, found[person] ?? .zero)
      return share == due ? nil : "\(person) owes \(text(due)), and their share is \(text(share))"
    }
  }

  // MARK: Payments

  private var paymentFaults: [String] {
    var unclaimed = entries(.payment) { entry in
      if case .money = entry.account { !isTakenBack(entry) } else { false }
    }
    var faults: [String] = []
    for payment in bill.payments where payment.status == .paid {
      if let index = unclaimed.firstIndex(where: { $0.isOf(payment) }) {
        unclaimed.remove(at: index)
      } else {
        faults.append("payment \(payment.id) of \(text(payment.amount)) is paid, and has no such entry")
      }
    }
    faults += unclaimed.map { "the entry \($0.cause) of \(text($0.amount)) has no payment that is paid" }
    return faults
  }

  /// Whether staff have confirmed a payment by mistake. The ledger then has the amount in both directions.
  private func isTakenBack(_ entry: LedgerEntry) -> Bool {
    let (cause, end) = (entry.cause, "/back")
    let other = cause.hasSuffix(end) ? String(cause.dropLast(end.count)) : cause + end
    let amount = Money.zero - entry.amount
    return bill.entries.contains { $0.cause == other && $0.account == entry.account && $0.amount == amount }
  }

  // MARK: Refunds

  private var refundFaults: [String] {
    var unclaimed = entries(.refund) {
      if case .money = $0.account { $0.amount < .zero } else { false }
    }
    var faults: [String] = []
    // The refund that a bank has returned may have been withdrawn or reduced since.
    for back in entries(.refund, { $0.cause.hasSuffix("/returned") && $0.amount > .zero }) {
      if let index = unclaimed.firstIndex(where: { $0.isUndone(by: back) }) {
        unclaimed.remove(at: index)
      } else {
        faults.append("the entry \(back.cause) of \(text(back.amount)) returns a refund that was not sent")
      }
    }
    for refund in bill.refunds {
      let isByHand = bill.isPaidByHand(refund.id)
      guard isByHand || refund.status == .done else { continue }
      if let index = unclaimed.firstIndex(where: { $0.isOf(refund, isByHand: isByHand) }) {
        unclaimed.remove(at: index)
      } else {
        faults.append("refund \(refund.id) of \(text(refund.amount)) is \(refund.status), and has no such entry")
      }
      if refund.status != .done { faults.append("refund \(refund.id) has an entry, and is \(refund.status)") }
    }
    return faults + unclaimed.map { "the entry \($0.cause) of \(text(.zero - $0.amount)) has no refund that is done" }
  }

  private var shareFaults: [String] {
    var faults: [String] = []
    for person in bill.people {
      let (share, paid) = (bill.share(of: person), bill.paid(by: person))
      if share < .zero { faults.append("the share of \(person) is \(text(share))") }
      if paid < .zero { faults.append("\(person) has got \(text(.zero - paid)) more back than they have paid") }
      let pending = bill.refundTotal { $0.participant == person && $0.isPending }
      let missing = bill.surplus(of: person) - bill.disputed(by: person) - pending
      if missing > .zero { faults.append("\(person) has paid \(text(missing)) too much, and there is no refund") }
    }
    return faults
  }

  // MARK: The outcome

  private var outcomeFaults: [String] {
    var faults: [String] = []
    if bill.status != bill.earnedStatus {
      faults.append("it is \(bill.status), and by its entries \(bill.earnedStatus)")
    }
    let mustBePlaced = bill.status == .settled || bill.vouchedAt != nil && bill.status != .cancelled
    if mustBePlaced, bill.placedAt == nil { faults.append("the kitchen has not got the order") }
    guard bill.placedAt != nil, let order, let state = order.state else { return faults }
    let expected = PlacedOrder.placed(of: order, state, at: state.updatedAt) { _ in .unknown }
    let missing = Set(expected.map(\.id)).subtracting(placed.map(\.id)).count
    return missing == 0 ? faults : faults + ["\(missing) of its \(expected.count) placed orders are missing"]
  }
}

extension BillTask {
  fileprivate var isRoutine: Bool { kind == .checkPayment || kind == .payBack }
}

extension LedgerEntry {
  fileprivate func isOf(_ payment: Payment) -> Bool {
    let id =
      payment.method.hasProvider ? "\(payment.method.rawValue)/\(payment.reference ?? "")" : "payment/\(payment.id)"
    return cause == id && account == .money(payment.method) && amount == payment.amount
  }

  fileprivate func isUndone(by back: LedgerEntry) -> Bool { account == back.account && amount == .zero - back.amount }

  /// The cause of a provider's refund is the provider's id, which refunds of earlier releases do not have.
  fileprivate func isOf(_ refund: Refund, isByHand: Bool) -> Bool {
    guard amount == .zero - refund.amount else { return false }
    if isByHand { return cause == "refund/\(refund.id)" }
    return account == .money(refund.method) && cause.hasPrefix("\(refund.method.rawValue)/")
  }
}

extension CollaborativeOrderRecord {
  /// Where the placed orders of a cart that staff have changed do not agree with it.
  fileprivate func faults(ofChanged placed: [PlacedOrder]) -> [String] {
    guard let state, placed.contains(where: { !$0.changes.isEmpty }) else { return [] }
    let text = state.currency.text(of:)
    let shares = (state.shares ?? []).reduce(Money.zero) { $0 + $1.amount }
    var faults =
      shares == state.total
      ? [] : ["after its changes it costs \(text(state.total)), and its shares are \(text(shares))"]
    for order in placed {
      let total = state.share(of: order)?.amount ?? state.total
      if order.total != total {
        faults.append("\(order.id) costs \(text(order.total)), and by its cart \(text(total))")
      }
      if order.items.map(\.total) != state.places(of: order).map({ state.items[$0].total }) {
        faults.append("\(order.id) has other lines than its cart")
      }
    }
    return faults
  }
}

extension SittingView {
  fileprivate var faults: [String] {
    var faults: [String] = []
    let currency = rounds.currency
    let placed = rounds.flatMap(\.placed).reduce(Money.zero) { $1.status == .cancelled ? $0 : $0 + $1.total }
    let shares = self.shares.values.reduce(Money.zero, +)
    if shares != placed {
      faults.append("its shares add up to \(currency.text(of: shares)), and its rounds to \(currency.text(of: placed))")
    }
    for round in rounds where round.placed.isEmpty { faults.append("the kitchen has not got \(round.order.id)") }
    if sitting.isOpen, bill?.status == .settled { faults.append("it is paid, and its table is not free") }
    return faults
  }
}
