import BackOffice
import HTTPTypes
import Hummingbird
import JSONText
import Link
import RecordCore
import RoomCore
import Rooms
import Store

/// Information about the cluster and its rooms, and changes for operators.
///
/// Reading the cluster follows `--monitoring`, like metrics. Rooms, orders and changes need the admin token, or a code that was
/// signed with it.
struct ClusterRoutes: Sendable {
  let control: any ClusterControl
  let hub: SessionHub
  /// Nil if this process has no store.
  let store: (any RoomStore)?
  /// Nil if this process serves no records.
  let directory: Directory?

  private static let maxBodyBytes = 4096

  func add(to router: Router<GatewayContext>) {
    router.get("v1/cluster") { request, context in
      try hub.admitMonitor(request, context)
      return await report()
    }
    router.get("v1/cluster/slots") { request, context in
      try hub.admitMonitor(request, context)
      return Response(json: control.slots())
    }
    router.post("v1/cluster/drain") { request, _ in
      try await change(request) { () throws(OperatorRefusal) in try control.setDraining(true, request.query("node")) }
    }
    router.delete("v1/cluster/drain") { request, _ in
      try await change(request) { () throws(OperatorRefusal) in try control.setDraining(false, request.query("node")) }
    }
    router.post("v1/cluster/move") { request, _ in
      // The body of an unauthorized request is not read.
      try authorize(request)
      let order = try MoveOrder(try await request.wholeBody(upTo: Self.maxBodyBytes))
      return try await change(request) { () throws(OperatorRefusal) in try control.move(order.slot, to: order.node) }
    }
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

  private func report(status: HTTPResponse.Status = .ok) async -> Response {
    Response(json: await control.report(sessions: hub.sessionCount), status: status)
  }

  /// Answers when the change has started, not when it is complete.
  private func change(_ request: Request, _ body: () throws(OperatorRefusal) -> Void) async throws -> Response {
    try authorize(request)
    do throws(OperatorRefusal) {
      try body()
    } catch {
      throw Problem(status: 409, code: error.code, title: "The cluster cannot do that now", detail: error.message)
    }
    return await report(status: .accepted)
  }

  /// - Parameter body: returns nil if there is no such room.
  private func read(_ request: Request, _ body: (RoomReader) async throws -> [UInt8]?) async throws -> Response {
    try authorizeRead(request)
    guard let store else { throw Self.noStore(for: "rooms") }
    do {
      if let text = try await body(RoomReader(store: store) { control.owner(of: $0) }) { return Response(json: text) }
      throw Problem(status: 404, code: "room_not_found", title: "Nobody has started an order in this room")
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
    if !isOpen { try authorize(request) }
  }

  private static func noStore(for name: String) -> Problem {
    Problem(
      status: 409, code: "no_store", title: "This process cannot read \(name)",
      detail: "it was started without --store; ask another one")
  }

  private func authorize(_ request: Request) throws(Problem) {
    guard let token = hub.settings.adminToken else {
      throw Problem(
        status: 403, code: "no_admin_token", title: "Operators have no access here",
        detail: "the process was started without an admin token")
    }
    guard let bearer = request.bearer, token.matches(bearer, at: hub.time.now()) else {
      throw Problem(status: 401, code: "unauthorized", title: "The admin token is required")
    }
  }
}

/// `{"slot": 17, "to": "node-2"}`
struct MoveOrder: Equatable {
  let slot: Slot
  let node: String

  init(_ text: [UInt8]) throws(Problem) {
    do throws(JSONError) {
      self = try JSONReader.read(text) { reader throws(JSONError) in try Self(from: &reader) }
    } catch {
      throw Problem(
        status: 400, code: "bad_request", title: #"The body must be as {"slot": 17, "to": "node-2"}"#,
        detail: error.reason)
    }
  }

  private init(from reader: inout JSONReader) throws(JSONError) {
    (slot, node) = try reader.inputObject { order throws(JSONError) in
      guard try order.names().allSatisfy(["slot", "to"].contains) else { throw order.failure("there is no such field") }
      let slot = try order.value("slot") { reader throws(JSONError) in try reader.integer() }
      let node = try order.value("to") { reader throws(JSONError) in try reader.string() }
      guard let slot, let node else { throw order.failure("slot and to are required") }
      guard slot >= 0, slot < Int64(Slot.count) else { throw order.failure("slots are 0 to \(Slot.count - 1)") }
      return (Slot(Int(slot)), node)
    }
  }
}
