import DequeModule
import Orders
import RecordCore
import RoomCore
import Rooms

/// Which rooms have followers at this gateway, and which of them must be read.
///
/// A follower misses nothing, because a room is read only while its tenant's stream of events is open: what changes
/// after the reading has begun causes an event, and so another reading. Whenever a stream opens, all rooms of its tenant
/// are read. A room is read by one task at a time, and any number of events meanwhile cause one more reading. So the
/// queue is never longer than there are rooms.
struct FollowedRooms<Follower> {
  /// A room that a task is to read.
  struct Reading {
    let room: RoomID
    /// Nil: the room must be asked first.
    let records: RoomRecords?
    /// The result of the last reading, if nothing but `events` has happened since it began.
    var previous: GuestProgress?
    var events: [RecordEvent] = []
    var followers: [Follower] = []
  }

  private struct Room {
    var followers: [SessionNumber: Follower] = [:]
    /// Nil until the room was asked, and while it has neither an order nor a sitting.
    var tenant: TenantID?
    var fixed: RoomRecords?
    var progress: GuestProgress?
    /// Since the last reading began; nil if the store must be read anyway.
    var events: [RecordEvent]?
    /// Its own, and those of the tables that its table was merged with.
    var audiences: Set<Audience> = []
  }

  private struct Tenant {
    var isOpen = false
    /// From an error of its stream until the stream opens again.
    var hasFailed = false
    var rooms: [Audience: Set<RoomID>] = [:]

    var all: [RoomID] { Array(Set(rooms.values.joined())) }
  }

  private static var maxPendingEvents: Int { 64 }

  private let mostAtOnce: Int
  private var rooms: [RoomID: Room] = [:]
  /// Each has a task that follows its events, or is in `newTenants`.
  private var tenants: [TenantID: Tenant] = [:]
  private var newTenants: [TenantID] = []
  /// Those in `queue`, and those that join it when their reading ends.
  private var outdated: Set<RoomID> = []
  private var queue: Deque<RoomID> = []
  private var beingRead: Set<RoomID> = []
  /// Those of them that do not count any more.
  private var yielded: Set<RoomID> = []

  /// - Parameter mostAtOnce: how many rooms are read at a time.
  init(mostAtOnce: Int) { self.mostAtOnce = mostAtOnce }

  /// Whether `takeNewTenants` or `takeReading` may return anything.
  var hasWork: Bool { !newTenants.isEmpty || !queue.isEmpty }

  // MARK: Sessions

  mutating func add(_ follower: Follower, _ session: SessionNumber, to room: RoomID) {
    rooms[room, default: Room()].followers[session] = follower
    outdate(room)
  }

  mutating func remove(_ session: SessionNumber, from room: RoomID) {
    rooms[room]?.followers[session] = nil
    guard rooms[room]?.followers.isEmpty == true else { return }
    move(room, to: nil)
    rooms[room] = nil
  }

  /// The room may have got an order, and so a tenant.
  mutating func roomChanged(_ room: RoomID) {
    if rooms[room]?.tenant == nil { outdate(room) }
  }

  func followers(in room: RoomID) -> [Follower] { rooms[room].map { Array($0.followers.values) } ?? [] }

  // MARK: Streams

  /// The tenants for which a task must begin to follow events.
  mutating func takeNewTenants() -> [TenantID] {
    defer { newTenants = [] }
    return newTenants
  }

  func rooms(of tenant: TenantID) -> [RoomID] { tenants[tenant]?.all ?? [] }

  func isOpen(_ tenant: TenantID) -> Bool { tenants[tenant]?.isOpen == true }

  mutating func streamOpened(_ tenant: TenantID) {
    tenants[tenant]?.isOpen = true
    tenants[tenant]?.hasFailed = false
    changed(.wholeTenant, of: tenant)
  }

  mutating func streamEnded(_ tenant: TenantID) {
    tenants[tenant]?.isOpen = false
    // The store may have lost the end of an order.
    for room in rooms(of: tenant) { rooms[room]?.fixed = nil }
  }

  mutating func streamFailed(_ tenant: TenantID) {
    streamEnded(tenant)
    tenants[tenant]?.hasFailed = true
  }

  /// Whether the room cannot be read because its tenant's stream has failed.
  func isUnavailable(_ room: RoomID) -> Bool { rooms[room]?.tenant.flatMap { tenants[$0] }?.hasFailed == true }

  mutating func changed(_ audience: Audience, of tenant: TenantID, by event: RecordEvent? = nil) {
    let changed = audience == .wholeTenant ? rooms(of: tenant) : Array(tenants[tenant]?.rooms[audience] ?? [])
    for room in changed { outdate(room, by: event) }
  }

  /// Forgets a tenant without followers.
  ///
  /// - Returns: whether its task must end.
  mutating func release(_ tenant: TenantID) -> Bool {
    guard tenants[tenant]?.rooms.isEmpty != false else { return false }
    tenants[tenant] = nil
    return true
  }

  // MARK: Reading

  mutating func outdate(_ room: RoomID, by event: RecordEvent? = nil) {
    if let event, rooms[room]?.events?.count ?? 0 < Self.maxPendingEvents {
      rooms[room]?.events?.append(event)
    } else {
      rooms[room]?.events = nil
    }
    guard rooms[room] != nil, outdated.insert(room).inserted, !beingRead.contains(room) else { return }
    queue.append(room)
  }

  /// Each must be followed by `endReading`.
  mutating func takeReading() -> Reading? {
    while beingRead.count - yielded.count < mostAtOnce, let next = queue.popFirst() {
      outdated.remove(next)
      guard let room = rooms[next], room.tenant.map(isOpen) != false else { continue }
      beingRead.insert(next)
      rooms[next]?.progress = nil
      rooms[next]?.events = []
      return Reading(
        room: next, records: room.fixed, previous: room.events == nil ? nil : room.progress, events: room.events ?? [],
        followers: Array(room.followers.values))
    }
    return nil
  }

  /// Notes what a room has said about its records.
  ///
  /// - Returns: whether they may be read now. If not, the room gets another turn.
  mutating func found(_ records: RoomRecords, in room: RoomID) -> Bool {
    guard let known = rooms[room] else { return false }
    rooms[room]?.fixed = records.isFixed ? records : nil
    if known.tenant != records.tenant {
      move(room, to: records.tenant)
      // The order may have ended since the room has answered, with an event that nobody has looked for.
      guard records.isFixed else {
        outdate(room)
        return false
      }
    }
    return isOpen(records.tenant)
  }

  /// Keeps the result of a reading for the next one, unless the room itself can still change.
  mutating func keep(_ progress: GuestProgress, of room: RoomID) {
    if rooms[room]?.fixed != nil { rooms[room]?.progress = progress }
  }

  func hasProgress(_ room: RoomID) -> Bool { rooms[room]?.progress != nil }

  /// With a new audience the room is read again, because it may have missed an event.
  mutating func subscribe(_ room: RoomID, to audiences: Set<Audience>) {
    guard let known = rooms[room], let tenant = known.tenant, !audiences.isSubset(of: known.audiences) else { return }
    rooms[room]?.audiences.formUnion(audiences)
    for audience in audiences { tenants[tenant]?.rooms[audience, default: []].insert(room) }
    outdate(room)
  }

  /// Lets another room be read meanwhile. This one may be waiting for an owner, or pausing.
  mutating func yieldPlace(_ room: RoomID) {
    if beingRead.contains(room) { yielded.insert(room) }
  }

  mutating func endReading(_ room: RoomID) {
    yielded.remove(room)
    beingRead.remove(room)
    if outdated.contains(room) { queue.append(room) }
  }

  private mutating func move(_ room: RoomID, to tenant: TenantID?) {
    let audience = Audience(room)
    if let known = rooms[room], let old = known.tenant {
      for audience in known.audiences {
        tenants[old]?.rooms[audience]?.remove(room)
        if tenants[old]?.rooms[audience]?.isEmpty == true { tenants[old]?.rooms[audience] = nil }
      }
    }
    rooms[room]?.tenant = tenant
    rooms[room]?.audiences = [audience]
    guard let tenant else { return }
    if tenants[tenant] == nil { newTenants.append(tenant) }
    tenants[tenant, default: Tenant()].rooms[audience, default: []].insert(room)
  }
}
