import ArgumentParser
import Link
import Outgoing
import Server

struct WebhookOptions: ParsableArguments {
  // A URL may contain a secret, too.
  @Option(
    .secret("webhook", valueName: "url", help: "Where nodes send the events that the rules choose (default: nowhere)"))
  var webhook: Setting<String?>

  @Option(
    .secret(
      "webhook-secret", valueName: "secret",
      help: "Signs them: \(WebhookSecret.form), or several with commas. Better set in the environment"))
  var webhookSecret: Setting<String?>

  /// - Returns: nil without a URL.
  func endpoint(_ sources: inout SettingsSources) throws -> WebhookSender.Endpoint? {
    let (url, list) = (try sources.read(webhook), try sources.read(webhookSecret))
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
