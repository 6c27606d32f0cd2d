import Billing
import PaymentProviders
import RecordCore
import RecordTypes
package import RoomCore
import Store

extension Payments {
  /// What a message has changed.
  package enum Outcome: String, Sendable, CaseIterable {
    case applied
    /// Everything in it was known.
    case repeated
    /// It is about nothing that this server knows.
    case unknown
    case otherCurrency = "other_currency"
    /// It has no valid signature, or is too old.
    case forged
    /// It could not be read or stored, and the provider sends it again.
    case failed
  }

  /// Applies a message that a provider has sent.
  ///
  /// - Parameter headers: by name in lower case.
  /// - Throws: if the provider must send it again later.
  package func take(
    _ tenant: TenantID, _ body: [UInt8], _ headers: [String: String], from name: String
  ) async throws -> Outcome {
    // Without keys there is no secret that can have signed it.
    guard let provider = try await findProvider(tenant, name) else { return .forged }
    let facts: [PaymentFact]
    do throws(ProviderFailure) {
      facts = try provider.read(ProviderMessage(headers: headers, body: body), at: directory.now())
    } catch {
      if case .forged = error { return .forged }
      throw RecordRejection(error)
    }
    let outcome = try await apply(tenant, facts, from: name, isAnswer: false)
    if outcome == .unknown, case .dispute? = facts.first {
      return try await apply(tenant, earlyDispute: facts, from: name)
    }
    // A message may lack the fee, and refunds that were heard of before it could not be placed.
    guard case .paid(let checkout, _, _, _, let fee)? = facts.first,
      outcome == .applied || outcome == .repeated && fee == nil
    else { return outcome }
    do {
      try await ask(tenant, name, about: checkout, within: Self.messagePatience)
    } catch is RecordRejection {
      // The payment is booked, and a worker asks again.
    }
    return outcome
  }

  /// Razorpay waits five seconds for the answer to a message, and ends a webhook that keeps failing.
  private static let messagePatience = Duration.seconds(3)

  private static let mostQuestionsAtOnce = 50

  /// A dispute can be heard of before its payment, and no later answer repeats it. So open payments are asked about first.
  ///
  /// - Throws: if it may be about a payment of which the provider does not tell now.
  private func apply(_ tenant: TenantID, earlyDispute facts: [PaymentFact], from name: String) async throws -> Outcome {
    let checkouts = try await directory.store.readRecords { records in
      try records.values(
        String?.self,
        """
        SELECT checkout FROM payments WHERE ask_at IS NOT NULL AND \(SQL.unindexedTenant) = $1 AND way = $2 AND status = 'open'
        ORDER BY ask_at LIMIT $3
        """, tenant, name, Self.mostQuestionsAtOnce
      ).compactMap(\.self)
    }
    var failure: RecordRejection?
    do {
      try await all(checkouts) { try await self.ask(tenant, name, about: $0, within: Self.messagePatience) }
    } catch let rejection as RecordRejection {
      failure = rejection
    }
    let outcome = try await apply(tenant, facts, from: name, isAnswer: false)
    if outcome == .unknown, let failure { throw failure }
    return outcome
  }

  /// Does things at the same time, so that one that hangs or fails does not keep the others from being done.
  ///
  /// - Throws: the first error, when all have ended.
  func all<Element: Sendable>(
    _ elements: [Element], _ body: @escaping @Sendable (Element) async throws -> Void
  ) async throws {
    try await withThrowingTaskGroup(of: Void.self) { group in
      for element in elements { group.addTask { try await body(element) } }
      try await group.waitForAll()
    }
  }

  /// Asks a provider what has happened at a checkout.
  ///
  /// - Parameter limit: how long its answer may take; nil: as long as any request.
  package func ask(
    _ tenant: TenantID, _ name: String, about checkout: String, within limit: Duration? = nil
  ) async throws {
    let (provider, clock) = (try await self.provider(tenant, name), self.clock)
    let facts: [PaymentFact]
    do {
      facts = try await withThrowingTaskGroup(of: [PaymentFact].self) { group in
        group.addTask { try await provider.facts(of: checkout) }
        if let limit {
          group.addTask {
            try await clock.sleep(for: limit)
            throw ProviderFailure.unavailable("\(name) has not answered in time")
          }
        }
        defer { group.cancelAll() }
        return try await group.next() ?? []
      }
    } catch let failure as ProviderFailure {
      throw RecordRejection(failure)
    }
    try await apply(tenant, facts, from: name)
  }

  /// Each fact takes effect once, however it was heard of.
  ///
  /// - Parameter isAnswer: false for a message.
  @discardableResult
  func apply(
    _ tenant: TenantID, _ facts: [PaymentFact], from name: String, isAnswer: Bool = true
  ) async throws -> Outcome {
    var outcome = Outcome.unknown
    for fact in facts {
      let next = try await apply(tenant, fact, from: name, isAnswer: isAnswer)
      if outcome == .unknown || next == .applied { outcome = next }
    }
    return outcome
  }

  private func apply(_ tenant: TenantID, _ fact: PaymentFact, from name: String, isAnswer: Bool) async throws -> Outcome
  {
    guard
      let id = try await directory.store.readRecords({ try $0.bill(tenant, ofFact: fact, from: name) })
    else { return .unknown }
    return try await directory.bills.withSale(tenant, id) { sale, now in
      guard let fact = fact.converted(to: try sale.requireBill().currency) else {
        try sale.changeBill(at: now) { try $0.learn(inOtherCurrency: fact, at: now) }
        return .otherCurrency
      }
      try sale.changeBill(at: now) { try $0.learn(fact, isAnswer: isAnswer, at: now) }
      return sale.isBillChanged ? .applied : .repeated
    }
  }
}

extension RecordTransaction {
  /// The bill that a provider speaks of.
  fileprivate func bill(_ tenant: TenantID, ofFact fact: PaymentFact, from name: String) throws -> String? {
    let (column, value): (String, String)
    switch fact {
    case .paid(let checkout, _, _, _, _), .ended(let checkout): (column, value) = ("checkout", checkout)
    case .refund(let refund): (column, value) = ("reference", refund.payment)
    case .dispute(let dispute): (column, value) = ("reference", dispute.payment)
    }
    return try first(
      String.self, "SELECT bill FROM payments WHERE tenant = $1 AND way = $2 AND \(column) = $3", tenant, name, value)
  }
}
