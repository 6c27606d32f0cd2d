import Foundation
import NIOCore
import NIOPosix
import Ordering
import Outgoing
import RoomCore
import TestSupport
import Testing

@testable import PaymentProviders
@testable import RecordCore
@testable import RecordTypes

/// A server in `Tests/Payments` that stands in for a provider. It refuses what the provider's own package does not know.
private struct StandIn {
  /// Has the packages of `Tests/Support/requirements.txt`.
  static let python = ProcessInfo.processInfo.environment["STONEPOT_TEST_PYTHON"]

  let url: String
  private let child: ChildProcess

  static func start(_ provider: String) async throws -> StandIn {
    let script = repository.appending(path: "Tests/Payments/stand_in_\(provider).py").path
    let python = try #require(python)
    let child = try ChildProcess(python, [script, "0", ""], environment: ["PYTHONDONTWRITEBYTECODE": "1"])
    let url = try await child.line { _ in true }
    try #require(url.hasPrefix("http://127.0.0.1:"), "the stand-in has not started")
    return StandIn(url: url, child: child)
  }

  func stop() { child.kill(SIGKILL) }
}

@Suite(
  "Payments at a stand-in for the provider", .enabled(if: StandIn.python != nil, "STONEPOT_TEST_PYTHON is not set"))
struct StandInTests {
  @Test(
    "a guest pays once and gets a part back once, however often the requests are repeated",
    arguments: [
      ("stripe", ["secretKey": "sk_test_stand_in", "webhookSecret": "whsec_stand_in"], 868),
      ("razorpay", ["keyId": "rzp_test_stand_in", "keySecret": "stand_in", "webhookSecret": "whsec_stand_in"], 683),
    ])
  func payment(name: String, keys: [String: String], fee: Int64) async throws {
    let standIn = try await StandIn.start(name)
    defer { standIn.stop() }
    var settings = OutgoingSettings()
    settings.allowsPrivateAddresses = true
    let client = try OutgoingClient(settings: settings, group: MultiThreadedEventLoopGroup.singleton)
    let provider = try PaymentProviders.make(name, keys: keys, url: standIn.url) { await client.send($0) }
    try await provider.check()

    let now = Timestamp(millis: Int64(Date().timeIntervalSince1970 * 1000))
    let payment = CheckoutRequest(
      id: "0b9e2a6c-7a52-4f0e-9d43-1f6a2f0c9a11", createdAt: now, amount: Money(minorUnits: 28950), currency: .inr,
      title: "Spice & Garden", returnURL: "http://127.0.0.1/?room=1")
    let checkout = try await provider.begin(payment)
    #expect(try await provider.begin(payment) == checkout)
    // The first answer was lost, and the guest has opened the page at another address.
    _ = try await provider.begin(
      CheckoutRequest(
        id: payment.id, createdAt: now, amount: payment.amount, currency: .inr, title: payment.title,
        returnURL: "http://localhost/?room=1"))
    #expect(try await provider.facts(of: checkout.id) == [])

    let page = try OutgoingURL(String(checkout.url.prefix { $0 != "#" }))
    let click = OutgoingRequest(.post, page, headers: [], body: Array("do=pay".utf8))
    #expect(try await client.send(click).get().status == 303)
    let paid = try await provider.facts(of: checkout.id)
    guard case .paid(checkout.id, let id, payment.amount, .inr, Money(minorUnits: fee))? = paid.first, paid.count == 1
    else {
      Issue.record("\(paid)")
      return
    }

    let refund = RefundRequest(
      id: "0b9e2a6c-7a52-4f0e-9d43-1f6a2f0c9a12", payment: id, amount: Money(minorUnits: 1200), currency: .inr)
    let refunded = try await provider.refund(refund)
    #expect(try await provider.refund(refund) == refunded)
    #expect(try await provider.facts(of: checkout.id) == paid + refunded)
    #expect(try await provider.refunds(of: id) == refunded)

    let unpaid = try await provider.begin(
      CheckoutRequest(
        id: "0b9e2a6c-7a52-4f0e-9d43-1f6a2f0c9a13", createdAt: now, amount: payment.amount, currency: .inr,
        title: payment.title, returnURL: payment.returnURL))
    try await provider.close(unpaid.id)
    #expect(try await provider.facts(of: unpaid.id) == [.ended(checkout: unpaid.id)])
  }
}
