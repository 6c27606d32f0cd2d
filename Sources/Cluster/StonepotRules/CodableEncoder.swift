import JSONText
package import RoomCore

/// The messages of a `Room` to its clients.
package struct CodableEncoder<Rules: Room>: RoomEncoder {
  package typealias Logic = CodableLogic<Rules>

  package let history: String
  /// Whose view is encoded, if the room has views.
  private var viewer: ParticipantID?
  /// Whether dialect `delta` gets the view, and the state in which its clients last got it.
  private var addedView: (isAdded: Bool, previous: Rules?) = (false, nil)
  private var isWithholding = false

  package init(history: String) { self.history = history }

  package static var hasViews: Bool { Rules.self is any RoomWithViews.Type }
  package static var hasFullTransients: Bool { true }

  package func view(for participant: ParticipantID?) -> Self {
    var encoder = self
    encoder.viewer = participant
    return encoder
  }

  package func addingView(changedSince previous: Logic.State?) -> Self {
    var encoder = self
    encoder.addedView = (Self.hasViews, previous?.room)
    return encoder
  }

  package func withholdingView() -> Self {
    var encoder = self
    encoder.isWithholding = true
    return encoder
  }

  package func announcement(
    of record: Recorded<Logic.Event>, state: Logic.State, online: Set<ParticipantID>, in dialect: Dialect
  ) -> [UInt8]? {
    var failure = record.event.error
    var (eventJSON, stateJSON): ([UInt8]?, [UInt8]?)
    do {
      eventJSON = try json(of: record.event)
    } catch {
      failure = "this event cannot be encoded: \(error)"
    }
    do {
      if dialect == .full {
        stateJSON = try viewJSON(of: state.room) ?? RoomJSON.encode(state.room)
      } else if addedView.isAdded {
        stateJSON = try viewJSON(of: state.room)
        // A previous view that could not be encoded has not reached the client.
        if let previous = addedView.previous, stateJSON == (try? viewJSON(of: previous)) { stateJSON = nil }
      }
    } catch {
      // Only the state after a command's last event has been checked.
      failure = "the state after this event cannot be encoded: \(error)"
    }
    return ServerMessage.message(eventJSON == nil ? "unchanged" : "event", reserving: 512, at: record.at) { writer in
      if let eventJSON { writer.field("event", json: eventJSON) }
      if let stateJSON { writer.field("state", json: stateJSON) }
      if dialect == .full { writer.field("online", online.sorted()) }
      writer.field("error", failure.map { Self.hasViews ? failureWithoutSecrets : $0 })
      if !Self.hasViews || eventJSON != nil || record.participant == viewer {
        writer.field("participantId", record.participant)
        writer.field("opId", record.cause?.operation.value)
      }
      writer.field("seq", record.sequence.number)
    }
  }

  package func sync(
    state: Logic.State, head: SequenceNumber, online: Set<ParticipantID>, in dialect: Dialect, now: Timestamp,
    hostAbsence: HostAbsence?
  ) -> [UInt8]? {
    ServerMessage.message("sync", reserving: 512 + (Self.hasViews ? 0 : state.sizeBytes), at: now) { writer in
      do {
        writer.field("state", json: try viewJSON(of: state.room) ?? state.json)
      } catch {
        writer.field("error", failureWithoutSecrets)
      }
      writer.field("online", online.sorted())
      writer.field("seq", head.number)
      writer.field("history", history)
    }
  }

  /// An encoder's error may quote the state.
  private var failureWithoutSecrets: String {
    isWithholding
      ? RefusalNotice.stepPaused.message : "a state, event or view cannot be encoded as JSON, or is too large"
  }

  /// Nil if the room has no views.
  private func viewJSON(of room: Rules) throws -> [UInt8]? {
    if isWithholding { throw RefusalNotice.stepPaused }
    return try (room as? any RoomWithViews).map { try RoomJSON.encode($0.view(for: viewer?.nameForRules ?? "")) }
  }

  /// Nil if nothing has changed, or the event is hidden.
  private func json(of event: Logic.Event) throws -> [UInt8]? {
    guard let change = event.change else { return nil }
    guard let rules = Rules.self as? any RoomWithViews.Type else { return change.json }
    if isWithholding { throw RefusalNotice.stepPaused }
    return try rules.json(of: change.value, for: viewer?.nameForRules ?? "")
  }

  package func presence(ofAll online: Set<ParticipantID>, now: Timestamp) -> [UInt8]? {
    ServerMessage.message("online", reserving: 256, at: now) { $0.field("online", online.sorted()) }
  }

  package func asksForState(_ command: JSONCommand) -> Bool { false }
}

extension RoomWithViews {
  /// - Parameter event: always an `Event`, which the caller cannot prove.
  fileprivate static func json(of event: Any, for participant: String) throws -> [UInt8]? {
    try (event as? Event).flatMap { view(of: $0, for: participant) }.map(RoomJSON.encode)
  }
}
