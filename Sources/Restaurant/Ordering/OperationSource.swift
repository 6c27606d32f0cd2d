package import RoomCore

/// Where an operation without a connection comes from. Its id begins with this, also in the journal.
package enum OperationSource: String {
  /// A request over HTTP, or a voice agent's call.
  case request = "http:"
  case records = "records:"
  /// A join that a person has asked for, by their own link or through a voice agent.
  case person = "person:"

  package func id(_ name: String, by participant: ParticipantID) -> OperationID {
    OperationID(participant: participant, value: rawValue + name)
  }

  /// Whether a tenant's server can have sent the operation in somebody's name.
  static func mayBeOfServer(_ id: String) -> Bool { id.hasPrefix(request.rawValue) || id.hasPrefix(records.rawValue) }
}
