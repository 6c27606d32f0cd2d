import JSONText
import RoomCore
import StonepotRules

/// A client's message: `{type, data, participantId, opId, after, follows, traceparent}`, or
/// `{signal, data, participantId}`.
struct CommandMessage {
  var type = ""
  /// Whether it is relayed to the room's clients, and not a command.
  var isSignal = false
  var data: [UInt8]?
  var sender: ParticipantID?
  var opId: String?
  var after: SequenceNumber?
  var follows: String?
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
    // Earlier releases have ignored the field, so another kind of value is no error.
    follows = fields["follows"]?.text.flatMap { $0.isName(maxBytes: OperationID.maxBytes) ? $0 : nil }
    isSignal = fields["type"] == nil && fields["signal"] != nil
    let key = isSignal ? "signal" : "type"
    guard let type = fields[key]?.text else { throw invalid("\(key) must be a string") }
    self.type = type
    sender = fields["participantId"].map { ParticipantID($0.text ?? "") }
    trace = fields["traceparent"]?.text.flatMap { TraceParent($0) }
  }

  private func invalid(_ rule: String) -> RefusalNotice {
    RefusalNotice(code: "invalid_message", message: rule, operation: opId)
  }
}
