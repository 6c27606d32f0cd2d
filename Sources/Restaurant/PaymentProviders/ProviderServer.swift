import JSONText
package import Outgoing
import RoomCore

/// A provider's API: sends requests, and sorts out the answers.
package struct ProviderServer: Sendable {
  /// What `OutgoingClient.send` does.
  package typealias Send = @Sendable (OutgoingRequest) async -> Result<HTTPAnswer, AttemptFailure>

  /// For people.
  let name: String
  let url: String
  /// Headers of every request.
  let headers: [(name: String, value: String)]
  /// Never shown, even if the provider repeats them in an error.
  let secrets: [String]
  let send: Send

  /// More than any answer has.
  private static let maxAnswerBytes = 1 << 20
  private static let maxReasonLength = 300

  /// - Parameter target: path and query, encoded.
  /// - Returns: the answer's JSON.
  func ask(
    _ method: OutgoingRequest.Method, _ target: String, headers: [(name: String, value: String)] = [],
    body: [UInt8] = []
  ) async throws(ProviderFailure) -> JSONTree {
    let address: OutgoingURL
    do {
      address = try OutgoingURL(parsing: url + target)
    } catch {
      throw .refused("\(name): url \(error.rule)")
    }
    let request = OutgoingRequest(
      method, address, headers: self.headers + headers, body: body, keptBytes: Self.maxAnswerBytes)
    switch await send(request) {
    case .failure(let failure): throw .unavailable("\(name): \(failure)")
    case .success(let answer):
      guard (200...299).contains(answer.status) else { throw failure(of: answer) }
      return try read(answer.body)
    }
  }

  /// Reads the JSON of an answer or a message.
  func read(_ text: [UInt8]) throws(ProviderFailure) -> JSONTree {
    do throws(JSONError) {
      return try JSONTree(parsing: text)
    } catch {
      throw .unavailable("\(name) has sent malformed JSON: \(error)")
    }
  }

  /// Stripe's codes of errors. Razorpay has the same code for all.
  private static let disputeCodes: Set<String> = ["charge_disputed", "refund_disputed_payment"]
  private static let tooSmallCode = "amount_too_small"

  private func failure(of answer: HTTPAnswer) -> ProviderFailure {
    let error = Self.error(in: answer)
    let text = error?["message"]?.text ?? error?["description"]?.text ?? "status \(answer.status)"
    let reason = "\(name): \(secrets.reduce(text) { $0.replacing($1, with: "…") }.prefix(Self.maxReasonLength))"
    let code = error?["code"]?.text ?? ""
    return switch answer.status {
    case 401: .unauthorized("\(name) does not know this key")
    case 403: .unauthorized(reason)
    // A conflict is an earlier attempt that still runs.
    case 408, 409, 425, 429, 500...: .unavailable(reason)
    case _ where Self.disputeCodes.contains(code): .disputed(reason)
    case _ where code == Self.tooSmallCode: .tooSmall
    default: .refused(reason)
    }
  }

  private static func error(in answer: HTTPAnswer) -> JSONTree? {
    do throws(JSONError) {
      return try JSONTree(parsing: answer.body)["error"]
    } catch {
      // A proxy may answer with a page for people.
      return nil
    }
  }
}

extension JSONTree {
  /// A time in seconds since 1970.
  func time(_ name: String) -> Timestamp? {
    self[name]?.integer.flatMap { (0..<1 << 40).contains($0) ? Timestamp(millis: $0 * 1000) : nil }
  }

  func requiredText(_ name: String) throws(ProviderFailure) -> String {
    guard let text = self[name]?.text else { throw .unavailable("'\(name)' is missing") }
    return text
  }

  func requiredInteger(_ name: String) throws(ProviderFailure) -> Int64 {
    guard let integer = self[name]?.integer else { throw .unavailable("'\(name)' is missing") }
    return integer
  }
}
