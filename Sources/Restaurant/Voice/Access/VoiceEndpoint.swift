import Outgoing

/// Where the provider is, and which model speaks: the operator's settings.
package struct VoiceEndpoint: Sendable {
  package struct Invalid: Error {
    package let message: String
  }

  package let provider: VoiceProvider
  /// With `https` for `wss`.
  let url: OutgoingURL
  /// What may be secret in a URL that the operator has given.
  let secrets: [String]
  let model: String
  let voice: String?
  let captionModel: String
  private let project: String?
  private let location: String

  /// Where the audio goes.
  package var host: String { url.host }

  /// Nil stands for the provider's usual value.
  ///
  /// - Parameters:
  ///   - url: `wss://` or `ws://`.
  ///   - project: for Vertex; nil for that of each key.
  ///   - captionModel: for OpenAI, where another model writes down what the guest says.
  package init(
    provider: VoiceProvider, url: String? = nil, model: String? = nil, voice: String? = nil, project: String? = nil,
    location: String? = nil, captionModel: String? = nil
  ) throws(Invalid) {
    let names = [
      ("model", model, "/@:"), ("voice", voice, "/@:"), ("project", project, ":"), ("location", location, ""),
      ("model for captions", captionModel, "/@:"),
    ]
    for (what, name, others) in names {
      guard let name, !Self.isName(name, others: others) else { continue }
      throw Invalid(message: "the \(what) must have 1 to 200 letters, digits or characters of -_.\(others)")
    }
    self.provider = provider
    self.model = model ?? (provider == .openai ? "gpt-realtime-2.1" : "gemini-3.8-live")
    self.voice = voice
    self.captionModel = captionModel ?? "gpt-transcribe"
    self.project = project
    self.location = location ?? "us-central1"
    var address = url ?? Self.usualURL(provider, location: self.location)
    guard address.hasPrefix("wss://") || address.hasPrefix("ws://") else {
      throw Invalid(message: "the URL must begin with wss:// or ws://")
    }
    // A URL with a query is complete: other servers have other names for the model's parameter.
    if provider == .openai, !address.contains("?") { address += "?model=\(self.model)" }
    do throws(OutgoingURL.Invalid) {
      self.url = try OutgoingURL(parsing: "http" + address.dropFirst(2))
    } catch {
      throw Invalid(message: "the URL \(error.rule)")
    }
    secrets = url.map(Self.secrets(in:)) ?? []
  }

  /// The path, its long parts, and the query's values. The shortest are in too many words to be hidden.
  private static func secrets(in url: String) -> [String] {
    let target = url.drop { $0 != "/" }.dropFirst(2).drop { $0 != "/" && $0 != "?" }
    let path = target.prefix { $0 != "?" }
    let values: [Substring] = target.dropFirst(path.count + 1).split(separator: "&").compactMap {
      $0.split(separator: "=", maxSplits: 1).last
    }
    let parts: [Substring] = path.split(separator: "/").filter { $0.count > 8 }
    let all: [Substring] = [path] + parts + values
    return all.filter { $0.count > 3 }.map { String($0) }
  }

  static func isName(_ text: String, others: String) -> Bool {
    (1...200).contains(text.utf8.count)
      && text.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "-_.".contains($0) || others.contains($0)) }
  }

  private static func usualURL(_ provider: VoiceProvider, location: String) -> String {
    switch provider {
    case .openai: return "wss://api.openai.com/v1/realtime"
    case .gemini:
      return "wss://generativelanguage.googleapis.com/ws/"
        + "google.ai.generativelanguage.v1beta.GenerativeService.BidiGenerateContent"
    case .vertex:
      let host =
        switch location {
        case "global": "aiplatform.googleapis.com"
        case "us", "eu": "aiplatform.\(location).rep.googleapis.com"
        default: "\(location)-aiplatform.googleapis.com"
        }
      return "wss://\(host)/ws/google.cloud.aiplatform.v1beta1.LlmBidiService/BidiGenerateContent"
    }
  }

  /// The model as Gemini's `setup` names it.
  func modelPath(keyProject: String?) -> String {
    guard provider == .vertex else { return model.contains("/") ? model : "models/\(model)" }
    if model.hasPrefix("projects/") { return model }
    let published = model.contains("/") ? model : "publishers/google/models/\(model)"
    guard let project = project ?? keyProject else { return published }
    return "projects/\(project)/locations/\(location)/\(published)"
  }
}

extension VoiceEndpoint {
  var supportsBlockingTools: Bool {
    guard provider == .vertex else { return provider == .gemini }
    guard let version = model.firstMatch(of: /gemini-(?:live-)?([0-9]+)\.?([0-9]*)/) else { return false }
    return (Int(version.1) ?? 0, Int(version.2) ?? 0) >= (3, 8)
  }
}
