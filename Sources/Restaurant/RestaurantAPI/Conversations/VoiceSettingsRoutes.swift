import Assistant
import BackOffice
import Hummingbird
import JSONText
import Logging
import NIOCore
import RecordTypes
import Tenants
import Voice

/// A tenant's settings for conversations, for its managers.
struct VoiceSettingsRoutes: Sendable {
  let services: RecordServices

  func add(to router: RouteGroup) {
    router.answer(.get, "voice-settings", staff: .manager) { call in
      let shown = try await services.voice.settings(of: call.tenant)
      return .entity(shown.settings.version) { $0.voiceSettings(shown) }
    }
    router.answer(.patch, "voice-settings", staff: .manager) { call in
      let asked = try VoiceSettingsRequest(try await call.body())
      let (loop, logger) = (call.eventLoop, call.logger)
      let shown = try await services.voice.change(call.tenant, asked, by: call.member, if: call.condition) { key in
        try await check(key, on: loop, logger: logger)
      }
      return .entity(shown.settings.version) { $0.voiceSettings(shown) }
    }
  }

  /// Begins a conversation and ends it as soon as the provider listens, which tries the operator's settings, too.
  private func check(_ text: String, on loop: any EventLoop, logger: Logger) async throws {
    guard let client = services.voiceClient else { return }
    let provider = client.endpoint.provider
    let key: VoiceKey
    do throws(VoiceKey.Invalid) {
      key = try VoiceKey(text, for: provider)
    } catch {
      throw RecordRejection(.invalidField, "key: \(error.message)")
    }
    let setup = ConversationSetup(
      declarations: services.assistant.registry.declarations(provider.dialect), language: nil, isPushToTalk: false)
    let outcome = loop.makePromise(of: VoiceFailure?.self)
    loop.execute {
      var conversation: Conversation?
      conversation = Conversation(client, key: key, setup: setup, on: loop, logger: logger) { event in
        switch event {
        case .ready: outcome.succeed(nil)
        case .ended(let failure): outcome.succeed(failure)
        default: return
        }
        conversation.take()?.close()
      }
    }
    guard let failure = try await outcome.futureResult.get() else { return }
    throw RecordRejection(failure.kind == .unavailable ? .providerUnavailable : .providerRefused, failure.description)
  }
}
