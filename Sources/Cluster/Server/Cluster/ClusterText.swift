import JSONText
import Link
import RoomCore

extension ClusterReport {
  /// The answer of `GET /v1/cluster`.
  ///
  /// - Parameters:
  ///   - rooms: the number of rooms with clients of this process.
  ///   - sessions: the number of these clients.
  func json(rooms: Int, sessions: Int, _ stats: ClusterStats) -> [UInt8] {
    JSONWriter.object { writer in
      writer.field("node", me.name)
      writer.objects("members", members) { writer, member in
        writer.field("node", member.node.name)
        writer.field("name", member.name)
        writer.field("address", member.address)
        writer.field("kind", member.isNode ? "node" : "gateway")
        writer.field("status", member.status)
        writer.field("weight", member.weight)
        writer.field("slots", member.slots)
        if let ago = member.heardAgo { writer.field("heardMillisAgo", ago.clampedMillis) }
        if let ago = member.wroteAgo { writer.field("wroteMillisAgo", ago.clampedMillis) }
        if let (text, storeAgo) = stats.of(member.node) {
          // A node's heartbeat is written more often than its stats.
          if let ago = [storeAgo, member.wroteAgo].compactMap({ $0 }).min() {
            writer.field("storeMillisAgo", ago.clampedMillis)
          }
          writer.key("figures")
          writer.verbatim(text.utf8)
        }
      }
      writer.objects("departures", departures) { writer, departure in
        writer.field("name", departure.name)
        writer.field("isFailover", departure.isFailover)
        writer.field("millisAgo", departure.age.clampedMillis)
      }
      writer.field("now", WallClock().now().millis)
      writer.field("unownedSlots", unowned)
      writer.field("claims", claimsMade)
      if let waiting = stats.webhooksWaiting { writer.field("webhooksWaiting", waiting) }
      writer.field("rooms", rooms)
      writer.field("sessions", sessions)
      if let node {
        writer.field("fresh", node.isFresh)
        writer.field("draining", node.isDraining)
        if let ago = node.readAgo { writer.field("storeReadMillisAgo", ago.clampedMillis) }
        writer.field("warmRooms", node.warmRooms)
        writer.field("remoteSessions", node.remoteSessions)
      }
    }
  }

  /// The answer of `GET /v1/cluster/slots`.
  func json(of slots: [Ownership]) -> [UInt8] {
    let names = Dictionary(members.map { ($0.node, $0.name) }, uniquingKeysWith: { first, _ in first })
    var writer = JSONWriter(reservingCapacity: Slot.count * 96)
    writer.beginObject()
    writer.field("node", me.name)
    writer.objects("slots", slots) { writer, slot in
      writer.field("slot", slot.record.slot.number)
      writer.field("epoch", slot.record.epoch.number)
      if let owner = slot.record.owner {
        writer.field("owner", owner.name)
        writer.field("name", names[owner] ?? owner.stableName)
      }
      if slot.isPinned { writer.field("pinned", true) }
    }
    writer.endObject()
    return writer.bytes
  }
}
