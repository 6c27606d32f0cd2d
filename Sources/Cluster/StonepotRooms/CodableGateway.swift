import Gateway
import JSONText
import RoomCore
import StonepotRules

/// Reads clients' messages to a `Room`.
struct CodableGateway: GatewayApplication, SessionDelegate {
  static let maxSignalBytes = 4096

  let party: String
  var signalTypes: [String] = []

  var hasFullTransients: Bool { true }

  func makeSessionDelegate() -> any SessionDelegate { self }

  func participant(in query: Query) -> ParticipantID? {
    query["participantId"].map { ParticipantID($0) }.flatMap { $0.isWellFormed ? $0 : nil }
  }

  func received(_ text: UnsafeRawBufferPointer, in session: RoomSession) throws(RefusalNotice) {
    let message = try CommandMessage(text)
    if message.isSignal { return try relay(message, in: session) }
    if message.type == "ping" { return session.say(ServerMessage.pong(now: session.now)) }
    guard let sender = message.sender ?? session.participant, sender.isWellFormed else {
      throw RefusalNotice(
        code: "invalid_message", message: "participantId must be a string of \(ParticipantID.form)",
        operation: message.opId)
    }
    // The type is the client's text, which must not name a span.
    let span = session.beginSpan(type: party, parent: message.trace)
    session.submit(
      JSONCommand(type: message.type, data: message.data), by: sender, opId: message.opId, after: message.after,
      follows: message.follows, span: span)
  }

  /// With several commands in flight, a client could not tell which one was dropped.
  func opId(of text: UnsafeRawBufferPointer) -> String? {
    do { return try CommandMessage(text).opId } catch { return error.operation }
  }

  private func relay(_ message: CommandMessage, in session: RoomSession) throws(RefusalNotice) {
    guard signalTypes.contains(message.type) else {
      throw RefusalNotice(
        code: "invalid_message", message: "signal must be one of the room's signalTypes: \(signalTypes)")
    }
    guard message.data?.count ?? 0 <= Self.maxSignalBytes else {
      throw RefusalNotice(code: "limit_exceeded", message: "a signal's data has at most \(Self.maxSignalBytes) bytes")
    }
    guard let sender = session.participant ?? session.firstSender else {
      throw RefusalNotice(code: "invalid_message", message: "a signal needs a token, or participantId in the URL")
    }
    guard message.sender ?? sender == sender else { throw .identityMismatch }
    let text = ServerMessage.message("signal", reserving: 256, at: session.now) { writer in
      writer.field("signal", message.type)
      writer.field("participantId", sender.value)
      if let data = message.data { writer.field("data", json: data) }
    }
    session.relay(text, by: sender)
  }
}
