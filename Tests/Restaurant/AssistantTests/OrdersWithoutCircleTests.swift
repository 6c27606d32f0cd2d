import BackOffice
import Billing
import JSONText
import Ordering
import Orders
import RecordTypes
import RoomCore
import StoreTesting
import Testing

@testable import Assistant

@Suite("A tenant's agent takes orders without a circle", .timeLimit(.minutes(10)))
struct OrdersWithoutCircleTests {
  private static let finalize = "finalize_collaborative_order"
  private let tenant = AssistantHarness.tenant

  @Test("a caller fills a cart, and is then asked for type, address, name and number")
  func delivery() async throws {
    let harness = try await AssistantHarness(.sqlite)
    try await harness.putMenu()
    try await harness.offerDelivery()
    var client = MCPPlatform(.stateless, session: try await harness.assistant.begin(tenant).record.id)
    @discardableResult
    func say(_ tool: String, _ arguments: String, _ status: String, _ words: String = "") async throws -> JSONTree {
      let result = try #require(try await client.call(tool, arguments, harness).result)
      #expect(result.status == status && (words.isEmpty || result.message.contains(words)), "\(tool): \(result)")
      return result
    }
    try await say("add_item", #"{"dishName":"Dal"}"#, "customer_unknown", "start_order")
    let order = try #require(try await say("start_order", "{}", "open")["orderId"]?.text)
    try await say("add_item", #"{"dishName":"Dal"}"#, "added")
    #expect(try await say("start_order", "{}", "open")["orderId"]?.text == order)
    try await say(Self.finalize, "{}", "type_missing", "takeaway or delivery")
    try await say("set_fulfilment", #"{"orderType":"delivery","deliveryAddress":{"pincode":"1"}}"#, "outside_area")
    try await say(
      "set_fulfilment", #"{"orderType":"delivery","deliveryAddress":{"pincode":"560001"}}"#, "updated", "costs 40.00")
    try await say(Self.finalize, "{}", "below_minimum", "101.00 INR are missing")
    try await say("update_quantity", #"{"itemId":"Dal","quantity":2}"#, "updated")
    try await say(
      "get_order_times", #"{"orderType":"delivery"}"#, "ok", "On 2024-10-27 there are free times from 09:45")
    try await say("set_fulfilment", #"{"time":"19:20"}"#, "time_unavailable", "today at 19:15, today at 19:30 or")
    try await say("set_fulfilment", #"{"time":"seven"}"#, "invalid_argument")
    try await say("set_fulfilment", #"{"time":"19:30","deliveryAddress":{"street":"12 MG Road"}}"#, "updated")
    try await say(Self.finalize, "{}", "contact_missing", "ask for name and phone")
    try await say("capture_customer_info", #"{"name":"Asha","phone":"9876543219"}"#, "saved")
    let first = try await say(Self.finalize, "{}", "confirmation_required")
    // A corrected number keeps the cart, and needs a new summary.
    try await say("capture_customer_info", #"{"name":"Asha","phone":"9876543210"}"#, "saved")
    let asked = try await say(
      Self.finalize, first.confirmation, "changed", "delivery to 12 MG Road, 560001, for Asha, today at 19:30")
    try await say(Self.finalize, asked.confirmation, "finalized", "Expect it today at 19:30")
    let placed = try #require(try await harness.directory.carts.orders(tenant, placedBy: order).first)
    #expect(
      placed.total.minorUnits == 438_00 && placed.kind == .delivery && placed.contact?.phone?.text == "9876543210")
    try await say("get_order_history", "{}", "ok", "2 Dal")
    await harness.close()
  }

  @Test("the address of a customer whose number was misheard does not stay in the order", arguments: [true, false])
  func misheard(isStoredFirst: Bool) async throws {
    let harness = try await AssistantHarness(.sqlite)
    try await harness.putMenu()
    try await harness.offerDelivery()
    let hers = #"{"name":"Asha","phone":"9876543219","deliveryAddress":{"street":"Her Road","pincode":"560001"}}"#
    try await harness.call("capture_customer_info", hers, in: try await harness.assistant.begin(tenant).record.id)
    let session = try await harness.assistant.begin(tenant).record.id
    let (wrong, delivery) = (#"{"name":"Ravi","phone":"9876543219"}"#, #"{"orderType":"delivery"}"#)
    try await harness.call("start_order", in: session)
    if !isStoredFirst { try await harness.call("set_fulfilment", delivery, in: session) }
    try await harness.call("capture_customer_info", wrong, in: session)
    if isStoredFirst { try await harness.call("set_fulfilment", delivery, in: session) }
    try await harness.call("capture_customer_info", #"{"name":"Ravi","phone":"9876543210"}"#, in: session)
    let set = try await harness.call("set_fulfilment", delivery, in: session)
    #expect(set.isDone && !set.message.contains("Her Road"), "\(set)")
    await harness.close()
  }

  @Test("callers meet at a table or by an invitation, but not by another restaurant's")
  func together() async throws {
    let harness = try await AssistantHarness(.sqlite)
    let member = try await harness.scene()
    func start(_ arguments: String) async throws -> (session: String, result: JSONTree) {
      let session = try await harness.assistant.begin(tenant).record.id
      return (session, try await harness.call("start_order", arguments, in: session))
    }
    _ = try await harness.directory.invitations.inviteToTable(tenant, "Patio")
    let (asha, ravi) = (
      try await start(#"{"table":"patio"}"#), try await start(#"{"table":"Patio","guestName":"Ravi"}"#)
    )
    #expect(asha.result.isDone && asha.result["orderId"] == ravi.result["orderId"], "\(asha) \(ravi)")
    try await harness.call("add_item", #"{"dishName":"Dal"}"#, in: ravi.session)
    let asked = try await harness.call(Self.finalize, in: asha.session)
    #expect(asked.message.contains("Ravi pays 199.00"), "\(asked)")
    #expect(try await harness.call(Self.finalize, asked.confirmation, in: asha.session).status == "finalized")
    let next = try await harness.call("start_order", #"{"table":"Patio"}"#, in: ravi.session)
    #expect(next["round"]?.number == 2 && next["participantId"] == ravi.result["participantId"], "\(next)")
    #expect(try await harness.call("get_table_bill", in: ravi.session)["share"]?.number == 199)

    let room = try #require(try await harness.assistant.session(tenant, member).state.order.flatMap { RoomID($0.id) })
    let code = try await harness.directory.invitations.invite(tenant, to: room).code
    let friend = try await start("{\"invitation\":\"http://localhost/at/t/#\(code)\",\"guestName\":\"Meera\"}")
    let added = try await harness.call("add_item", #"{"dishName":"Naan"}"#, in: friend.session)
    #expect(
      added["order"]?["items"]?.elements?.map { $0["addedByName"]?.text } == ["Asha", "Asha", "Meera"], "\(added)")
    let foreign = try await harness.directory.invitations.inviteToTable("other", "1").invitation.code
    #expect(try await start("{\"invitation\":\"\(foreign)\"}").result.status == "invitation_not_found")
    await harness.close()
  }

  @Test("callers of one MCP connection each get their own cart, which outlasts the connection")
  func sharedConnection() async throws {
    let harness = try await AssistantHarness(.sqlite)
    try await harness.putMenu()
    let connection = try await harness.assistant.connect(tenant)
    var client = MCPPlatform(.sessions, session: connection)
    let first = try #require(try await client.call("start_order", "{}", harness).result)
    let second = try #require(try await client.call("start_order", "{}", harness).result)
    #expect(first["orderId"] != second["orderId"] && first["conversationId"] != second["conversationId"])
    try await harness.assistant.disconnect(tenant, connection)
    let added = try await harness.call("add_item", #"{"dishName":"Dal"}"#, in: second["conversationId"]?.text)
    #expect(added["order"]?["id"] == second["orderId"])
    await harness.close()
  }
}
