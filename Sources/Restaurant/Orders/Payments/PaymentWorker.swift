import Billing
import Link
package import Logging
import Metrics
import PaymentProviders
import RecordCore
import RecordTypes
import RoomCore
import Store

/// Does what nobody asks for: decides about late shares, asks providers for payments whose messages did not come, closes
/// their pages when nothing is owed, and sends refunds.
///
/// It works for the tenants of its process. Two processes may think that a tenant is theirs, so a question or a refund is
/// claimed first. A refund belongs to one of them for a minute. If that one crashes, another sends the refund again with
/// the same id, and the provider pays once.
package struct PaymentWorker: Sendable {
  private let payments: Payments
  private let logger: Logger
  private let refunds = Counter(label: "stonepot_refunds_sent_total")
  private let failures = Counter(label: "stonepot_payment_provider_failures_total")

  private static let interval = Duration.seconds(1)
  private static let lease = Duration.seconds(60)
  /// For each kind of work: of one tenant, and tenants.
  private static let (mostAtOnce, mostTenants) = (20, 16)
  /// How long a deadline waits for a provider. The restaurant's next deadlines wait as long.
  private static let deadlinePatience = Duration.seconds(5)
  /// After this time nobody pays at a provider's page any more.
  private static let pagesLast = Duration.seconds(24 * 3600)

  package init(_ payments: Payments, logger: Logger) {
    self.payments = payments
    self.logger = logger
  }

  private var directory: Directory { payments.directory }

  /// Each has its own places, so that a provider that does not answer delays no deadline.
  enum Work: String, CaseIterable {
    case lateShares = "late shares"
    case refunds
    case openPayments = "open payments"
  }

  /// While work is due within this time, no poll is skipped.
  static let lookAhead = interval * PollThrottle.idleTicks

  /// Runs until the task is cancelled.
  package func run(clock: some Clock<Duration>) async {
    let queues = Dictionary(
      uniqueKeysWithValues: Work.allCases.map { work in
        (work, TenantWork(work.rawValue, mostAtOnce: Self.mostTenants, logger: logger))
      })
    await withDiscardingTaskGroup { group in
      for (work, queue) in queues {
        group.addTask {
          await queue.run(clock: clock) { tenant in
            switch work {
            case .lateShares: try await expireBills(of: tenant)
            case .refunds: try await sendRefunds(of: tenant)
            case .openPayments: try await askForPayments(of: tenant)
            }
            return false
          }
        }
      }
      let throttle = directory.news.makePollThrottle()
      directory.news.listen(to: .payments) { _ in throttle.force() }
      await clock.repeatEvery(Self.interval) {
        guard throttle.shouldPoll() else { return }
        do {
          let upcoming = try await upcomingWork()
          if !upcoming.isEmpty { throttle.force() }
          for (work, tenant, dueAt) in upcoming where dueAt <= directory.now() { queues[work]?.wake(tenant) }
        } catch {
          throttle.force()
          logger.warning("payments that are due cannot be read now", metadata: ["reason": "\(error)"])
        }
      }
    }
  }

  /// What is due within `lookAhead` for this process's tenants. Like `ownTenants`, for all kinds of work with one statement.
  func upcomingWork() async throws -> [(work: Work, tenant: TenantID, dueAt: Timestamp)] {
    let time = directory.now().advanced(by: Self.lookAhead)
    let rows = try await directory.store.readWithOneStatement { records in
      try records.run(
        """
        SELECT 0 AS work, \(SQL.unindexedTenant) AS tenant, min(due_at) AS due_at FROM bills WHERE due_at <= $1 GROUP BY 2
        UNION ALL SELECT 1, \(SQL.unindexedTenant), min(send_at) FROM refunds WHERE send_at <= $1 GROUP BY 2
        UNION ALL SELECT 2, \(SQL.unindexedTenant), min(ask_at) FROM payments WHERE ask_at <= $1 GROUP BY 2
        """, time)
    }
    return try rows.map {
      try (work: Work.allCases[$0["work"] as Int], tenant: $0["tenant"] as TenantID, dueAt: $0["due_at"] as Timestamp)
    }
    .filter { directory.news.owns($0.tenant) }
  }

  /// A payment or refund whose time has come.
  private struct Due: Sendable {
    let bill: String
    let tenant: TenantID
    let id: String
  }

  private func due(_ query: String, of tenant: TenantID) async throws -> [Due] {
    let now = directory.now()
    return try await directory.store.readWithOneStatement { records in
      try records.run(query, now, Self.mostAtOnce, tenant)
        .map { try Due(bill: $0["bill"], tenant: $0["tenant"], id: $0["id"]) }
    }
  }

  // MARK: Late shares

  /// Decides about shares that were not paid in time, after asking the providers about open payments.
  func expireBills(of tenant: TenantID) async throws {
    try await payments.all(try await directory.bills.listOverdue(of: tenant)) { bill in
      var isCertain = true
      do {
        try await payments.all(bill.payments.filter { $0.status == .open }) { payment in
          guard let checkout = payment.checkout else { return }
          try await payments.ask(
            bill.tenant, payment.method.rawValue, about: checkout, within: Self.deadlinePatience)
        }
      } catch is RecordRejection {
        failures.increment()
        isCertain = false
      }
      try await directory.bills.expire(bill.tenant, bill.id, isCertain: isCertain)
    }
  }

  // MARK: Refunds

  /// Sends refunds that are due, and asks about those that a provider has not ended.
  func sendRefunds(of tenant: TenantID) async throws {
    let query =
      "SELECT bill, tenant, id FROM refunds WHERE send_at <= $1 AND \(SQL.unindexedTenant) = $3 ORDER BY send_at LIMIT $2"
    try await payments.all(try await due(query, of: tenant)) { refund in
      guard let payment = try await claim(refund) else { return }
      do {
        try await send(refund, of: payment)
      } catch let failure as ProviderFailure {
        try await delay(refund, RecordRejection(failure))
      } catch let rejection as RecordRejection {
        try await delay(refund, rejection)
      }
    }
  }

  /// Keeps other workers from a refund.
  ///
  /// - Returns: its payment; nil if another worker was quicker.
  private func claim(_ refund: Due) async throws -> Payment? {
    try await directory.bills.withSale(refund.tenant, refund.bill) { sale, now -> Payment? in
      let old = try sale.requireBill()
      sale.changeBill(at: now) { $0.claimRefund(refund.id, at: now, lease: Self.lease) }
      let bill = try sale.requireBill()
      guard let claimed = bill.refunds.first(where: { $0.id == refund.id }), !old.refunds.contains(claimed) else {
        return nil
      }
      return try bill.payment(claimed.payment)
    }
  }

  private func send(_ refund: Due, of payment: Payment) async throws {
    guard let reference = payment.reference else { return }
    let name = payment.method.rawValue
    let provider = try await payments.provider(refund.tenant, name)
    // An earlier attempt may have arrived, or somebody has refunded in the dashboard and its message was lost.
    let listed = try await provider.refunds(of: reference)
    try await payments.apply(refund.tenant, listed, from: name)
    guard let request = try await begin(refund, of: reference, unlessIn: listed) else { return }
    let facts: [PaymentFact]
    do throws(ProviderFailure) {
      facts = try await provider.refund(request)
    } catch {
      switch error {
      case .refused, .tooSmall: return try await refuse(refund, error, isDisputed: false)
      case .disputed: return try await refuse(refund, error, isDisputed: true)
      case .unavailable, .unauthorized, .forged: throw error
      }
    }
    refunds.increment()
    try await payments.apply(refund.tenant, facts, from: name)
  }

  /// - Returns: nil if nothing is to be sent.
  private func begin(_ due: Due, of payment: String, unlessIn listed: [PaymentFact]) async throws -> RefundRequest? {
    try await directory.bills.withSale(due.tenant, due.bill) { sale, now -> RefundRequest? in
      let old = try sale.requireBill()
      let reference = old.refunds.first { $0.id == due.id }?.reference
      for case .refund(let told) in listed where told.request == due.id || told.id == reference { return nil }
      var refund: Refund?
      sale.changeBill(at: now) { refund = $0.beginSending(due.id, at: now) }
      return refund.map { RefundRequest(id: $0.id, payment: payment, amount: $0.amount, currency: old.currency) }
    }
  }

  private func refuse(_ refund: Due, _ failure: ProviderFailure, isDisputed: Bool) async throws {
    failures.increment()
    let reason = failure == .tooSmall ? "the amount is too small" : RecordRejection(failure).message
    _ = try await directory.bills.change(refund.tenant, refund.bill) { bill, now in
      bill.refundRefused(refund.id, reason, isDisputed: isDisputed, at: now)
    }
  }

  /// The money may be on its way already, so staff must not pay it back. The lease ends, and it is tried again.
  private func delay(_ refund: Due, _ rejection: RecordRejection) async throws {
    failures.increment()
    logger.warning(
      "a refund cannot be sent yet", metadata: ["refund": "\(refund.id)", "reason": "\(rejection.message)"])
    _ = try await directory.bills.change(refund.tenant, refund.bill) { bill, now in
      bill.refundDelayed(refund.id, rejection.message, at: now)
    }
  }

  // MARK: Payments

  /// Asks providers for payments of which nothing was heard, and closes pages whose money is not needed any more.
  func askForPayments(of tenant: TenantID) async throws {
    let query =
      "SELECT bill, tenant, id FROM payments WHERE ask_at <= $1 AND \(SQL.unindexedTenant) = $3 ORDER BY ask_at LIMIT $2"
    try await payments.all(try await due(query, of: tenant)) { open in
      guard let bill = try await claimQuestion(open) else { return }
      try await ask(about: try bill.payment(open.id), of: bill)
    }
  }

  /// Keeps other workers from asking, too.
  ///
  /// - Returns: the payment's bill; nil if another worker was quicker.
  private func claimQuestion(_ open: Due) async throws -> OrderBill? {
    try await directory.bills.withSale(open.tenant, open.bill) { sale, now -> OrderBill? in
      let old = try sale.requireBill()
      guard let askAt = try old.payment(open.id).askAt, askAt <= now else { return nil }
      try sale.changeBill(at: now) { try $0.postponeQuestion(open.id, at: now, until: Self.pagesLast) }
      return sale.bill
    }
  }

  private func ask(about payment: Payment, of bill: OrderBill) async throws {
    guard let checkout = payment.checkout else { return }
    let name = payment.method.rawValue
    do {
      if payment.status == .open, !bill.needsMoney(from: payment.participant) {
        await close(checkout, at: try await payments.provider(bill.tenant, name))
      }
      try await payments.ask(bill.tenant, name, about: checkout)
    } catch let rejection as RecordRejection {
      failures.increment()
      logger.warning(
        "a provider does not tell about a payment",
        metadata: ["payment": "\(payment.id)", "reason": "\(rejection.message)"])
    }
  }

  private func close(_ checkout: String, at provider: any PaymentProvider) async {
    do throws(ProviderFailure) {
      try await provider.close(checkout)
    } catch {
      // The guest may have been quicker. The question that follows tells, and a page that stays open is tried again.
      logger.info("a provider's page was not closed", metadata: ["reason": "\(RecordRejection(error).message)"])
    }
  }
}
