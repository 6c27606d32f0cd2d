import BackOffice
import Customers
import JSONText
import Ordering
package import Orders
import RoomCore
import Synchronization

/// A voice agent's tools, for one guest in one room. They can do and see what that guest's page can, and no more.
///
///     let conversation = try await GuestConversation(assistant, guests: guests, seat: seat, language: "hi")
///     let setup = conversation.declarations(.gemini)
///     conversation.guestSpoke()
///     let (result, display) = await conversation.run(Assistant.Request(id: "1", tool: "add_item", arguments: …))
///     await conversation.end()
///
/// Await each `run` and `cancel` before the next, so that they take effect in the model's order.
package final class GuestConversation: Sendable {
  /// What the guest's screen should show.
  package enum Display: Equatable, Sendable {
    case dish(id: String)
    /// The order that is being read back, as a JSON object with `text`, `order` and `shares`, and `fulfilment` unless
    /// nothing of it is chosen. They are those of the tool's result.
    case summary([UInt8])
    /// The guest now orders in the table's next round, which has another room.
    case round(sessionID: String)
    /// The guest now takes part in the order of one of their circles. Its page has another conversation.
    case circle(id: String)
  }

  /// The order as it was last given to the agent to read aloud.
  private struct Summary {
    let token: String
    let call: String?
    /// How much longer the agent must speak before it can have read it. It falls below zero.
    var unread: Duration
    var isAnswered = false
  }

  private struct State {
    var bucket: TokenBucket
    var summary: Summary?
    /// Calls of which it is not known whether they took effect. Only additions outlast the next call: another change
    /// may be wanted anew.
    var unsettled: [(fingerprint: String, id: String?, isAddition: Bool)] = []
    /// The latest calls that have run under the id of an unsettled one.
    var repeats: [(id: String, ranAs: String)] = []
    /// The room in which the guest orders.
    var room: String

    func firstID(of id: String) -> String { repeats.first { $0.id == id }?.ranAs ?? id }
  }

  /// A model that loops must not keep the store busy. These are far below a client's own rate.
  static let callBurst = 40
  private static let callsPerSecond = 2.0
  /// People say about 15 characters a second. This is 40, because an agent may shorten or translate a summary.
  private static let minReadingTimePerCharacter = Duration.milliseconds(25)

  /// The names of dishes, as hints for captions.
  package let keywords: [String]
  private let assistant: Assistant
  private let tenant: TenantID
  /// Never shown to the guest or the model.
  private let session: String
  private let state: Mutex<State>
  private let identity = Identity()

  /// What the guest's page has said of itself.
  private final class Identity: Sendable {
    let value = Mutex<(key: String, link: String?)?>(nil)
  }

  /// Begins a conversation. The guest joins the room's order only when they want something of it.
  ///
  /// - Parameters:
  ///   - language: a language tag such as `en-IN`.
  ///   - name: what the guest is called, if their page knows it. Else the agent asks when it is needed.
  ///   - willStart: may refuse a new order of a circle.
  /// - Throws: `RefusalNotice.removed`, `wrong_tenant` as an `OrderRejection`, `RefusalNotice`, `StoreError`.
  package init(
    _ assistant: Assistant, guests: GuestAccess, seat: GuestSeat, language: String, name: String? = nil,
    willStart: @escaping @Sendable () throws -> Void = {}
  ) async throws {
    let briefing = try await GuestBriefing(assistant.services, seat: seat, language: language, name: name)
    let guest = Guest(seat: seat, name: name, willStart: willStart) { [identity, services = assistant.services] in
      guard let (key, code) = identity.value.withLock({ $0 }) else { return nil }
      let customer = try await services.directory.customers.owner(ofCode: code, by: services.links)
      return Visitor(tenant: seat.tenant, key: key, customer: customer)
    }
    self.assistant = assistant.serving(guest, guests: guests, with: briefing.registry)
    keywords = briefing.keywords
    tenant = seat.tenant
    session = try await assistant.begin(seat.tenant).record.id
    let bucket = TokenBucket(
      burst: Self.callBurst, perSecond: Self.callsPerSecond, now: assistant.services.now().nanoseconds)
    state = Mutex(State(bucket: bucket, room: seat.room.name))
  }

  package var instructions: String { assistant.registry.instructions }

  /// Instructions and tools in the form in which the platform's session is configured.
  /// All tools block; the provider's adapter leaves that out where it does not work.
  package func declarations(_ dialect: ToolDialect) -> [UInt8] {
    assistant.registry.declarations(dialect, isBlocking: true)
  }

  /// Lets the agent see the guest's circles.
  ///
  /// - Parameters:
  ///   - key: the browser's secret.
  ///   - link: the code of a customer's link.
  package func identify(key: String, link: String?) { identity.value.withLock { $0 = (key, link) } }

  package func agentSpoke(for duration: Duration) { state.withLock { $0.summary?.unread -= duration } }

  /// Who types or taps has the summary on their screen.
  package func guestTyped() { state.withLock { $0.summary?.isAnswered = true } }

  /// Notes that the guest has said something. It answers a summary only if the agent had spoken long enough to read that:
  /// the "okay" after a "one moment" does not.
  ///
  /// - Parameter agentSpeech: how long the agent has spoken since, if the news comes late.
  package func guestSpoke(before agentSpeech: Duration = .zero) {
    state.withLock { state in
      if let unread = state.summary?.unread, unread + agentSpeech <= .zero { state.summary?.isAnswered = true }
    }
  }

  /// Runs a call, once for each id. Errors are results, too.
  package func run(_ request: Assistant.Request) async -> (result: ToolResult, display: Display?) {
    let (now, fingerprint) = (assistant.services.now().nanoseconds, request.fingerprint)
    let (refusal, id) = state.withLock { state -> (ToolResult?, String?) in
      guard state.bucket.take(now: now) else { return (.tooManyCalls, nil) }
      if request.confirmsOrder, state.summary?.isAnswered != true { return (.notAnswered, nil) }
      // A model repeats a call under a new id, and the first may have taken effect.
      guard let first = state.unsettled.first(where: { $0.fingerprint == fingerprint }) else {
        return (nil, request.id.map(state.firstID))
      }
      if let id = request.id, let ranAs = first.id, state.firstID(of: id) != ranAs {
        state.repeats = state.repeats.suffix(Self.callBurst)
        state.repeats.append((id, ranAs))
      }
      return (nil, first.id)
    }
    if let refusal { return (refusal, nil) }
    let result = await answer(Assistant.Request(id: id, tool: request.tool, arguments: request.arguments))
    let fields = result.fields
    let round = state.withLock { state -> Display? in
      state.unsettled.removeAll { !$0.isAddition || $0.fingerprint == fingerprint }
      state.unsettled = state.unsettled.suffix(Self.callBurst)
      if result.isRetryable { state.unsettled.append((fingerprint, id, request.tool == Tool.addItem.name)) }
      if let token = fields["confirmationToken"]?.text, token != state.summary?.token {
        let length = fields["summary"]?.text?.count ?? 0
        state.summary = Summary(token: token, call: request.id, unread: Self.minReadingTimePerCharacter * length)
      }
      guard let room = fields["sessionId"]?.text, room != state.room else { return nil }
      state.room = room
      return .round(sessionID: room)
    }
    return (result, round ?? Display(fields))
  }

  private func answer(_ request: Assistant.Request) async -> ToolResult {
    do {
      return try await assistant.run(tenant, request, session: session)
    } catch {
      return ToolResult(assistant.failure(error, request.tool))
    }
  }

  /// Takes back calls that the provider has cancelled. Dishes that they have added are removed again, and those that
  /// have not run yet never will.
  ///
  /// - Returns: a note for the model if some have changed something that stays.
  package func cancel(_ ids: [String]) async -> String? {
    // A summary that was cut off has not been heard.
    state.withLock { if let call = $0.summary?.call, ids.contains(call) { $0.summary = nil } }
    let unsure = "Calls were cancelled, and may have run. Look with get_order before you change the order."
    let (calls, isUnsettled) = state.withLock { state -> ([String], Bool) in
      let calls = ids.prefix(Self.callBurst).map(state.firstID)
      let count = state.unsettled.count
      state.unsettled.removeAll { $0.id.map(calls.contains) ?? true }
      return (calls, state.unsettled.count < count)
    }
    do {
      let note = try await assistant.cancel(tenant, calls: calls, session: session).note
      return isUnsettled || ids.count > Self.callBurst ? unsure : note
    } catch {
      _ = assistant.failure(error, "cancel")
      return unsure
    }
  }

  /// Forgets what the guest has said. What is in the order stays. Without this, that happens after thirty days.
  package func end() async { await assistant.forget(tenant, session: session) }
}

extension GuestConversation.Display {
  fileprivate init?(_ result: JSONTree) {
    if let text = result["summary"] {
      var fields = ["text": text]
      for name in ["order", "shares", "fulfilment"] { fields[name] = result[name] }
      var writer = JSONWriter()
      JSONTree.object(fields).write(to: &writer)
      self = .summary(writer.bytes)
    } else if let id = result["dishId"]?.text {
      self = .dish(id: id)
    } else if let id = result["circleId"]?.text {
      self = .circle(id: id)
    } else {
      return nil
    }
  }
}

extension Assistant.Request {
  /// Whether it is the second step of finalizing.
  fileprivate var confirmsOrder: Bool {
    tool == Tool.finalizeCollaborativeOrder.name && arguments.withoutBlanks["confirmationToken"] != nil
  }
}

extension ToolResult {
  package static let notAnswered = ToolResult(
    ToolFailure(
      "confirmation_missing",
      "Nothing is finalized: the guest has not answered yet. Read the summary aloud, ask whether it is right, and wait "
        + "for their yes. If you have no summary, call again without a token."))
}
