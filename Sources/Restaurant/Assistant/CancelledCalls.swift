import BackOffice
import JSONText
import RecordTypes
import RoomCore
import Store

/// A provider cancels calls when the customer interrupts. The model then takes them as not made, and often makes them
/// again. So a dish that one has added is removed: it would be there twice. The other changes stay, and the model is told.
extension Assistant {
  /// A cancelled call whose change stays.
  struct Done: Sendable {
    let id: String
    let tool: String
    /// That of its result.
    let message: String

    static let advice = "The call was cancelled, but had already run, and its change stays. Do not make it again."

    var result: ToolResult { .done("already_done", "\(Self.advice) \(message)") }
  }

  /// Takes back calls. Those that have not arrived yet will not run. Doing it again changes nothing.
  ///
  /// - Returns: those of which the model must be told.
  /// - Throws: `session_not_found`, `StoreError`.
  func cancel(_ tenant: TenantID, calls ids: [String], session: String) async throws -> [Done] {
    var staying: [Done] = []
    for id in ids where id.isName(maxBytes: 300) {
      let done = try await inTurn(tenant, session) { try await cancel(tenant, call: id, session: Self.name(session)) }
      guard let done else { throw StoreError.unavailable("too many calls of the conversation are waiting") }
      if let done { staying.append(done) }
    }
    return staying
  }

  private func cancel(_ tenant: TenantID, call id: String, session: String) async throws -> Done? {
    let cancelled = AnsweredCall(cancelling: id)
    guard
      let kept = try await services.directory.conversations.answer(
        tenant, cancelled, in: session, changing: { ($0, $1) })
    else {
      return nil
    }
    func run(_ name: String, id: String?, _ arguments: [String: JSONTree]) async throws -> JSONTree? {
      guard let tool = registry[name] else { return nil }
      let request = Request(id: id, tool: name, arguments: .object(arguments))
      let result = try await answer(tenant, request, tool, session, over: nil)
      if result.isRetryable { throw StoreError.unavailable("it is not known whether a cancelled call is undone") }
      return result.fields
    }
    func remove(_ item: JSONTree, from order: JSONTree) async throws -> Bool {
      let undone = try await run(
        Tool.removeItem.name, id: "undo/\(shortDigest(id))", ["itemId": item, "orderId": order])
      return undone?["success"] == .bool(true) || undone?["status"]?.text == "item_not_found"
    }

    if kept.isCancelled {
      // No result is stored if the outcome was unknown, but the dish may have been added.
      let item = JSONTree.string(ToolCall.itemID(ofCall: ToolCall.name(tenant, session: session, call: id)))
      guard let order = try await run(Tool.getOrder.name, id: nil, [:])?["order"], let orderID = order["id"],
        let added = order["items"]?.elements?.first(where: { $0["id"] == item })
      else { return nil }
      if try await remove(item, from: orderID) { return nil }
      return Done(id: id, tool: Tool.addItem.name, message: "Added \(added["dishName"]?.text ?? "a dish").")
    }
    let (stored, tool) = try Self.result(kept)
    guard let tool else { return nil }
    let result = stored.fields
    if tool == Tool.addItem.name, let item = result["item"]?["id"], let order = result["order"]?["id"],
      try await remove(item, from: order)
    {
      try await services.directory.conversations.replaceAnswer(tenant, with: cancelled, in: session)
      return nil
    }
    return Done(id: id, tool: tool, message: result["message"]?.text ?? "")
  }
}

extension [Assistant.Done] {
  /// The same as text for the model; nil if there are none.
  var note: String? {
    guard !isEmpty else { return nil }
    let calls = JSONWriter.text { writer in
      JSONTree.array(map { .object(["tool": .string($0.tool), "result": .string($0.message)]) }).write(to: &writer)
    }
    return "This is not the customer speaking. Of each of these calls: \(Assistant.Done.advice) \(calls)"
  }
}

extension AnsweredCall {
  /// No digest is like this.
  private static let cancelled = "cancelled"

  /// What a cancelled call is answered with, whatever its arguments.
  fileprivate init(cancelling id: String) {
    self.init(id: id, fingerprint: Self.cancelled, result: String(decoding: ToolResult.cancelled().json, as: UTF8.self))
  }

  var isCancelled: Bool { fingerprint == Self.cancelled }
}
