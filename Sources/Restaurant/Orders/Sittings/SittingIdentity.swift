import Billing
import Ordering
import RecordCore
package import RoomCore
import Store

/// Which sitting a room belongs to, and who a browser is in it.
///
/// A room's name has the sitting in which it began, and guests' ids derive from that name. A merge changes neither. So
/// whatever starts from a room's name must ask here.
extension RecordTransaction {
  /// The sitting that has a room's rounds now, if it is one of rounds.
  func sitting(of room: RoomID) throws -> Sitting? { try lineage(of: room).last }

  /// All names under which a room's party was known, the present one last. Its events have any of them.
  func partyNames(of room: RoomID) throws -> [String] {
    [room.sitting ?? room.name] + (try lineage(of: room).dropFirst().map(\.id.name))
  }

  /// A browser's place in a room. A guest of a merged table keeps their id.
  func entry(_ tenant: TenantID, to room: RoomID, key: String) throws -> Entry {
    var entry = Entry(tenant: tenant, room: room, key: key)
    guard let sitting = try sitting(of: room), sitting.tenant == tenant else { return entry }
    let carts = sitting.rounds.filter { !$0.isTakenByStaff }.map(\.order)
    guard carts.contains(where: { CollaborativeOrderRecord.room(ofOrder: $0)?.sitting != room.sitting }) else {
      return entry
    }
    entry.participant = try view(of: sitting).guest(withKey: key, in: room) ?? entry.participant
    return entry
  }

  /// The sitting that a room is named after, and each that it was merged into.
  private func lineage(of room: RoomID) throws -> [Sitting] {
    guard let id = room.sitting else { return [] }
    var found = try select(Sitting.self, "WHERE id = $1", id).filter(\.hasRounds)
    while let next = try found.last?.mergedInto.flatMap({ try select(Sitting.self, "WHERE id = $1", $0).first }) {
      found.append(next)
    }
    return found
  }
}

extension SittingService {
  /// A browser's place in a room.
  package func entry(_ tenant: TenantID, to room: RoomID, key: String) async throws -> Entry {
    try await entries(tenant, to: [room], key: key)[0]
  }

  /// Reads the store only if one of these rooms is at a table.
  package func entries(_ tenant: TenantID, to rooms: [RoomID], key: String) async throws -> [Entry] {
    guard rooms.contains(where: { $0.sitting != nil }) else {
      return rooms.map { Entry(tenant: tenant, room: $0, key: key) }
    }
    return try await directory.store.readRecords { records in
      try records.expect { for room in rooms { _ = try $0.sitting(of: room) } }
      return try rooms.map { try records.entry(tenant, to: $0, key: key) }
    }
  }
}

extension SittingView {
  /// The id with which a browser has taken part, also at a table that was merged with this room's.
  func guest(withKey key: String, in room: RoomID) -> ParticipantID? {
    ([room] + rounds.map(\.order.room)).lazy.map { Entry.participant(in: $0, key: key) }.first(where: people.contains)
  }
}
