import JSONText
import Records
import RoomCore
import Store

/// A provider cancels calls when the customer interrupts. The model then takes them as not made, and often makes them
/// again. So a dish that one has added is removed: it would be there twice. The other changes stay, and the model is told.
extension Assistant {
  /// The statuses of results whose calls have changed something.
  private static let changes: Set = [
    "saved", "created", "invited", "open", "joined", "added", "removed", "updated", "finalized", "placed", "requested",
  ]

  /// Takes back calls. Those that have not arrived yet will not run. Doing it again changes nothing.
  ///
  /// - Returns: a note for the model if some have changed something that stays.
  /// - Throws: `session_not_found`, `StoreError`.
  func cancel(_ tenant: TenantID, calls ids: [String], session: String) async throws -> String? {
    var staying: [String] = []
    for id in ids where id.isName(maxBytes: 300) {
      let said = try await inTurn(tenant, session) { try await cancel(tenant, call: id, session: Self.name(session)) }
      guard let said else { throw StoreError.unavailable("too many calls of the conversation are waiting") }
      staying += said
    }
    guard !staying.isEmpty else { return nil }
    let results = JSONWriter.text { writer in JSONTree.array(staying.map { .string($0) }).write(to: &writer) }
    return
      "This is not the customer speaking. Tool calls that were cancelled had already run, and their changes stay. Do "
      + "not make them again. Their results: \(results)"
  }

  /// - Returns: the message of the call's result, if what it has changed stays.
  private func cancel(_ tenant: TenantID, call id: String, session: String) async throws -> [String] {
    let cancelled = AnsweredCall(cancelling: id)
    let kept = try await services.directory.answer(tenant, cancelled, in: session) { ($0, $1) }
    guard let kept, !kept.isCancelled else { return [] }
    let result = try Self.result(kept).fields
    guard result["success"] == .bool(true), let status = result["status"]?.text, Self.changes.contains(status) else {
      return []
    }
    if status == "added", let item = result["item"]?["id"], let order = result["order"]?["id"],
      let remove = registry[Tool.removeItem.name]
    {
      let request = Request(
        id: "undo/\(shortDigest(id))", tool: remove.name, arguments: .object(["itemId": item, "orderId": order]))
      let undone = try await answer(tenant, request, remove, session, over: nil)
      if undone.isSuccess || undone.fields["status"]?.text == "item_not_found" {
        try await services.directory.replaceAnswer(tenant, with: cancelled, in: session)
        return []
      }
    }
    return [result["message"]?.text ?? status]
  }
}

extension AnsweredCall {
  /// No digest is like this.
  private static let cancelled = "cancelled"

  /// What a cancelled call is answered with, whatever its arguments.
  fileprivate init(cancelling id: String) {
    let result = ToolResult(
      ToolFailure(
        "call_cancelled", "The call was cancelled, and has no effect. Call again only if the customer still wants it."))
    self.init(id: id, fingerprint: Self.cancelled, result: String(decoding: result.json, as: UTF8.self))
  }

  var isCancelled: Bool { fingerprint == Self.cancelled }
}
