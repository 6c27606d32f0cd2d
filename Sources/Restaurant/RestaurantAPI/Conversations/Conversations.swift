import Assistant
import BackOffice
import CoreMetrics
import Gateway
import Link
import Logging
import NIOCore
import Ordering
import Orders
import RecordTypes
import RoomCore
import Synchronization
import Voice

/// What the conversations of a gateway share, and all that they ask of store and rooms.
final class Conversations: Sendable {
  /// What a conversation needs to begin.
  struct Admitted: Sendable {
    let tenant: TenantID
    let lease: VoiceLease
    let client: VoiceClient
    let key: VoiceKey?
    let tools: GuestConversation
    let setup: ConversationSetup
  }

  private struct State {
    var conversations = 0
    var tasks = 0
    var isEnding = false
  }

  let api: TenantAPI
  let metrics = ConversationMetrics()
  let logger: Logger
  private let logLimit = LogLimit(burst: 5)
  private let state = Mutex(State())
  private let ended = Latch<Void>()

  init(_ api: TenantAPI, logger: Logger) {
    self.api = api
    self.logger = logger
  }

  private var accounts: VoiceAccounts { api.services.voice }

  // MARK: - Places and tasks

  /// - Returns: false if this process has all its conversations. Else `leave` must follow.
  func enter() -> Bool {
    let hasPlace = state.withLock { state in
      guard state.conversations < api.settings.maxConversations else { return false }
      state.conversations += 1
      return true
    }
    if hasPlace { metrics.conversations.increment() }
    return hasPlace
  }

  func leave() {
    state.withLock { $0.conversations -= 1 }
    metrics.conversations.decrement()
  }

  /// Does `work` away from the loop, so that audio does not wait for it. Must be called on the loop, where `then` runs.
  func perform<Value: Sendable>(
    on loop: any EventLoop, _ work: @escaping @Sendable () async -> Value, then: @escaping (Value) -> Void
  ) {
    state.withLock { $0.tasks += 1 }
    loop.makeFutureWithTask { await work() }.assumeIsolated().whenSuccess { value in
      then(value)
      let isLast = self.state.withLock { state in
        state.tasks -= 1
        return state.isEnding && state.tasks == 0
      }
      if isLast { self.ended.open() }
    }
  }

  /// Returns when closed conversations have given their time back, or the task is cancelled.
  func allEnded() async {
    let isOver = state.withLock { state in
      state.isEnding = true
      return state.tasks == 0
    }
    if isOver { ended.open() }
    _ = await ended.wait()
  }

  func warn(_ message: Logger.Message, of tenant: TenantID?, reason: String) {
    guard logLimit.take() else { return }
    logger.warning(message, metadata: ["tenant": "\(tenant?.value ?? "")", "reason": "\(reason)"])
  }

  // MARK: - Store and rooms

  func admit(_ entry: ConversationEntry) async -> Result<Admitted, ConversationEnding> {
    guard let client = api.services.voiceClient else { return .failure(.off) }
    var taken: VoiceLease?
    do {
      let tenant = try await tenant(of: entry)
      let (lease, text) = try await accounts.begin(
        tenant, as: entry.participant, in: entry.room, from: api.settings.knowsAddresses ? entry.address : nil)
      taken = lease
      let provider = client.endpoint.provider
      let key = try text.map { try VoiceKey($0, for: provider) }
      let seat = GuestSeat(
        tenant: tenant, room: entry.room, participant: entry.participant, admittedAt: entry.identity?.issuedAt)
      let tools = try await GuestConversation(
        api.services.assistant, guests: api.guests, seat: seat, language: entry.language, name: entry.name
      ) { [starts = api.starts, address = entry.address] in
        if let address { try starts?.count(address) }
      }
      let setup = ConversationSetup(
        declarations: tools.declarations(provider.dialect), language: entry.language,
        isPushToTalk: entry.isPushToTalk, keywords: tools.keywords)
      return .success(Admitted(tenant: tenant, lease: lease, client: client, key: key, tools: tools, setup: setup))
    } catch {
      if let taken { await end(taken, after: nil) }
      return .failure(ending(for: error, of: entry.tenant))
    }
  }

  /// Who pays. With a token that names no tenant, its holder could start an order in the name of any.
  private func tenant(of entry: ConversationEntry) async throws -> TenantID {
    let order = try await api.guests.order(in: entry.room)
    guard let tenant = try await api.services.directory.tenant(of: entry.room, with: order, orNamed: entry.tenant),
      entry.identity == nil || entry.identity?.tenant == tenant
    else { throw ConversationEnding.forbidden }
    if entry.identity?.wasRemoved(from: order) == true { throw ConversationEnding.removed }
    return tenant
  }

  func extend(_ lease: VoiceLease, of tenant: TenantID) async -> Result<VoiceLease, ConversationEnding> {
    do {
      return .success(try await accounts.extend(lease))
    } catch {
      return .failure(ending(for: error, of: tenant))
    }
  }

  func end(_ lease: VoiceLease, after seconds: Int?) async {
    do {
      try await accounts.end(lease, after: seconds)
    } catch {
      warn("a conversation's unused time was not given back", of: nil, reason: "\(error)")
    }
  }

  /// False also if the room cannot be asked now: the conversation outlasts that, and each tool checks again.
  func wasRemoved(_ identity: TokenIdentity, from room: RoomID) async -> Bool {
    do {
      return identity.wasRemoved(from: try await api.guests.order(in: room))
    } catch {
      warn("a conversation's room cannot say whether its guest was removed", of: identity.tenant, reason: "\(error)")
      return false
    }
  }

  private func ending(for error: any Error, of tenant: TenantID?) -> ConversationEnding {
    if let ending = error as? ConversationEnding { return ending }
    if let refusal = error as? VoiceRefusal { return ConversationEnding(refusal) }
    if (error as? RefusalNotice)?.code == RefusalNotice.removed.code { return .removed }
    if error is OrderRejection { return .forbidden }
    warn("a conversation cannot begin or go on", of: tenant, reason: "\(error)")
    return error is VoiceKey.Invalid || (error as? RecordRejection)?.code == .providerRefused
      ? .providerRefused : .unavailable
  }
}

extension VoiceProvider {
  var dialect: ToolDialect { self == .openai ? .openai : .gemini }
}
