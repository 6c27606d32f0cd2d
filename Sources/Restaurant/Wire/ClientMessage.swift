import JSONText
public import Ordering
public import RoomCore

/// A message from a client: `{type, participantId, participantName, timestamp, data, opId, after, traceparent}`.
public struct ClientMessage: Sendable, Equatable {
  public enum Body: Sendable, Equatable {
    /// A change for the room to decide and store.
    case operation(OrderCommand)
    /// Whether the participant is speaking. Passed on to others and not stored.
    case speaking(Bool)
    /// Answered with a `pong`.
    case ping
    /// Answered with a `progress`, now and after each change.
    case follow
  }

  /// What the span of a message needs.
  public struct TraceFields: Sendable, Equatable {
    /// One of the known types.
    public let type: String
    /// Nil if there is none, or it is invalid.
    public let parent: TraceParent?
  }

  public let participant: ParticipantID
  /// The client's id for the operation; nil: the gateway creates one.
  public let opId: String?
  /// The last position that the client had seen when it first sent this; nil: the gateway knows it.
  public let after: SequenceNumber?
  public let body: Body
  /// Nil unless it was asked for.
  public private(set) var trace: TraceFields?

  public init(
    participant: ParticipantID, opId: String? = nil, after: SequenceNumber? = nil, body: Body
  ) {
    self.participant = participant
    self.opId = opId
    self.after = after
    self.body = body
  }

  public static func decode(_ text: [UInt8]) throws(WireError) -> ClientMessage {
    let result = text.withUnsafeBytes { text in
      Result { () throws(WireError) -> ClientMessage in try decode(text) }
    }
    return try result.get()
  }

  /// - Parameter readsTrace: whether `traceparent` is read, or skipped like an unknown field.
  /// - Throws: `invalid_json` if the text is not JSON, else what is wrong with a field. The error contains `opId` if
  ///   that can be read.
  public static func decode(_ text: UnsafeRawBufferPointer, readsTrace: Bool = false) throws(WireError) -> ClientMessage
  {
    var reader = JSONReader(borrowing: text)
    do throws(WireError) {
      guard try reader.kind() == .object else { throw WireError(.invalidMessage, "a message must be an object") }
      let message = try reader.inputObject { envelope throws(WireError) in
        try ClientMessage(from: &envelope, readsTrace: readsTrace)
      }
      try reader.strictly { reader throws(JSONError) in try reader.finish() }
      return message
    } catch {
      throw explained(error, in: text)
    }
  }

  /// The text may be invalid after the error, or contain `opId` there.
  @inline(never)
  private static func explained(_ problem: WireError, in text: UnsafeRawBufferPointer) -> WireError {
    var reader = JSONReader(borrowing: text)
    let name: OperationName? = reader.fieldIfReadable("opId")
    reader = JSONReader(borrowing: text)
    do throws(JSONError) {
      try reader.skip()
      try reader.finish()
    } catch {
      return WireError(error).naming(name?.text)
    }
    return problem.naming(name?.text)
  }

  /// Reads fields in the order in which clients usually send them.
  private init(from envelope: inout InputObject, readsTrace: Bool) throws(WireError) {
    let word: String = try envelope.required("type")
    // These need no sender.
    if word == "ping" || word == "follow" {
      let sender: ParticipantID? = try envelope.optional("participantId")
      let name: OperationName? = try envelope.optional("opId")
      self.init(participant: sender ?? .anonymous, opId: name?.text, body: word == "ping" ? .ping : .follow)
      return
    }
    guard let type = MessageType(rawValue: word) else {
      throw WireError(.unknownType, "type must be \(MessageType.rule)")
    }
    let participant: ParticipantID = try envelope.required("participantId")
    let participantName: String? = try envelope.optional("participantName")
    // Unused, and usually at this place.
    do throws(JSONError) { try envelope.ignore("timestamp") } catch { throw WireError(error) }
    // A search for `opId` would parse `data` twice.
    var name: OperationName? = envelope.isNext("data") ? nil : try envelope.optional("opId")
    let said = try envelope.value("data") { reader throws(WireError) in try type.body(from: &reader) }
    if name == nil { name = try envelope.optional("opId") }
    let after: Int64? = try envelope.optional("after")
    var body = if let said { said } else { try type.bodyWithoutData() }
    // Existing participants may return with their id alone. The order refuses a new one without a name.
    if type == .join { body = body.naming(participantName ?? "") }
    self.init(
      participant: participant, opId: name?.text, after: after.map { SequenceNumber($0) }, body: body)
    if readsTrace { trace = TraceFields(type: type.rawValue, parent: try Self.parent(in: &envelope)) }
  }

  /// An invalid value is no error (W3C Trace Context, section 4.3).
  @inline(never)
  private static func parent(in envelope: inout InputObject) throws(WireError) -> TraceParent? {
    let text = try envelope.value("traceparent") { reader throws(WireError) -> String? in
      if let text = try String.read(reader.kind(), from: &reader) { return text }
      try reader.strictly { reader throws(JSONError) in try reader.skip() }
      return nil
    }
    return text?.flatMap { TraceParent($0) }
  }
}

private struct OperationName: FieldValue {
  static let rule = OperationID.rule
  let text: String

  static func read(_ kind: JSONReader.Kind, from reader: inout JSONReader) throws(WireError) -> OperationName? {
    guard let text = try String.read(kind, from: &reader), text.isName(maxBytes: OperationID.maxBytes) else {
      return nil
    }
    return OperationName(text: text)
  }
}

extension ClientMessage.Body {
  /// Adds the name to a join. It is outside of `data` and may come after it.
  fileprivate func naming(_ name: String) -> Self {
    guard case .operation(.join(var join)) = self else { return self }
    join.name = name
    return .operation(.join(join))
  }
}
