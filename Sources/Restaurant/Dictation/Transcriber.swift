import JSONText
package import Logging
import Metrics
package import Outgoing
package import RecordCore
import RecordTypes
package import RoomCore
import Tenants
import Understanding

/// The server that the operator has named for turning speech into text. It has OpenAI's `/v1/audio/transcriptions`.
package struct TranscriptionServer: Sendable {
  package let url: OutgoingURL
  package let model: String
  let key: String?
  /// How many recordings a tenant's guests may send in a day, and its staff and keys again; nil: any number.
  let recordingsPerDay: Int?
  /// For one recording, with its wait in the server's queue. A longer one suits a slow machine, but guests wait that long
  /// for a server that hangs.
  package let timeout: Duration

  package init(url: OutgoingURL, model: String, key: String?, recordingsPerDay: Int?, timeout: Duration) {
    (self.url, self.model, self.key, self.recordingsPerDay) = (url, model, key, recordingsPerDay)
    self.timeout = timeout
  }
}

/// Has recordings transcribed, with the tenant's menu as the prompt. Neither they nor their texts are stored or logged.
package struct Transcriber: Sendable {
  package typealias Send = @Sendable (OutgoingRequest) async -> Result<HTTPAnswer, AttemptFailure>

  private enum Outcome: String, CaseIterable {
    case heard, silent, invalid, limited, failed
  }

  package let server: TranscriptionServer
  private let menus: MenuSearch
  private var directory: Directory { menus.directory }
  private let send: Send
  private let logger: Logger
  private let outcomes = Dictionary(
    uniqueKeysWithValues: Outcome.allCases.map {
      ($0, Counter(label: "stonepot_transcriptions_total", dimensions: [("outcome", $0.rawValue)]))
    })
  private let waits = Timer(label: "stonepot_transcription_seconds")

  /// Providers charge by the minute, and few bytes can be long. So a recording counts once for each of these.
  private static let secondsPerUse = 30.0
  /// That long at 6 kbit/s, the lowest rate of Opus.
  private static let leastBytesPerUse = 22_500
  private static let maxAnswerBytes = 64 << 10

  package init(_ menus: MenuSearch, server: TranscriptionServer, logger: Logger, send: @escaping Send) {
    (self.menus, self.server, self.logger, self.send) = (menus, server, logger, send)
  }

  /// - Returns: what was said, which may be nothing. It is short enough to be understood.
  /// - Throws: `menu_not_found`, `too_many_recordings`, `invalid_audio`, `provider_unavailable`.
  package func text(of recording: Recording, by speaker: Speaker, at tenant: TenantID) async throws -> String {
    guard let prompt = try await menus.preparedMenu(tenant)?.prompt else { throw RecordRejection.noMenu }
    let allowances = server.recordingsPerDay.map { Quota.recordings(tenant, by: speaker, perDay: $0) } ?? []
    do {
      if !allowances.isEmpty {
        try await directory.writeNow(tenant) { records, now in
          for allowance in allowances { try records.use(allowance, at: now) }
        }
      }
      let (heard, uses) = await ask(about: recording, prompt)
      if uses > 1, !allowances.isEmpty {
        try await directory.writeNow(tenant) { records, now in
          for allowance in allowances { _ = try records.count(allowance, times: uses - 1, at: now) }
        }
      }
      let text = try Self.tidy(heard.get(), prompt)
      outcomes[text.isEmpty ? .silent : .heard]?.increment()
      return text
    } catch let rejection as RecordRejection {
      let outcome: Outcome =
        rejection.code == .tooManyRecordings ? .limited : rejection.code == .invalidAudio ? .invalid : .failed
      outcomes[outcome]?.increment()
      throw rejection
    }
  }

  private static func tidy(_ heard: String, _ prompt: MenuPrompt) throws(RecordRejection) -> String {
    let most = SpokenOrder.maxLength
    // A text that repeats itself is longer than what was said.
    if heard.unicodeScalars.count <= most * 8 {
      let text = Transcript.tidy(heard, prompt: prompt)
      if text.unicodeScalars.count <= most { return text }
    }
    throw RecordRejection(.invalidAudio, "the recording has more than \(most) characters of text: say less at once")
  }

  // MARK: The server

  private func request(for recording: Recording, _ prompt: MenuPrompt) -> OutgoingRequest {
    // Nobody can guess it, so no part contains it.
    let boundary = shortDigest(directory.makeID())
    let fields: [(name: String, value: String?)] = [
      ("model", server.model), ("response_format", "json"), ("prompt", prompt.entries.isEmpty ? nil : prompt.text),
      (server.model.hasPrefix("gpt-transcribe") ? "languages[]" : "language", recording.language),
    ]
    let part = "--\(boundary)\r\nContent-Disposition: form-data; name="
    var head = ""
    for case (let name, let value?) in fields { head += "\(part)\"\(name)\"\r\n\r\n\(value)\r\n" }
    head += "\(part)\"file\"; filename=\"order.\(recording.format.rawValue)\"\r\n"
    head += "Content-Type: \(recording.format.contentType)\r\n\r\n"
    var body = Array(head.utf8)
    body += recording.bytes
    body += "\r\n--\(boundary)--\r\n".utf8
    var headers = [(name: "Content-Type", value: "multipart/form-data; boundary=\(boundary)")]
    if let key = server.key { headers.append((name: "Authorization", value: "Bearer \(key)")) }
    return OutgoingRequest(
      .post, server.url, headers: headers, body: body, keptBytes: Self.maxAnswerBytes, timeout: server.timeout)
  }

  private func ask(about recording: Recording, _ prompt: MenuPrompt) async -> (
    text: Result<String, RecordRejection>, uses: Int
  ) {
    // For a server that may have done the work, but whose answer is lost.
    let mostUses = (recording.bytes.count + Self.leastBytesPerUse - 1) / Self.leastBytesPerUse
    let start = directory.now()
    let result = await send(request(for: recording, prompt))
    waits.recordMilliseconds(max(0, directory.now().millis - start.millis))
    let answer: HTTPAnswer
    switch result {
    case .success(let got): answer = got
    case .failure(let failure):
      switch failure {
      case .timedOut, .ended, .malformed, .cancelled: return (.failure(unavailable(failure.description)), mostUses)
      case .unresolved, .refusedAddress, .insecure, .unreachable, .untrusted:
        return (.failure(unavailable(failure.description)), 1)
      }
    }
    // Proxies answer with HTML. Then the status says all.
    let body = (try? JSONTree(parsing: answer.body)) ?? .null
    guard answer.status == 200 else {
      // Not the error's message, which may quote the key.
      let field = body["error"]?["param"]?.text.map { String($0.prefix(40)) }
      guard [400, 413, 415, 422].contains(answer.status), field == nil || field == "file" else {
        let reason = "it has answered \(answer.status)" + (field.map { ", because of \($0)" } ?? "")
        return (.failure(unavailable(reason)), 1)
      }
      return (.failure(RecordRejection(.invalidAudio, "the transcription server cannot read this recording")), 1)
    }
    guard let text = body["text"]?.text else {
      return (.failure(unavailable("its answer is not JSON with a text")), mostUses)
    }
    guard case .number(let number)? = body["usage"]?["seconds"] ?? body["duration"],
      let seconds = Double("\(number.significand)e\(number.exponent)")
    else { return (.success(text), 1) }
    return (.success(text), Int((min(max(seconds, 1), 86_400) / Self.secondsPerUse).rounded(.up)))
  }

  /// The reason is for the operator alone.
  private func unavailable(_ reason: String) -> RecordRejection {
    logger.warning("a recording was not transcribed", metadata: ["host": "\(server.url.host)", "reason": "\(reason)"])
    return RecordRejection(.providerUnavailable, "speech cannot be turned into text now: type it, or try again")
  }
}
