import ArgumentParser
import Dictation
import Foundation
import Link
import Outgoing
import Server

/// The options for turning speech into text; see docs/operate/voice.md.
struct TranscriptionOptions: ParsableArguments {
  // Some servers have their key in the URL.
  @Option(
    .secret(
      "transcription-url", valueName: "url",
      help: "Send guests' recordings to this server with OpenAI's API: https://api.openai.com (default: none)"))
  var transcriptionURL: Setting<String?>

  @Option(.text("transcription-model", default: "gpt-transcribe", valueName: "name", help: "That server's model"))
  var transcriptionModel: Setting<String>

  @Option(
    .secret(
      "transcription-key", valueName: "key", help: "The key for that server. Better set in the environment or a file"))
  var transcriptionKey: Setting<String?>

  @Option(.optional("transcription-key-file", valueName: "path", help: "A file with that key"))
  var transcriptionKeyFile: Setting<String?>

  @Option(
    .limit(
      "transcription-limit", default: 1000, help: "Recordings per day for a tenant's guests, and again for its staff"))
  var transcriptionLimit: Setting<Int?>

  @Option(
    .seconds(
      "transcription-timeout", default: .seconds(15), in: 1...300, help: "How long that server may take for a recording"
    ))
  var transcriptionTimeout: Setting<Duration>
}

extension TranscriptionServer {
  /// Nil without a URL.
  init?(_ sources: inout SettingsSources, _ options: TranscriptionOptions) throws {
    let url = try sources.read(options.transcriptionURL)?.bare ?? ""
    let model = try sources.read(options.transcriptionModel)
    var key = try sources.read(options.transcriptionKey)?.bare ?? ""
    let file = try sources.read(options.transcriptionKeyFile, isUsed: !url.isEmpty)
    let limit = try sources.read(options.transcriptionLimit)
    let timeout = try sources.read(options.transcriptionTimeout)
    if url.isEmpty { return nil }
    if let file {
      guard key.isEmpty else { throw ValidationError("give either --transcription-key or --transcription-key-file") }
      do {
        key = try String(contentsOfFile: file, encoding: .utf8).bare
      } catch {
        throw ValidationError("--transcription-key-file cannot be read: \(error.localizedDescription)")
      }
      if key.isEmpty { throw ValidationError("--transcription-key-file is empty") }
    }
    guard !model.isEmpty, Self.isOneWord(model), Self.isOneWord(key) else {
      throw ValidationError("the model and the key for transcription must each be one word of ASCII")
    }
    self.init(
      url: try Self.endpoint(url), model: model, key: key.isEmpty ? nil : key, recordingsPerDay: limit,
      timeout: timeout)
  }

  private static func isOneWord(_ text: String) -> Bool { text.utf8.allSatisfy { 0x21...0x7E ~= $0 } }

  /// Completes a server's address, or a base URL as OpenAI's libraries take it.
  private static func endpoint(_ url: String) throws -> OutgoingURL {
    let base = url.hasSuffix("/") ? String(url.dropLast()) : url
    let isHost = base.wholeMatch(of: #/[a-z]+://[^/?]+/#) != nil
    let whole =
      isHost ? "\(base)/v1/audio/transcriptions" : base.hasSuffix("/v1") ? "\(base)/audio/transcriptions" : url
    do throws(OutgoingURL.Invalid) {
      return try OutgoingURL(parsing: whole)
    } catch {
      throw ValidationError("--transcription-url \(error.rule)")
    }
  }
}
