import Gateway
import Hummingbird
import Metrics
import Orders
import PaymentProviders

/// Messages from payment providers.
struct ProviderRoutes: Sendable {
  let payments: Payments
  let authority: Authority

  /// A provider repeats a message until it gets a 2xx, so this is also the answer to one that changes nothing.
  func add(to router: Router<GatewayContext>) {
    let counters = Self.messageCounters
    router.answerGuest(.post, "v1/payments/{tenant}/{provider}", authority) { request, context, body in
      let tenant = try RecordCall.requireTenantName(context.parameter("tenant") ?? "")
      let provider = context.parameter("provider") ?? ""
      guard let counts = counters[provider] else {
        throw Problem(status: 404, code: "not_found", title: "There is no such payment provider")
      }
      let headers = Dictionary(
        request.headers.map { ($0.name.canonicalName, $0.value) }, uniquingKeysWith: { first, _ in first })
      var outcome = Payments.Outcome.failed
      defer { counts[outcome]?.increment() }
      outcome = try await payments.take(tenant, body, headers, from: provider)
      guard outcome != .forged else {
        throw Problem(status: 401, code: "unauthorized", title: "The message has no valid signature")
      }
      return Response(status: .noContent)
    }
  }

  /// By provider. They exist from the start, so that nobody can add names to the metrics.
  private static var messageCounters: [String: [Payments.Outcome: Counter]] {
    let counters = PaymentProviders.all.map { provider in
      let outcomes = Payments.Outcome.allCases.map { outcome in
        let dimensions = [("provider", provider.name), ("outcome", outcome.rawValue)]
        return (outcome, Counter(label: "stonepot_payment_messages_total", dimensions: dimensions))
      }
      return (provider.name, Dictionary(uniqueKeysWithValues: outcomes))
    }
    return Dictionary(uniqueKeysWithValues: counters)
  }
}
