import BackOffice
import JSONText
import Ordering
import Orders
import RecordsTesting
import RoomCore
import StoreTesting
import Testing

@testable import Assistant

@Suite("An order is finalized only as the customer has confirmed it", .timeLimit(.minutes(10)))
struct FinalizeTests {
  private static let tool = "finalize_collaborative_order"

  private static func with(_ token: String) -> String { "{\"confirmationToken\":\"\(token)\"}" }

  private static func token(_ harness: AssistantHarness, _ session: String) async throws -> String {
    let asked = try await harness.call(tool, in: session)
    #expect(asked.isDone && asked.status == "confirmation_required")
    #expect(asked["summary"]?.text?.contains("2 Dal by Asha and 1 Naan by Asha") == true)
    #expect(asked.message.contains("The total is 443.00 INR. Asha pays 443.00 INR."))
    return try #require(asked["confirmationToken"]?.text)
  }

  private static func status(_ harness: AssistantHarness, _ session: String) async throws -> String {
    try await harness.call("get_order", in: session).status
  }

  @Test(
    "if the order changes after the summary, the customer gets a new summary and nothing is finalized",
    arguments: Engine.allCases)
  func changed(engine: Engine) async throws {
    let harness = try await AssistantHarness(engine)
    let session = try await harness.scene()
    let token = try await Self.token(harness, session)
    try await harness.call("add_item", #"{"dishName":"Chicken Biryani"}"#, in: session)
    let changed = try await harness.call(Self.tool, Self.with(token), in: session)
    #expect(!changed.isDone && changed.status == "changed" && changed.message.contains("772.00 INR"))
    #expect(try await Self.status(harness, session) == "active")
    let second = try #require(changed["confirmationToken"]?.text)
    #expect(second != token)
    // The old token stays invalid.
    #expect(try await harness.call(Self.tool, Self.with(token), in: session).status == "changed")
    let done = try await harness.call(Self.tool, Self.with(second), id: "yes", in: session)
    #expect(done.isDone && done.status == "finalized")
    #expect(try await Self.status(harness, session) == "finalized")
    #expect(try await harness.assistant.session(AssistantHarness.tenant, session).state.order?.status == "finalized")
    #expect(try await harness.call(Self.tool, Self.with(second), id: "yes", in: session) == done)
    // The answer was lost, and the call is sent again with another id.
    #expect(try await harness.call(Self.tool, Self.with(second), id: "yes again", in: session).status == "finalized")
    #expect(try await harness.call(Self.tool, in: session).status == "order_finalized")
    await harness.close()
  }

  @Test("a change during the confirmation is noticed, and the order does not stay locked")
  func race() async throws {
    let harness = try await AssistantHarness(.sqlite)
    let session = try await harness.scene()
    let ravi = try PhoneNumber("9876543211")
    try await harness.call("invite_to_circle", #"{"phone":"9876543211","name":"Ravi"}"#, in: session)
    let order = try #require(
      try await harness.assistant.session(AssistantHarness.tenant, session).state.order?.id)
    let asked = try await harness.call(Self.tool, in: session)
    harness.link.beforeNextOperation {
      _ = try await harness.orders.join(AssistantHarness.tenant, order, by: ravi)
    }
    let changed = try await harness.call(
      Self.tool, Self.with(try #require(asked["confirmationToken"]?.text)), in: session)
    #expect(!changed.isDone && changed.status == "changed" && changed.message.contains("Ravi pays"))
    #expect(try await Self.status(harness, session) == "active")
    let token = try #require(changed["confirmationToken"]?.text)
    #expect(try await harness.call(Self.tool, Self.with(token), in: session).status == "finalized")
    await harness.close()
  }

  @Test("an operation that changes nothing, like a phone's join after a reconnect, needs no new summary")
  func unchanged() async throws {
    let harness = try await AssistantHarness(.sqlite)
    let session = try await harness.scene()
    let order = try #require(
      try await harness.assistant.session(AssistantHarness.tenant, session).state.order?.id)
    let token = try await Self.token(harness, session)
    _ = try await harness.orders.perform(
      AssistantHarness.tenant, order, .unlock, by: try PhoneNumber("9876543210"), operation: "web-1")
    #expect(try await harness.call(Self.tool, Self.with(token), in: session).status == "finalized")
    await harness.close()
  }

  @Test(
    "the orders that the summary was asked for are placed, unless the confirmation names others",
    arguments: [
      (nil, nil, .group), (.individual, nil, .individual), (nil, .individual, .individual),
      (.individual, .group, .group),
    ] as [(KitchenOrders?, KitchenOrders?, KitchenOrders)])
  func kitchenOrders(asked: KitchenOrders?, confirmed: KitchenOrders?, placed: KitchenOrders) async throws {
    let harness = try await AssistantHarness(.sqlite)
    let session = try await harness.scene()
    let order = try #require(
      try await harness.assistant.session(AssistantHarness.tenant, session).state.order?.id)
    let first = try await harness.call(Self.tool, asked.map { #"{"orders":"\#($0.rawValue)"}"# } ?? "{}", in: session)
    try await harness.call("add_item", #"{"dishName":"Chicken Biryani"}"#, in: session)
    let changed = try await harness.call(Self.tool, first.confirmation, in: session)
    #expect(changed.status == "changed")
    #expect(changed.message.contains("an order of its own") == (asked == .individual))
    let token = try #require(changed["confirmationToken"]?.text)
    let arguments = confirmed.map { #"{"confirmationToken":"\#(token)","orders":"\#($0.rawValue)"}"# }
    #expect(try await harness.call(Self.tool, arguments ?? Self.with(token), in: session).status == "finalized")
    #expect(try await harness.orders.view(AssistantHarness.tenant, order).state.kitchenOrders == placed)
    await harness.close()
  }

  @Test("an address that is captured during a circle's order comes with the advice how to deliver there")
  func capturedAddress() async throws {
    let harness = try await AssistantHarness(.sqlite)
    let session = try await harness.scene()
    try await harness.offerDelivery()
    let earlier = #"{"orderType":"delivery","deliveryAddress":{"street":"12 MG Road","pincode":"560001"}}"#
    #expect(try await harness.call("set_fulfilment", earlier, in: session).isDone)
    let address = #""deliveryAddress":{"street":"77 New St","pincode":"560001"}"#
    let capture = #"{"name":"Asha","phone":"9876543210",\#(address)}"#
    let captured = try await harness.call("capture_customer_info", capture, in: session)
    #expect(captured.message.contains("call set_fulfilment with this deliveryAddress"))
    #expect(try await harness.call("set_fulfilment", "{\(address)}", in: session).isDone)
    let asked = try await harness.call(Self.tool, in: session)
    #expect(asked.message.contains("delivery to 77 New St"))
    #expect(try await harness.call(Self.tool, asked.confirmation, in: session).isDone)
    let later = try await harness.call("capture_customer_info", capture, in: session)
    #expect(later.message == "Customer info saved: Asha")
    await harness.close()
  }

  @Test("an order that its owner has locked is finalized, or stays locked")
  func locked() async throws {
    let harness = try await AssistantHarness(.sqlite)
    let session = try await harness.scene()
    let asha = try PhoneNumber("9876543210")
    let order = try #require(
      try await harness.assistant.session(AssistantHarness.tenant, session).state.order?.id)
    _ = try await harness.orders.perform(AssistantHarness.tenant, order, .lock, by: asha, operation: "web-1")
    let token = try #require(try await harness.call(Self.tool, in: session)["confirmationToken"]?.text)
    harness.link.beforeNextOperation {
      _ = try await harness.orders.perform(
        AssistantHarness.tenant, order, .ready(true), by: asha, operation: "web-2")
    }
    let changed = try await harness.call(Self.tool, Self.with(token), in: session)
    #expect(changed.status == "changed")
    #expect(try await Self.status(harness, session) == "locked")
    let second = try #require(changed["confirmationToken"]?.text)
    #expect(try await harness.call(Self.tool, Self.with(second), in: session).status == "finalized")
    await harness.close()
  }

  @Test("a confirmation token expires after some minutes")
  func expired() async throws {
    let harness = try await AssistantHarness(.sqlite)
    let session = try await harness.scene()
    let token = try await Self.token(harness, session)
    harness.pass(.seconds(6 * 60))
    let late = try await harness.call(Self.tool, Self.with(token), in: session)
    #expect(!late.isDone && late.status == "confirmation_expired")
    #expect(try await Self.status(harness, session) == "active")
    let second = try #require(late["confirmationToken"]?.text)
    #expect(try await harness.call(Self.tool, Self.with(second), in: session).status == "finalized")
    await harness.close()
  }

  @Test("forged tokens and those of other conversations are refused")
  func forged() async throws {
    let harness = try await AssistantHarness(.sqlite)
    let session = try await harness.scene()
    let token = try await Self.token(harness, session)
    let parts = token.split(separator: ".").map(String.init)
    let signature = parts[2]
    let flipped = String(signature.dropLast()) + (signature.last == "0" ? "1" : "0")
    let forgeries = [
      "x", "..", "1.2.3", "\(parts[0]).\(parts[1])", "\(parts[0]).\(parts[1]).\(flipped)",
      "\(parts[0]).\(parts[1]).", "\((Int(parts[0]) ?? 0) + 1).\(parts[1]).\(signature)",
      "\(parts[0]).\((Int(parts[1]) ?? 0) + 60_000).\(signature)", "\(token).\(signature)", " \(token)",
      "\(parts[0]).\(parts[1]).\(signature.uppercased())",
    ]
    for forgery in forgeries {
      let refused = try await harness.call(Self.tool, Self.with(forgery), in: session)
      #expect(!refused.isDone && refused.status == "invalid_confirmation", "\(forgery)")
    }
    let other = try await harness.assistant.begin(AssistantHarness.tenant, phone: "9876543210").record.id
    let order = try #require(
      try await harness.assistant.session(AssistantHarness.tenant, session).state.order?.id)
    let stolen = "{\"confirmationToken\":\"\(token)\",\"orderId\":\"\(order)\"}"
    #expect(try await harness.call(Self.tool, stolen, in: other).status == "invalid_confirmation")
    #expect(
      try await harness.call(Self.tool, stolen.replacing("{", with: #"{"customerPhone":"9876543210","#), in: nil).status
        == "invalid_confirmation")
    #expect(try await Self.status(harness, session) == "active")
    #expect(try await harness.call(Self.tool, Self.with(token), in: session).status == "finalized")
    await harness.close()
  }

  @Test("the first step already says if the customer may not finalize or the order cannot be finalized")
  func refused() async throws {
    let harness = try await AssistantHarness(.sqlite)
    let session = try await harness.scene()
    try await harness.call("invite_to_circle", #"{"phone":"9876543211","name":"Ravi"}"#, in: session)
    let guest = try await harness.assistant.begin(AssistantHarness.tenant, phone: "9876543211").record.id
    #expect(try await harness.call("join_collaborative_order", in: guest).isDone)
    let refused = try await harness.call(Self.tool, in: guest)
    #expect(refused.status == "not_owner" && refused.message.contains("Asha"))
    for item in ["Dal", "Naan"] { try await harness.call("remove_item", "{\"itemId\":\"\(item)\"}", in: session) }
    #expect(try await harness.call(Self.tool, in: session).status == "empty_order")
    await harness.close()
  }
}
