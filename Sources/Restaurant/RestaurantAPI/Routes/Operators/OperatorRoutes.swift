import BackOffice
import Gateway
import Hummingbird
import RecordCore
import RoomCore
import Rooms
import Store

/// Rooms and recent orders for the operators' page.
struct OperatorRoutes: Sendable {
  let control: any ClusterControl
  let hub: SessionHub
  /// Nil if this process has no store.
  let store: (any RoomStore & RecordStore)?
  /// Nil if this process serves no records.
  let directory: Directory?

  func add(to router: Router<GatewayContext>) {
    router.get("v1/cluster/orders") { request, _ in
      try authorizeRead(request)
      guard let directory else { throw Self.noStore(for: "orders") }
      return try await Problem.translating { .object(try await directory.reports.recentOrders().write) }
    }
    router.get("v1/cluster/rooms") { request, _ in
      try await read(request) { try await $0.rooms(beginningWith: request.query("prefix") ?? "") }
    }
    router.get("v1/cluster/rooms/{room}/events") { request, context in
      try await read(request) { reader in
        guard let room = context.parameter("room").flatMap({ RoomID($0) }) else { throw Problem.misnamedRoom }
        let after = try request.query("after").map { text throws(Problem) in
          guard let number = Int64(text), number >= 0 else {
            throw Problem(status: 400, code: "bad_request", title: "after must be a position in the journal")
          }
          return SequenceNumber(number)
        }
        let isPersonal = request.query("personal") == "true"
        return try await reader.events(of: room, after: after, isPersonal: isPersonal)
      }
    }
  }

  /// - Parameter body: returns nil if there is no such room.
  private func read(_ request: Request, _ body: (RoomReader) async throws -> [UInt8]?) async throws -> Response {
    try authorizeRead(request)
    guard let store else { throw Self.noStore(for: "rooms") }
    do {
      let quarantined = try await store.roomsNotToLoad(at: hub.time.now())
      let reader = RoomReader(store: store, quarantined: quarantined) { control.owner(of: $0) }
      if let text = try await body(reader) { return Response(json: text) }
      throw hub.application.emptyRoom
    } catch let error as StoreError {
      throw Problem(
        status: 503, code: "store_unavailable", title: "The room cannot be read now", detail: error.message)
    } catch let fault as RoomFault {
      throw Problem(status: 503, code: "store_unavailable", title: "The room cannot be read", detail: fault.message)
    }
  }

  private func authorizeRead(_ request: Request) throws(Problem) {
    // In open mode everybody may read all rooms anyway. A node does not know the mode.
    let isOpen = hub.settings.takesClients && hub.settings.tokens == nil && hub.settings.adminToken == nil
    if !isOpen { try hub.authorizeOperator(request) }
  }

  private static func noStore(for name: String) -> Problem {
    Problem(
      status: 409, code: "no_store", title: "This process cannot read \(name)",
      detail: "it was started without --store; ask another one")
  }
}
