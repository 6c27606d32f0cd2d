import Gateway
import JSONText
import RoomCore

/// Reads clients' messages to a `Room`: `{type, data, participantId, opId, after, traceparent}`.
struct CodableGateway: GatewayApplication, SessionDelegate {
  let party: String

  func makeSessionDelegate() -> any SessionDelegate { self }

  func participant(in query: Query) -> ParticipantID? {
    query["participantId"].map { ParticipantID($0) }.flatMap { $0.isWellFormed ? $0 : nil }
  }

  func received(_ text: UnsafeRawBufferPointer, in session: RoomSession) throws(RefusalNotice) {
    let message = try CommandMessage(text)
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
      span: span)
  }
}

private struct CommandMessage {
  var type = ""
  var data: [UInt8]?
  var sender: ParticipantID?
  var opId: String?
  var after: SequenceNumber?
  var trace: TraceParent?

  init(_ text: UnsafeRawBufferPointer) throws(RefusalNotice) {
    let fields: JSONTree
    do throws(JSONError) {
      var reader = JSONReader(borrowing: text)
      try reader.inputObject { object throws(JSONError) in
        // First, so that the sender learns which command is invalid.
        let id = try object.value("opId", JSONTree.read)?.text
        if id?.isName(maxBytes: OperationID.maxBytes) == true { opId = id }
        data = try object.json("data")
      }
      fields = try JSONTree(parsing: Array(text))
    } catch {
      throw RefusalNotice(
        code: "invalid_json", message: "the message is not a valid JSON object: \(error)", operation: opId)
    }
    guard opId != nil || fields["opId"] == nil else {
      throw invalid("opId must be \(OperationID.rule)")
    }
    if let field = fields["after"] {
      guard let number = field.integer, number >= 0 else { throw invalid("after must be an integer from 0") }
      after = SequenceNumber(number)
    }
    guard let type = fields["type"]?.text else { throw invalid("type must be a string") }
    self.type = type
    sender = fields["participantId"].map { ParticipantID($0.text ?? "") }
    trace = fields["traceparent"]?.text.flatMap { TraceParent($0) }
  }

  private func invalid(_ rule: String) -> RefusalNotice {
    RefusalNotice(code: "invalid_message", message: rule, operation: opId)
  }
}
