package import RoomCore

/// Says that the store has something new for a tenant. It only saves waiting: news may be lost or repeated.
package struct TenantNews: Sendable, Equatable {
  package struct Topics: OptionSet, Sendable {
    package let rawValue: UInt8

    package init(rawValue: UInt8) { self.rawValue = rawValue }

    /// For all processes with clients. The others are for the node that owns the tenant's slot.
    package static let events = Topics(rawValue: 1)
    package static let reports = Topics(rawValue: 2)
    package static let deliveries = Topics(rawValue: 4)
    package static let notices = Topics(rawValue: 8)
  }

  package static let mostRooms = 1000

  package let tenant: TenantID
  package var topics: Topics
  /// Those that have reports.
  package var rooms: [RoomID]

  package init(tenant: TenantID, topics: Topics, rooms: [RoomID] = []) {
    (self.tenant, self.topics, self.rooms) = (tenant, topics, rooms)
  }
}
