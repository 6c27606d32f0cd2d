import ArgumentParser
import Configuration
import Link
import Outgoing
import Server

struct WebhookOptions: ParsableArguments {
  @Option(help: ArgumentHelp("Where nodes send the events that the rules choose (default: nowhere).", valueName: "url"))
  var webhook: String?

  @Option(
    help: ArgumentHelp(
      "Signs them: \(WebhookSecret.form), or several with commas. Better set in the environment.", valueName: "secret"))
  var webhookSecret: String?

  /// - Returns: nil without a URL.
  func endpoint(_ sources: inout SettingsSources) throws -> WebhookSender.Endpoint? {
    // A URL may contain a secret, too.
    let (url, list) = (sources.secret("webhook", webhook), sources.secret("webhook.secret", webhookSecret))
    guard let url = url?.bare, !url.isEmpty else { return nil }
    let texts = (list ?? "").bare.split(separator: ",")
    let secrets = texts.compactMap { WebhookSecret(parsing: String($0).bare) }
    guard (1...4).contains(texts.count), secrets.count == texts.count else {
      throw ValidationError("--webhook needs --webhook-secret: 1 to 4 secrets, each \(WebhookSecret.form)")
    }
    do {
      return WebhookSender.Endpoint(url: try OutgoingURL(parsing: url), secrets: secrets)
    } catch {
      throw ValidationError("--webhook \(error.rule)")
    }
  }
}
