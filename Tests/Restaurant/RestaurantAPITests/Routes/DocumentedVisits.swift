import Load
import Testing
import WebSocketTesting

/// The part about guests who come back of the test that compares responses with the document.
struct DocumentedVisits {
  let port: Int
  /// A browser's `PushSubscription`.
  let subscription: String

  private static let secret = "the secret of a browser that comes back"

  func check(_ caller: inout DocumentCaller) async throws {
    let tenant = ["tenant": "regulars"]
    try await caller.call("putTenant", 201, tenant, #"{"name":"Regulars","guests":"anybody"}"#)
    let entry = try await caller.call(
      "enterAsGuest", 200, #"{"guest":"\#(Self.secret)","tenantId":"regulars"}"#, headers: [])
    let (room, host) = (try #require(entry["sessionId"].string), try #require(entry["participantId"].string))
    let token = try #require(entry["roomUrl"].string?.split(separator: "=").last)
    let client = try await RoomClient.open(port, "\(RoomClient.path)\(room)?token=\(token)")
    client.send("join", as: host, data: #"{"circleId":"c","tenantId":"regulars"}"#)
    client.add("Dal", as: host)
    client.send("finalize", as: host)
    _ = try await client.next("order_finalized")
    await client.socket.disconnect()

    let (own, strange) = (["Authorization: Bearer \(Self.secret)"], ["Authorization: Bearer the secret of a stranger"])
    let visit = tenant.merging(["room": room]) { $1 }
    try await caller.call("saveGuestCircle", 422, visit, #"{"name":" "}"#, headers: own)
    try await caller.call("saveGuestCircle", 404, visit, #"{"name":"Home"}"#, headers: strange)
    try await caller.call("saveGuestCircle", 200, visit, #"{"name":"Home"}"#, headers: own)
    #expect(try await caller.call("enterNextOrder", 200, visit, headers: own)["isNew"] == true)
    try await caller.call("enterNextOrder", 404, visit, headers: strange)

    let rooms = #"{"sessionIds":["\#(room)","\#(room)","no-such-room"]}"#
    let found = try await caller.call("findVisits", 200, tenant, rooms, headers: own)["visits"].elements
    #expect(found.map { $0["circle"]["isOrdering"] } == [true])
    #expect(try await caller.call("findVisits", 200, tenant, rooms, headers: strange)["visits"] == [])
    let tooMany = (0...60).map { #""r\#($0)""# }.joined(separator: ",")
    for body in ["{}", #"{"sessionIds":["a b"]}"#, #"{"sessionIds":[\#(tooMany)]}"#] {
      try await caller.call("findVisits", 422, tenant, body, headers: own)
    }

    try await caller.call("getVisitNotices", 200, visit, headers: own)
    try await caller.call("putVisitNotices", 404, visit, subscription, headers: strange)
    let browser = try #require(
      try await caller.call("putVisitNotices", 200, visit, subscription, headers: own)["id"].string)
    try await caller.call("deleteVisitNotices", 204, visit.merging(["browser": browser]) { $1 }, headers: own)
    try await caller.call("leaveGuestCircle", 204, visit, headers: own)
  }
}
