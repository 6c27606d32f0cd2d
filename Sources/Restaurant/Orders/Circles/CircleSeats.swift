import Billing
import Customers
package import Ordering
import RecordCore
package import RoomCore
package import Store

/// Who a circle's members are in the rooms of its orders. Ids differ from room to room.
extension RecordTransaction {
  func participant(_ member: Circle.Member, of circle: Circle, in room: RoomID) throws -> ParticipantID? {
    if let phone = member.phone {
      let known = try first(
        ParticipantID.self, "SELECT participant FROM order_participants WHERE collaborative_order = $1 AND phone = $2",
        room, phone)
      if let known { return known }
    }
    // Through the primary key: the index by member has a row for each of their orders.
    return try first(
      ParticipantID.self, "SELECT participant FROM circle_seats WHERE room = $1 AND member = $2 AND circle || '' = $3",
      room, member.id, circle.id)
  }

  func runningSeat(of member: Circle.Member, in circle: Circle, at now: Timestamp) throws -> Circle.Seat? {
    guard let room = try runningRoom(of: circle, at: now) else { return nil }
    return try participant(member, of: circle, in: room).map { Circle.Seat(room: room, participant: $0) }
  }

  /// - Returns: their id in the room: the entry's, unless they have come with another browser before.
  @discardableResult
  func seat(_ member: Circle.Member, of circle: Circle, at entry: Entry) throws -> ParticipantID {
    if let known = try participant(member, of: circle, in: entry.room) { return known }
    try persistMemberIDs(of: circle)
    try run(
      "INSERT INTO circle_seats (room, member, circle, participant) VALUES ($1, $2, $3, $4)", entry.room, member.id,
      circle.id, entry.participant)
    return entry.participant
  }

  /// The members who have a seat in a room, by their ids there.
  func seats(in room: RoomID) throws -> [ParticipantID: String] {
    try run("SELECT participant, member FROM circle_seats WHERE room = $1", room).reduce(into: [:]) {
      $0[try $1["participant"] as ParticipantID] = try $1["member"] as String
    }
  }

  /// The guests in circles whom an order connects with this customer, by a link or a typed number.
  package func guestsInCircles(_ tenant: TenantID, knownAs phone: PhoneNumber) throws -> [(
    circle: String, member: String
  )] {
    let own = "SELECT participant FROM order_participants WHERE tenant = $1 AND phone = $2"
    let rooms = "SELECT collaborative_order FROM order_participants WHERE tenant = $1 AND phone = $2"
    return try run(
      """
      SELECT circle, member FROM circle_seats WHERE room \(indexedIn(rooms)) AND participant IN (\(own))
      UNION SELECT circle, id FROM circle_guests WHERE origin_participant \(indexedIn(own)) AND origin_participant IS NOT NULL
      """, tenant, phone
    ).map { try ($0["circle"], $0["member"]) }
  }
}
