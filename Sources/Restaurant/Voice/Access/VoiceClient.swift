import NIOCore
package import Outgoing
package import RoomCore
import Synchronization

/// A process's way to its provider. It keeps the access tokens of service accounts.
package final class VoiceClient: Sendable {
  private struct Kept {
    /// Conversations that begin together wait for the same request.
    let token: Task<ServiceAccount.Token, any Error>
    var until: NIODeadline
  }

  /// More accounts than this fetch their tokens more often.
  private static let maxTokens = 4096
  /// A token should outlast the connection that it opens.
  private static let margin = TimeAmount.minutes(15)

  package let endpoint: VoiceEndpoint
  let outgoing: OutgoingClient
  private let timeOfDay: @Sendable () -> Timestamp
  private let tokens = Mutex<[[UInt8]: Kept]>([:])

  /// - Parameter now: dates the requests for access tokens.
  package init(endpoint: VoiceEndpoint, outgoing: OutgoingClient, now: @escaping @Sendable () -> Timestamp) {
    self.endpoint = endpoint
    self.outgoing = outgoing
    timeOfDay = now
  }

  /// The key itself, or an access token.
  func secret(of key: VoiceKey?, on loop: any EventLoop) -> EventLoopFuture<String?> {
    switch key?.secret {
    case nil: loop.makeSucceededFuture(nil)
    case .text(let text)?: loop.makeSucceededFuture(text)
    case .account(let account)?: loop.makeFutureWithTask { try await self.token(of: account) }
    }
  }

  func headers(secret: String?) -> [(name: String, value: String)] {
    guard let secret else { return [] }
    return [endpoint.provider == .gemini ? ("x-goog-api-key", secret) : ("Authorization", "Bearer \(secret)")]
  }

  func forgetToken(of account: ServiceAccount) { tokens.withLock { $0[account.digest] = nil } }

  private func token(of account: ServiceAccount) async throws -> String {
    let now = NIODeadline.now()
    let (task, isNew) = tokens.withLock { tokens in
      if let kept = tokens[account.digest], kept.until > now { return (kept.token, false) }
      if tokens.count >= Self.maxTokens { tokens.removeAll() }
      let task = Task { try await account.token(outgoing, beside: endpoint.url, now: timeOfDay()) }
      tokens[account.digest] = Kept(token: task, until: now + .minutes(1))
      return (task, true)
    }
    guard isNew else { return try await task.value.text }
    do {
      let token = try await task.value
      tokens.withLock { $0[account.digest]?.until = now + TimeAmount(token.lifetime) - Self.margin }
      return token.text
    } catch {
      forgetToken(of: account)
      throw error
    }
  }
}
