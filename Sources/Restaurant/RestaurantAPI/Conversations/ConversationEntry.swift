import Gateway
import Ordering
import RoomCore

/// What is known of a client that opens a conversation.
struct ConversationEntry: Sendable {
  let room: RoomID
  /// The key for limits by address.
  let address: String?
  let language: String
  let isPushToTalk: Bool
  let name: String?
  private(set) var participant: ParticipantID
  /// The token's, or without tokens what the client says.
  private(set) var tenant: TenantID?
  private(set) var identity: TokenIdentity?

  /// - Parameter hasToken: whether `identify` follows.
  init(room: RoomID, query: Query, address: String?, hasToken: Bool) throws(Problem) {
    func invalid(_ detail: String) -> Problem {
      Problem(status: 422, code: "invalid_field", title: "The request was refused; nothing has changed", detail: detail)
    }
    func field(_ name: String) -> String? { query[name].flatMap { $0.isEmpty ? nil : $0 } }

    let (language, mode, name) = (field("language") ?? "en", field("mode") ?? "open", field("name"))
    let participant = ParticipantID(field("participantId") ?? "")
    guard Self.isLanguageTag(language) else { throw invalid("language must be a tag such as en or en-IN") }
    guard ["open", "push"].contains(mode) else { throw invalid("mode must be open or push") }
    guard name?.isName(maxBytes: 400) != false else { throw invalid("name is too long, or has control characters") }
    guard hasToken || participant.isWellFormed else { throw invalid("participantId is missing") }
    (self.room, self.address, self.language, self.name, self.participant) = (room, address, language, name, participant)
    isPushToTalk = mode == "push"
    tenant = try field("tenantId").map { text throws(Problem) in try RecordCall.requireTenantName(text) }
  }

  mutating func identify(as identity: TokenIdentity) {
    (self.identity, participant, tenant) = (identity, identity.participant, identity.tenant)
  }

  /// It becomes a part of the agent's instructions.
  private static func isLanguageTag(_ text: String) -> Bool {
    (2...35).contains(text.utf8.count) && text.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-") }
  }
}
