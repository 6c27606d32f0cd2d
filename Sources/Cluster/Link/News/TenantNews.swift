package import RoomCore

/// Says that the store has something new for a tenant. It only saves waiting and reading: news may be lost or repeated.
package struct TenantNews: Sendable, Equatable {
  package struct Topics: OptionSet, Sendable {
    package let rawValue: UInt8

    package init(rawValue: UInt8) { self.rawValue = rawValue }

    /// For the processes that subscribe to the tenant. The others are for the node that owns the tenant's slot.
    package static let events = Topics(rawValue: 1)
    package static let reports = Topics(rawValue: 2)
    package static let deliveries = Topics(rawValue: 4)
    package static let notices = Topics(rawValue: 8)
    package static let pushes = Topics(rawValue: 16)
    package static let payments = Topics(rawValue: 32)
  }

  package static let mostRooms = 1000
  package static let maxLanes = 1000
  package static let maxEventBytes = 256 << 10

  package let tenant: TenantID
  package var topics: Topics
  /// Those that have reports.
  package var rooms: [RoomID]
  /// The receivers that have new deliveries or pushes; empty if that is not known.
  package var lanes: [String]
  /// The new events themselves, as the records encode them; empty if they must be read from the store.
  package var events: [UInt8] = []

  package init(tenant: TenantID, topics: Topics, rooms: [RoomID] = [], lanes: [String] = []) {
    (self.tenant, self.topics, self.rooms, self.lanes) = (tenant, topics, rooms, lanes)
  }
}
