import Foundation
import RoomCore
import Synchronization

@testable import Outgoing
@testable import PaymentProviders

/// Answers the requests of a provider's adapter, and remembers them.
final class ProviderMock: Sendable {
  private struct State {
    var answers: [Result<HTTPAnswer, AttemptFailure>] = []
    var requests: [OutgoingRequest] = []
  }

  private let state = Mutex(State())

  /// - Parameter answers: in the order of the requests. Later ones get no answer.
  init(_ answers: Result<HTTPAnswer, AttemptFailure>...) { state.withLock { $0.answers = answers } }

  var requests: [OutgoingRequest] { state.withLock { $0.requests } }

  var send: ProviderServer.Send {
    { request in
      self.state.withLock { state in
        state.requests.append(request)
        return state.answers.isEmpty ? .failure(.timedOut) : state.answers.removeFirst()
      }
    }
  }
}

extension Result<HTTPAnswer, AttemptFailure> {
  static func answer(_ body: String, status: Int = 200) -> Self {
    .success(HTTPAnswer(status: status, retryAfter: nil, body: Array(body.utf8)))
  }
}

extension OutgoingRequest {
  var line: String { "\(method.rawValue) \(url.text)" }

  func header(_ name: String) -> String? { headers.first { $0.name == name }?.value }

  /// The body as a form.
  var fields: [String: String] {
    let items = URLComponents(string: "?" + String(decoding: body, as: UTF8.self))?.queryItems ?? []
    return Dictionary(items.map { ($0.name, $0.value ?? "") }) { first, _ in "\(first), twice" }
  }
}

/// Messages that the providers' own packages have signed. `Golden/provider_messages.py` makes them.
struct GoldenMessages {
  struct Entry: Decodable {
    let name: String
    let headers: [String: String]
    let body: String

    var message: ProviderMessage { ProviderMessage(headers: headers, body: Array(body.utf8)) }
  }

  private struct File: Decodable {
    let secret: String
    let seconds: Int64
    let stripe: [Entry]
    let razorpay: [Entry]
  }

  let secret: String
  let signedAt: Timestamp
  let stripe: [Entry]
  let razorpay: [Entry]

  init() throws {
    let path = URL(fileURLWithPath: #filePath).deletingLastPathComponent().deletingLastPathComponent()
      .appending(path: "Golden/provider_messages.json")
    let file = try JSONDecoder().decode(File.self, from: Data(contentsOf: path))
    (secret, signedAt) = (file.secret, Timestamp(millis: file.seconds * 1000))
    (stripe, razorpay) = (file.stripe, file.razorpay)
  }
}
