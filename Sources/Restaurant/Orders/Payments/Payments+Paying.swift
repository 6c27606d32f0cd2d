package import Billing
import PaymentProviders
import RecordCore
package import RecordTypes
package import RoomCore
import Tenants

extension Payments {
  /// Begins a payment of all that a participant owes.
  ///
  /// - Parameters:
  ///   - title: what the provider's page shows.
  ///   - returnURL: where the guest continues afterwards.
  /// - Throws: `bill_not_found`, `nothing_owed`, `provider_refused`, `provider_unavailable`.
  package func begin(
    _ bill: BillView, _ way: PaymentWay, by person: ParticipantID, title: String, returnURL: String
  ) async throws -> (bill: BillView, payment: Payment) {
    guard bill.ways.contains(way) else {
      throw RecordRejection(.invalidField, "way must be one of \(bill.ways.map(\.rawValue).joined(separator: ", "))")
    }
    let (id, tenant, new) = (bill.bill.id, bill.bill.tenant, directory.makeID())
    let settings = try await directory.tenants.paymentSettings(of: tenant)
    let method = way.method ?? .cash
    // They may have paid already, and the message was lost.
    for open in bill.bill.payments where open.participant == person { try await askIfOpen(open, of: bill.bill) }
    let provider = method.hasProvider ? try await self.provider(tenant, method.rawValue) : nil
    var shown = try await directory.bills.change(tenant, id) { bill, now in
      let payment = try bill.beginPayment(by: person, with: method, id: new, isTest: provider?.isTest == true, at: now)
      guard method == .upi, payment.url == nil, let account = settings.upi else { return }
      let link = try UPILink.text(
        address: account.address, name: account.name, merchantCode: account.merchantCode, amount: payment.amount,
        in: bill.currency, note: title,
        reference: payment.id)
      try bill.changePayment(payment.id, at: now) { $0.url = link }
    }
    guard var payment = shown.bill.openPayment(by: person, method, at: directory.now()) else {
      throw RecordRejection(.paymentNotFound, "this payment has ended; begin another one")
    }
    guard let provider, payment.checkout == nil else { return (shown, payment) }
    let request = CheckoutRequest(
      id: payment.id, createdAt: payment.createdAt, amount: payment.amount, currency: bill.bill.currency, title: title,
      returnURL: returnURL)
    let checkout: Checkout
    do throws(ProviderFailure) {
      checkout = try await provider.begin(request)
    } catch {
      // Providers repeat their first answer to a request with the same id.
      _ = try await directory.bills.change(tenant, id) { [payment] bill, now in
        try bill.changePayment(payment.id, at: now) { if $0.checkout == nil { $0.status = .ended } }
      }
      throw RecordRejection(error)
    }
    shown = try await directory.bills.change(tenant, id) { [payment] bill, now in
      try bill.changePayment(payment.id, at: now) { payment in
        // A second request may have been quicker.
        guard payment.checkout == nil else { return }
        payment.checkout = checkout.id
        payment.url = checkout.url
      }
    }
    payment = try shown.bill.payment(payment.id)
    return (shown, payment)
  }

  /// Asks a provider about a payment, if it can tell more.
  private func askIfOpen(_ payment: Payment, of bill: OrderBill) async throws {
    guard payment.status == .open, let checkout = payment.checkout else { return }
    do {
      try await ask(bill.tenant, payment.method.rawValue, about: checkout)
    } catch is RecordRejection {
      // The guest can pay in another way. If that is twice, it goes back.
    }
  }
}
