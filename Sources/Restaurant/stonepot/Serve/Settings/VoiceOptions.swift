import ArgumentParser
import BackOffice
import Link
import RestaurantAPI
import Server
import Voice

/// The options for conversations; see docs/operate/voice.md.
struct VoiceOptions: ParsableArguments {
  @Option(
    .optional(
      "voice-provider", valueName: "gemini|vertex|openai", help: "Let guests talk to a voice agent of this provider"))
  var voiceProvider: Setting<String?>

  // Some servers have a key in the URL.
  @Option(
    .secret(
      "voice-url", valueName: "url", help: "Another server than the provider's own: ws://127.0.0.1:8765/v1/realtime"))
  var voiceURL: Setting<String?>

  @Option(
    .optional(
      "voice-model", valueName: "name", help: "The provider's model (default: gemini-3.8-live, or gpt-realtime-2.1)"))
  var voiceModel: Setting<String?>

  @Option(.optional("voice-name", valueName: "name", help: "The model's voice"))
  var voiceName: Setting<String?>

  @Option(
    .optional(
      "voice-caption-model", valueName: "name",
      help: "For openai: the model that writes the guest's captions (default: gpt-transcribe)"))
  var voiceCaptionModel: Setting<String?>

  @Option(
    .optional("voice-project", valueName: "id", help: "For vertex: the project (default: that of each tenant's key)"))
  var voiceProject: Setting<String?>

  @Option(.optional("voice-location", valueName: "name", help: "For vertex: the location (default: us-central1)"))
  var voiceLocation: Setting<String?>

  @Option(
    .int(
      "voice-conversations", default: APISettings().maxConversations, in: 1...100_000,
      help: "Maximum concurrent conversations of this process, with two file descriptors each"))
  var voiceConversations: Setting<Int>

  @Option(
    .seconds(
      "voice-silence", default: APISettings().conversationSilence, in: 5...3600,
      help: "How long a conversation may be silent"))
  var voiceSilence: Setting<Duration>
}

/// The provider of conversations.
struct VoiceChoice {
  let endpoint: VoiceEndpoint
  let offer: VoiceOffer

  /// Nil without a provider.
  init?(_ sources: inout SettingsSources, _ options: VoiceOptions) throws {
    // Each may be empty, as `${NAME:-}` leaves it.
    func text(_ setting: Setting<String?>) throws -> String? { try sources.read(setting, isUsed: false) }
    let name = try text(options.voiceProvider)
    let url = try sources.read(options.voiceURL).flatMap { $0.bare.isEmpty ? nil : $0.bare }
    let (model, voice) = (try text(options.voiceModel), try text(options.voiceName))
    let captionModel = try text(options.voiceCaptionModel)
    let project = try text(options.voiceProject)
    let location = try text(options.voiceLocation)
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
