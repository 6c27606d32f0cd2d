import Assistant
import BackOffice
import JSONText
import Voice

// The server's text messages of docs/integrate/voice-protocol.md.

/// Why the server ends a conversation.
enum ConversationEnding: String, Error, Sendable, CaseIterable {
  case off, forbidden, removed, busy, silence, unavailable, restarting
  case guestMinutes = "guest_minutes"
  case addressMinutes = "address_minutes"
  case tenantMinutes = "tenant_minutes"
  case tooFast = "too_fast"
  case tooSlow = "too_slow"
  case providerRefused = "provider_refused"
  case providerUnavailable = "provider_unavailable"
  /// The client has closed the WebSocket, so it never reads this.
  case left

  init(_ refusal: VoiceRefusal) {
    self =
      switch refusal {
      case .off: .off
      case .busy: .busy
      case .guestMinutes: .guestMinutes
      case .addressMinutes: .addressMinutes
      case .tenantMinutes: .tenantMinutes
      }
  }

  init(_ failure: VoiceFailure) {
    switch failure.kind {
    case .unavailable: self = .providerUnavailable
    case .rateLimited: self = .busy
    case .keyRefused, .quotaExceeded, .setupRefused: self = .providerRefused
    }
  }
}

/// To the client.
enum AgentMessage {
  case ready(inputRate: Int, outputRate: Int, secondsLeft: Int)
  case caption(Voice.Speaker, text: String, isFinal: Bool)
  case interrupted, turnEnded, reconnecting
  case display(GuestConversation.Display)
  case refused(MessageRefusal)
  case ended(ConversationEnding)

  var json: [UInt8] {
    let own = JSONWriter.object { writeFields(to: &$0) }
    guard case .display(.summary(let summary)) = self else { return own }
    // A summary is never an empty object.
    return own.dropLast() + [UInt8(ascii: ",")] + summary.dropFirst()
  }

  private func writeFields(to writer: inout JSONWriter) {
    switch self {
    case .ready(let inputRate, let outputRate, let secondsLeft):
      writer.field("type", word: "ready")
      writer.field("inputRate", inputRate)
      writer.field("outputRate", outputRate)
      writer.field("secondsLeft", secondsLeft)
    case .caption(let who, let text, let isFinal):
      writer.field("type", word: "caption")
      writer.field("who", who.rawValue)
      writer.field("text", text)
      writer.field("isFinal", isFinal)
    case .interrupted: writer.field("type", word: "interrupted")
    case .turnEnded: writer.field("type", word: "turn_ended")
    case .reconnecting: writer.field("type", word: "reconnecting")
    case .display(.dish(let id)):
      writer.field("type", word: "dish")
      writer.field("dishId", id)
    case .display(.summary): writer.field("type", word: "summary")
    case .display(.round(let room)):
      writer.field("type", word: "round")
      writer.field("sessionId", room)
    case .display(.circle(let id)):
      writer.field("type", word: "circle")
      writer.field("circleId", id)
    case .refused(let refusal):
      writer.field("type", word: "refused")
      writer.field("code", refusal.code)
      writer.field("message", refusal.message)
    case .ended(let ending):
      writer.field("type", word: "ended")
      writer.field("reason", ending.rawValue)
    }
  }
}
