import JSONText
import RoomCore

/// The messages of a `Room` to its clients.
struct CodableEncoder<Rules: Room>: RoomEncoder {
  typealias Logic = CodableLogic<Rules>

  let history: String

  func announcement(
    of record: Recorded<Logic.Event>, state: Logic.State, online: Set<ParticipantID>, in dialect: Dialect
  ) -> [UInt8]? {
    let change = record.event.change
    return ServerMessage.message(change == nil ? "unchanged" : "event", reserving: 512, at: record.at) { writer in
      if let change { writer.field("event", json: change.json) }
      var failure = record.event.error
      if dialect == .full {
        do {
          writer.field("state", json: try RoomJSON.encode(state.room))
        } catch {
          // Only the state after a command's last event has been checked.
          failure = "the state after this event cannot be encoded: \(error)"
        }
        writer.field("online", online.sorted())
      }
      writer.field("error", failure)
      writer.field("participantId", record.participant)
      writer.field("opId", record.cause?.operation.value)
      writer.field("seq", record.sequence.number)
    }
  }

  func sync(
    state: Logic.State, head: SequenceNumber, online: Set<ParticipantID>, in dialect: Dialect, now: Timestamp,
    hostAbsence: HostAbsence?
  ) -> [UInt8]? {
    ServerMessage.message("sync", reserving: 512 + state.sizeBytes, at: now) { writer in
      writer.field("state", json: state.json)
      writer.field("online", online.sorted())
      writer.field("seq", head.number)
      writer.field("history", history)
    }
  }

  func presence(ofAll online: Set<ParticipantID>, now: Timestamp) -> [UInt8]? {
    ServerMessage.message("online", reserving: 256, at: now) { $0.field("online", online.sorted()) }
  }

  func asksForState(_ command: JSONCommand) -> Bool { false }
}
