import HTTPTypes
import Hummingbird
import JSONText
import Link
import RoomCore

/// Information about the cluster, and changes for operators.
///
/// Reading the cluster follows `--monitoring`, like metrics. Changes need the admin token, or a code that was
/// signed with it.
struct ClusterRoutes: Sendable {
  let control: any ClusterControl
  let hub: SessionHub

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
      try hub.authorizeOperator(request)
      let order = try MoveOrder(try await request.wholeBody(upTo: Self.maxBodyBytes))
      return try await change(request) { () throws(OperatorRefusal) in try control.move(order.slot, to: order.node) }
    }
  }

  private func report(status: HTTPResponse.Status = .ok) async -> Response {
    Response(json: await control.report(sessions: hub.sessionCount), status: status)
  }

  /// Answers when the change has started, not when it is complete.
  private func change(_ request: Request, _ body: () throws(OperatorRefusal) -> Void) async throws -> Response {
    try hub.authorizeOperator(request)
    do throws(OperatorRefusal) {
      try body()
    } catch {
      throw Problem(status: 409, code: error.code, title: "The cluster cannot do that now", detail: error.message)
    }
    return await report(status: .accepted)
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
