import Load
import Testing

/// A guest who has joined a room, in the test that compares responses with the document.
struct DocumentedGuest {
  let id: String
  let room: [String: String]
  let headers: [String]
  let path: String
  let client: RoomClient
  /// Of the invitation, if they have started the order.
  let code: Substring?
}

extension DocumentCaller {
  /// - Parameter way: the field that says where they enter.
  mutating func enter(_ name: String, _ way: String, of tenant: String, port: Int) async throws -> DocumentedGuest {
    let body = #"{"guest":"the secret of \#(name)'s browser",\#(way)}"#
    let entry = try await call("enterAsGuest", 200, body, headers: [])
    let (room, id) = (try #require(entry["sessionId"].string), try #require(entry["participantId"].string))
    let token = try #require(entry["roomUrl"].string?.split(separator: "=").last)
    let path = "\(RoomClient.path)\(room)?token=\(token)"
    let client = try await RoomClient.open(port, path)
    client.send("join", as: id, data: #"{"circleId":"c","tenantId":"\#(tenant)"}"#, name: name)
    _ = try await client.next("participant_joined")
    return DocumentedGuest(
      id: id, room: ["room": room], headers: ["Authorization: Bearer \(token)"], path: path, client: client,
      code: entry["invitation"]["url"].string?.split(separator: "#").last)
  }
}
