import Testing

@testable import PaymentProviders
@testable import RecordTypes

@Suite("The choice of a payment provider")
struct PaymentProvidersTests {
  @Test(
    "keys are checked, with the rule in the refusal",
    arguments: [
      ("stripe", ["secretKey": "sk_live_1", "webhookSecret": "whsec_1"], nil),
      ("stripe", ["secretKey": "rk_live_1", "webhookSecret": "whsec_1", "more": ""], nil),
      ("stripe", ["secretKey": "sk_live_1"], "stripe.webhookSecret is missing"),
      (
        "stripe", ["secretKey": "pk_live_1", "webhookSecret": "whsec_1"], "stripe.secretKey must begin with sk_ or rk_"
      ),
      (
        "stripe", ["secretKey": "sk_1\r\nHost: x", "webhookSecret": "whsec_1"],
        "stripe.secretKey must have 1 to 255 characters of ASCII without spaces"
      ), ("cash", [:], "there is no payment provider cash"),
    ] as [(String, [String: String], String?)])
  func keys(name: String, keys: [String: String], refusal: String?) {
    do throws(RecordRejection) {
      let provider = try PaymentProviders.make(name, keys: keys, send: ProviderMock().send)
      #expect(type(of: provider).name == name && refusal == nil)
    } catch {
      #expect(error.message == refusal)
    }
  }

  @Test("each kind of message that a tenant has to choose is tested")
  func messages() throws {
    let golden = try GoldenMessages()
    for (provider, entries) in [("stripe", golden.stripe), ("razorpay", golden.razorpay)] {
      let kinds = try #require(PaymentProviders.all.first { $0.name == provider }).messages
      for kind in kinds { #expect(entries.contains { $0.body.contains("\"\(kind)\"") }, "\(kind)") }
    }
  }
}
