import ArgumentParser
import Configuration
import Dictation
import Foundation
import Link
import Outgoing
import Server

/// The options for turning speech into text; see docs/operate/voice.md.
struct TranscriptionOptions: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      "Send guests' recordings to this server with OpenAI's API: https://api.openai.com (default: none).",
      valueName: "url"))
  var transcriptionURL: String?

  @Option(help: ArgumentHelp("That server's model (default: gpt-transcribe).", valueName: "name"))
  var transcriptionModel: String?

  @Option(help: ArgumentHelp("The key for that server. Better set in the environment or a file.", valueName: "key"))
  var transcriptionKey: String?

  @Option(help: ArgumentHelp("A file with that key.", valueName: "path"))
  var transcriptionKeyFile: String?

  @Option(
    help: ArgumentHelp(
      "Recordings per day for a tenant's guests, and again for its staff (default: 1000).", valueName: "n|off"))
  var transcriptionLimit: String?

  @Option(help: ArgumentHelp("How long that server may take for a recording (default: 15).", valueName: "seconds"))
  var transcriptionTimeout: Int?
}

extension TranscriptionServer {
  /// Nil without a URL.
  init?(_ sources: inout SettingsSources, _ options: TranscriptionOptions) throws {
    // Some servers have their key in the URL.
    let url = sources.secret("transcription.url", options.transcriptionURL)?.bare ?? ""
    let model = sources.string("transcription.model", options.transcriptionModel, default: "gpt-transcribe")
    var key = sources.secret("transcription.key", options.transcriptionKey)?.bare ?? ""
    let file = try sources.optionalString("transcription.key.file", options.transcriptionKeyFile, isUsed: !url.isEmpty)
    let limit = try sources.limit("transcription.limit", options.transcriptionLimit, default: "1000")
    let timeout = try sources.int("transcription.timeout", options.transcriptionTimeout, default: 15, in: 1...300)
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
      timeout: .seconds(timeout))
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
