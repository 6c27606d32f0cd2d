package import Outgoing

extension DeliverySettings {
  /// The settings for pushes: nearly all go to a few push services, which answer fast.
  package var forPushes: DeliverySettings {
    var settings = self
    settings.concurrencyPerEndpoint = 12
    settings.earnedConcurrency = 36
    // A notice is soon worth nothing, and what is too late is not sent.
    settings.schedule.delays = [.seconds(5), .seconds(30), .seconds(120), .seconds(600), .seconds(1800)]
    // Push services answer 404 if a subscription has ended (RFC 8030 section 7.3).
    settings.schedule.endings = [404, 410]
    // How long a browser is remembered that does not open the page.
    settings.retention = .seconds(180 * 24 * 3600)
    return settings
  }
}
