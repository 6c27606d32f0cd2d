import Assistant
import CoreMetrics
import DequeModule
import NIOCore
import Voice

/// Runs a conversation's calls and cancellations one after the other, in the model's order. Accessed on its loop only.
///
/// A call whose room or store is away is repeated under its id, so it takes effect once, and the model only notices a
/// pause. A cancelled call is not repeated: it might finalize an order after the guest has said no.
final class ConversationCalls {
  enum Output {
    case input(VoiceInput)
    case display(GuestConversation.Display)
  }

  private enum Step {
    case call(VoiceCall, since: NIODeadline)
    case cancel([String])
  }

  /// A model asks for one call per dish.
  static let maxWaiting = 32
  /// The last attempt may wait for the room, too. The provider's side gives a call up after 40 s.
  private static let repeatFor = TimeAmount.seconds(25)
  private static let repeatAfter = TimeAmount.milliseconds(500)
  /// The caption of a yes may come after the call that it has caused.
  private static let captionTimeout = TimeAmount.seconds(1)

  let tools: GuestConversation
  private let conversations: Conversations
  private let loop: any EventLoop
  /// Nil after `close`.
  private var tell: ((Output) -> Void)?
  private var waiting: Deque<Step> = []
  private var isBusy = false

  init(
    _ tools: GuestConversation, of conversations: Conversations, on loop: any EventLoop,
    tell: @escaping (Output) -> Void
  ) {
    self.tools = tools
    self.conversations = conversations
    self.loop = loop
    self.tell = tell
  }

  func run(_ call: VoiceCall) {
    guard waiting.count < Self.maxWaiting else { return answer(call, with: .tooManyCalls) }
    waiting.append(.call(call, since: .now()))
    goOn()
  }

  /// Words after a call has arrived are not its yes: they may be "no, wait".
  func guestSpoke() { if !isBusy { tools.guestSpoke() } }
  func guestTyped() { if !isBusy { tools.guestTyped() } }

  func cancel(_ ids: [String]) {
    var begun = ids
    for call in removeCalls(where: { ids.contains($0.id) }) {
      begun.removeAll { $0 == call.id }
      answer(call, with: .cancelled())
    }
    guard !begun.isEmpty else { return }
    if case .cancel(let earlier) = waiting.last {
      waiting[waiting.count - 1] = .cancel(earlier + begun.filter { !earlier.contains($0) })
    } else {
      waiting.append(.cancel(begun))
    }
    goOn()
  }

  /// Drops the calls that have not begun. When the rest is done, the tools forget the conversation.
  func close() {
    tell = nil
    _ = removeCalls { _ in true }
    goOn()
  }

  private func removeCalls(where isRemoved: (VoiceCall) -> Bool) -> [VoiceCall] {
    var (kept, removed) = (Deque<Step>(), [VoiceCall]())
    for step in waiting {
      if case .call(let call, _) = step, isRemoved(call) { removed.append(call) } else { kept.append(step) }
    }
    waiting = kept
    return removed
  }

  /// Each call must get a result, or the model may fall silent.
  private func answer(_ call: VoiceCall, with result: ToolResult) {
    tell?(.input(.result(callID: call.id, json: result.json)))
  }

  private func goOn() {
    guard !isBusy, !waiting.isEmpty || tell == nil else { return }
    isBusy = true
    let tools = tools
    switch waiting.popFirst() {
    case .call(let call, let since): attempt(call, since: since)
    case .cancel(let ids):
      conversations.perform(on: loop) {
        await tools.cancel(ids)
      } then: { note in
        if let note { self.tell?(.input(.note(note))) }
        self.finishStep()
      }
    case nil:
      conversations.perform(on: loop) {
        await tools.end()
      } then: { _ in
      }
    }
  }

  private func attempt(_ call: VoiceCall, since: NIODeadline) {
    let tools = tools
    conversations.perform(on: loop) {
      await tools.run(Assistant.Request(id: call.id, tool: call.name, arguments: call.arguments))
    } then: { answer in
      let (result, took) = (answer.result, NIODeadline.now() - since)
      let awaitsCaption = result.status == ToolResult.notAnswered.status && took < Self.captionTimeout
      let isTransient = result.isRetryable && result.status != ToolResult.tooManyCalls.status && took < Self.repeatFor
      if awaitsCaption || isTransient, self.tell != nil {
        if isTransient { self.conversations.metrics.repeatedCalls.increment() }
        return self.repeatUnlessCancelled(call, since: since)
      }
      self.conversations.metrics.calling.recordNanoseconds(took.nanoseconds)
      if let display = answer.display { self.tell?(.display(display)) }
      self.answer(call, with: result)
      self.finishStep()
    }
  }

  private func repeatUnlessCancelled(_ call: VoiceCall, since: NIODeadline) {
    conversations.perform(on: loop) {
      await Self.sleep(for: Self.repeatAfter)
    } then: { _ in
      for case .cancel(let ids) in self.waiting where ids.contains(call.id) {
        self.answer(call, with: .cancelled(mayHaveRun: true))
        return self.finishStep()
      }
      self.attempt(call, since: since)
    }
  }

  private static func sleep(for pause: TimeAmount) async {
    do {
      try await Task.sleep(for: Duration(pause))
    } catch {
      assertionFailure("nobody holds this task, so nobody cancels it")
    }
  }

  private func finishStep() {
    isBusy = false
    goOn()
  }
}
