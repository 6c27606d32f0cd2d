import Gateway
import Hummingbird
import RoomCore
import StonepotRules

extension CodableGateway {
  func addRoutes(to router: Router<GatewayContext>, beside routes: Routes) {
    CommandRoute(beside: routes, decode: Self.operation).add(to: router)
    ClientFile.addRoutes(to: router)
  }

  /// A message that has come without a session, which would know what its client has sent and seen.
  static func operation(in body: [UInt8], by caller: ParticipantID?) throws(RefusalNotice) -> Operation<AnyCommand> {
    let message = try body.withUnsafeBytes { text in Result { () throws(RefusalNotice) in try CommandMessage(text) } }
      .get()
    guard !message.isSignal else { throw RefusalNotice(code: "invalid_message", message: "a signal needs a WebSocket") }
    guard let opId = message.opId else {
      throw RefusalNotice(code: "invalid_message", message: "opId is required, so that the request can be retried")
    }
    guard let sender = message.sender ?? caller, sender.isWellFormed else {
      throw RefusalNotice(code: "invalid_message", message: "participantId must be a string of \(ParticipantID.form)")
    }
    // Without `after` this may be a retry of any age. Nil would apply it again once the room has forgotten it.
    return Operation(
      id: OperationID(participant: sender, value: opId), after: message.after ?? .zero,
      command: .value(JSONCommand(type: message.type, data: message.data)))
  }
}
