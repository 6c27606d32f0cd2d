import ArgumentParser
import BackOffice
import Configuration
import Link
import Server
import Voice

/// The options for conversations; see docs/operate/voice.md.
struct VoiceOptions: ParsableArguments {
  @Option(help: ArgumentHelp("Let guests talk to a voice agent of this provider.", valueName: "gemini|vertex|openai"))
  var voiceProvider: String?

  @Option(
    name: .customLong("voice-url"),
    help: ArgumentHelp("Another server than the provider's own: ws://127.0.0.1:8765/v1/realtime.", valueName: "url"))
  var voiceURL: String?

  @Option(
    help: ArgumentHelp("The provider's model (default: gemini-3.8-live, or gpt-realtime-2.1).", valueName: "name"))
  var voiceModel: String?

  @Option(help: ArgumentHelp("The model's voice.", valueName: "name"))
  var voiceName: String?

  @Option(
    help: ArgumentHelp(
      "For openai: the model that writes the guest's captions (default: gpt-transcribe).", valueName: "name"))
  var voiceCaptionModel: String?

  @Option(help: ArgumentHelp("For vertex: the project (default: that of each tenant's key).", valueName: "id"))
  var voiceProject: String?

  @Option(help: ArgumentHelp("For vertex: the location (default: us-central1).", valueName: "name"))
  var voiceLocation: String?

  @Option(
    help: ArgumentHelp(
      "Maximum concurrent conversations of this process, with two file descriptors each (default: 200).", valueName: "n"
    ))
  var voiceConversations: Int?

  @Option(help: ArgumentHelp("How long a conversation may be silent, 5 to 3600 (default: 60).", valueName: "seconds"))
  var voiceSilence: Int?
}

/// The provider of conversations.
struct VoiceChoice {
  let endpoint: VoiceEndpoint
  let offer: VoiceOffer

  /// Nil without a provider.
  init?(_ sources: inout SettingsSources, _ options: VoiceOptions) throws {
    // Each may be empty, as `${NAME:-}` leaves it.
    func text(_ key: ConfigKey, _ option: String?) throws -> String? {
      try sources.optionalString(key, option, isUsed: false)
    }
    let name = try text("voice.provider", options.voiceProvider)
    // Some servers have a key in the URL.
    let url = sources.secret("voice.url", options.voiceURL).flatMap { $0.bare.isEmpty ? nil : $0.bare }
    let (model, voice) = (try text("voice.model", options.voiceModel), try text("voice.name", options.voiceName))
    let captionModel = try text("voice.caption.model", options.voiceCaptionModel)
    let project = try text("voice.project", options.voiceProject)
    let location = try text("voice.location", options.voiceLocation)
    guard let name else {
      guard [url, model, voice, captionModel, project, location].allSatisfy({ $0 == nil }) else {
        throw ValidationError("the other --voice options need --voice-provider")
      }
      return nil
    }
    guard let provider = VoiceProvider(rawValue: name.lowercased()) else {
      throw ValidationError("--voice-provider must be gemini, vertex or openai")
    }
    do throws(VoiceEndpoint.Invalid) {
      endpoint = try VoiceEndpoint(
        provider: provider, url: url, model: model, voice: voice, project: project, location: location,
        captionModel: captionModel)
    } catch {
      throw ValidationError("the --voice options are not valid: \(error.message)")
    }
    offer = VoiceOffer(provider: provider.rawValue, host: endpoint.host, needsKey: url == nil)
  }
}
