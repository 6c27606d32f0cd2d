import Testing

@testable import Outgoing

@Suite("Default settings of deliveries")
struct DeliverySettingsTests {
  private let settings = DeliverySettings()

  @Test("a lease is longer than an attempt, a failover of the store and clock differences together")
  func lease() { #expect(settings.requests.attemptLimit + .seconds(30) <= settings.lease) }

  @Test("one endpoint that stalls leaves most of the attempts to others")
  func share() { #expect(4 * settings.concurrencyPerEndpoint <= settings.concurrencyPerTenant) }

  @Test("no more of an answer is kept than is read")
  func answers() { #expect(settings.requests.keptAnswerBytes <= settings.requests.maxAnswerBytes) }

  @Test("public addresses and TLS are required by default")
  func careful() { #expect(!settings.requests.allowsPrivateAddresses && settings.requests.authority == nil) }

  @Test("a receiver may be down for three days")
  func patience() {
    let total = settings.schedule.delays.reduce(Duration.zero, +)
    #expect(total * (1 - settings.schedule.jitter) > .seconds(2 * 24 * 3600) && total > .seconds(3 * 24 * 3600))
  }
}
