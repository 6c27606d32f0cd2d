import HTTPTypes
import Hummingbird
import JSONText
import Logging
import RoomCore
import Rooms
import Store

/// Rooms and steps that have crashed nodes. These routes only use the store, which the nodes poll, and never run a room's rules.
///
/// Reading needs the admin token, too, because it shows clients' commands.
struct QuarantineRoutes: Sendable {
  typealias Storage = any RoomStore & RecordStore

  let hub: SessionHub
  let store: Storage?

  private static let maxRooms = 1000
  /// Of a room's snapshot and journal in one response.
  private static let maxStoredBytes = 1 << 20

  func add(to router: Router<GatewayContext>) {
    router.get("v1/cluster/quarantine") { request, _ in try await withStore(request, list) }
    router.get("v1/cluster/quarantine/{room}") { request, context in
      try await withStore(request) { try await show(find(context, in: $0), in: $0) }
    }
    router.post("v1/cluster/quarantine/{room}/release") { request, context in
      try await withStore(request) { try await release(find(context, in: $0).room, in: $0, as: "released") }
    }
    router.delete("v1/cluster/quarantine/{room}") { request, context in
      try await withStore(request) { try await delete(find(context, in: $0), in: $0) }
    }
    router.post("v1/cluster/paused-steps/{step}/release") { request, context in
      try await withStore(request) { try await release(step: context.parameter("step") ?? "", in: $0) }
    }
  }

  private func withStore(_ request: Request, _ body: (Storage) async throws -> Response) async throws -> Response {
    try hub.authorizeOperator(request)
    guard let store else {
      throw Problem(
        status: 409, code: "no_store", title: "This process cannot read rooms",
        detail: "it was started without --store; ask another one")
    }
    do {
      return try await body(store)
    } catch let error as StoreError {
      throw Problem(
        status: 503, code: "store_unavailable", title: "The store cannot do that now", detail: error.message)
    }
  }

  private func find(_ context: GatewayContext, in store: Storage) async throws -> CrashedRoom {
    guard let room = context.parameter("room").flatMap({ RoomID($0) }) else { throw Problem.misnamedRoom }
    guard let found = CrashedRoom(try await store.crashes().filter { $0.room == room }, now: hub.time.now()) else {
      throw Problem(status: 404, code: "not_quarantined", title: "The room \(room) has no crashes")
    }
    return found
  }

  private func list(in store: Storage) async throws -> Response {
    let crashes = try await store.crashes()
    let rooms = Dictionary(grouping: crashes, by: \.room).values
      .compactMap { CrashedRoom($0, now: hub.time.now()) }.sorted { $0.room < $1.room }
    return Response(
      json: JSONWriter.object { writer in
        writer.objects("rooms", Array(rooms.prefix(Self.maxRooms))) { $1.writeFields(to: &$0) }
        writer.field("total", rooms.count)
        writer.objects("pausedSteps", PausedStep.all(after: crashes, now: hub.time.now())) { $1.writeFields(to: &$0) }
      })
  }

  private func show(_ crashed: CrashedRoom, in store: Storage) async throws -> Response {
    let stored = try await store.load(crashed.room)
    var parts = (stored?.journal ?? []).map { (kind: "journal", sequence: $0.last, text: $0.text) }
    if let snapshot = stored?.snapshot { parts.insert(("snapshot", snapshot.sequence, snapshot.text), at: 0) }
    var bytesLeft = Self.maxStoredBytes
    return Response(
      json: JSONWriter.object { writer in
        crashed.writeFields(to: &writer)
        writer.objects("crashes", crashed.crashes) { $1.writeFields(to: &$0) }
        writer.field("seq", stored?.head.number ?? 0)
        writer.objects("stored", parts) { writer, part in
          writer.field("kind", part.kind)
          writer.field("seq", part.sequence.number)
          guard part.text.count <= bytesLeft else { return }
          bytesLeft -= part.text.count
          // As a string, so that damaged data cannot spoil the response.
          writer.field("json", String(decoding: part.text, as: UTF8.self))
        }
      })
  }

  private func release(_ room: RoomID, in store: Storage, as action: String) async throws -> Response {
    try await store.deleteCrashes(of: room, on: nil)
    hub.logger.notice("an operator has \(action) a quarantined room", metadata: ["room": "\(room)"])
    return Response(status: .noContent)
  }

  /// The rooms keep their crashes, so that those that are known to be broken do not pause the step again.
  private func release(step name: String, in store: Storage) async throws -> Response {
    let pauses = PausedStep.all(after: try await store.crashes(), now: hub.time.now()).filter { $0.name == name }
    guard !pauses.isEmpty else { throw Problem(status: 404, code: "not_paused", title: "No such step is paused") }
    for var crash in pauses.flatMap(\.crashes) {
      crash.build = nil
      try await store.save(crash)
    }
    hub.logger.notice("an operator has released a paused step", metadata: ["step": "\(name)"])
    return Response(status: .noContent)
  }

  /// The data goes BEFORE the crashes, so that no node loads it in between.
  private func delete(_ crashed: CrashedRoom, in store: Storage) async throws -> Response {
    let (room, slot) = (crashed.room, Slot(of: crashed.room))
    guard crashed.status.isSetAside else {
      let refused = crashed.status.command == nil ? "only has viewers refused" : "only has a command refused"
      let suspected = crashed.crashes.count == 1 ? "has crashed only one node" : "is only suspected"
      let state = crashed.status.isOnlySuspected ? suspected : refused
      throw Problem(
        status: 409, code: "room_in_use", title: "Only a room that is set aside can be deleted",
        detail: "\(room) \(state), and is still served")
    }
    if let head = try await store.load(room)?.head {
      guard let epoch = try await store.slots().first(where: { $0.slot == slot })?.epoch,
        try await store.deleteRoom(room, endingAt: head, slot: slot, epoch: epoch)
      else { throw StoreError.unavailable("the room's slot has just moved; try again") }
    }
    return try await release(room, in: store, as: "deleted")
  }
}

private struct CrashedRoom {
  let status: QuarantineStatus
  let crashes: [RoomCrash]
  private let last: RoomCrash

  var room: RoomID { last.room }

  /// - Parameter crashes: of one room, oldest first.
  init?(_ crashes: [RoomCrash], now: Timestamp) {
    guard let status = QuarantineStatus(crashes, now: now), let last = crashes.last else { return nil }
    (self.status, self.crashes, self.last) = (status, crashes, last)
  }

  func writeFields(to writer: inout JSONWriter) {
    writer.field("room", room.name)
    let refused = status.isSetAside ? "room" : status.command == nil ? "view" : "command"
    writer.field("status", status.isOnlySuspected ? "suspected" : refused)
    writer.field("cause", last.cause.rawValue)
    writer.field("crashCount", crashes.count)
    writer.field("lastCrashAt", last.at.millis)
  }
}

extension PausedStep {
  fileprivate func writeFields(to writer: inout JSONWriter) {
    writer.field("step", name)
    writer.field("scope", scope.summary.name)
    writer.field("participantId", scope.summary.participant)
    writer.field("tenantId", scope.tenant)
    writer.field("build", build)
    writer.field("roomCount", Set(crashes.map(\.room)).count)
    writer.field("lastCrashAt", crashes.last?.at)
  }
}
