import Foundation
import Testing

/// The part about invoices of the test that compares responses with the document.
struct DocumentedInvoices {
  private static let tenant = ["tenant": "invoicing"]
  private static let asha = #""phone":"9876543210""#

  func check(_ caller: inout DocumentCaller) async throws {
    let tenant = Self.tenant
    try await restaurant(&caller)
    let home = #"{"owner":"9876543210","name":"Home","type":"family"}"#
    let circle = try #require(try await caller.call("createCircle", 201, tenant, home)["id"].string)
    var seats: [(order: [String: String], room: [String: String], headers: [String])] = []
    for _ in 0..<2 {
      let seat = try await caller.call("startCollaborativeOrder", 201, names("circle", circle), "{\(Self.asha)}")
      let id = try #require(seat["id"].string)
      try await caller.call(
        "addItemToCollaborativeOrder", 200, names("order", id), #"{\#(Self.asha),"dishName":"Dal"}"#)
      try await caller.call("finalizeCollaborativeOrder", 200, names("order", id), "{\(Self.asha)}")
      let token = seat["roomUrl"].string?.split(separator: "=").last ?? ""
      let room = try #require(seat["sessionId"].string)
      seats.append((names("order", "\(id)-0"), ["room": room], ["Authorization: Bearer \(token)"]))
    }
    let (seat, other) = (seats[0], seats[1])
    #expect(try await caller.call("getInvoicesOfOrder", 200, seat.order)["invoices"].elements.isEmpty)
    let invoice = try await caller.call("issueInvoice", 200, seat.order)["invoices"][0]
    #expect(invoice["total"] == 105 && invoice["taxableValue"] == 100 && invoice["taxes"][0]["amount"] == 5)
    #expect(try await caller.call("getInvoice", 200, names("invoice", invoice["id"].string ?? "")) == invoice)
    try await caller.call("getInvoice", 404, ["invoice": invoice["id"].string ?? ""])
    for one in seats { try await caller.call("updateOrderStatus", 200, one.order, #"{"status":"cancelled"}"#) }
    try await caller.call("issueInvoice", 409, other.order)
    try await caller.call("issueInvoice", 404, tenant)
    try await caller.call("getInvoicesOfOrder", 404, tenant)

    let own = try await caller.call("getInvoicesOfRoom", 200, seat.room, headers: seat.headers)["invoices"]
    #expect(own.elements.map { $0["kind"].string } == ["invoice", "credit_note"])
    #expect(
      try await caller.call("getInvoicesOfRoom", 200, other.room, headers: other.headers)["invoices"].elements.isEmpty)
    try await caller.call("getInvoicesOfRoom", 403, seat.room, headers: other.headers)
    try await periods(&caller)
  }

  private func names(_ name: String, _ value: String) -> [String: String] { Self.tenant.merging([name: value]) { $1 } }

  private func restaurant(_ caller: inout DocumentCaller) async throws {
    let tenant = Self.tenant
    try await caller.call("putTenant", 201, tenant, #"{"name":"Hill Kitchen"}"#)
    let settings = #"{"invoices":{"dayEndsAt":"04:00","yearBeginsIn":1,"prefix":"HK","footer":"SAC 996331"}}"#
    try await caller.call("changeSettings", 200, tenant, settings)
    try await caller.call("changeSettings", 422, tenant, #"{"invoices":{"prefix":"HILL"}}"#)
    let dishes = #""dishes":[{"id":"dal","name":"Dal","type":"veg","price":105}]"#
    try await caller.call("putMenu", 201, tenant, "{\(dishes)}")
    try await caller.call("putMenuCharges", 422, tenant, #"{"tax":{"amount":5,"included":true}}"#)
    let rates = #"[{"name":"GST","rate":5}]"#
    let charges = try await caller.call("putMenuCharges", 200, tenant, #"{"tax":{"rates":\#(rates),"included":true}}"#)
    #expect(charges["tax"]["included"] == true)
    let menu = try await caller.call("putMenu", 200, tenant, #"{\#(dishes),"includedTaxes":[]}"#)
    #expect(menu["includedTaxes"] == charges["tax"]["rates"])
    try await caller.call("upsertCustomer", 201, tenant, #"{\#(Self.asha),"name":"Asha"}"#)
  }

  private func periods(_ caller: inout DocumentCaller) async throws {
    let (tenant, always) = (Self.tenant, "?from=0&to=9000000000000")
    let first = try await caller.call("listInvoices", 200, tenant, query: "\(always)&page_size=1")
    let next = "\(always)&page_token=\(first["nextPageToken"].string ?? "")"
    let second = try await caller.call("listInvoices", 200, tenant, query: next)["invoices"]
    #expect(second.elements.count == 1 && second[0] != first["invoices"][0])
    #expect(
      try await caller.call("listInvoices", 200, tenant, query: "?day=2001-01-01&by=ordered")["invoices"].elements
        .isEmpty)
    for query in ["", "?day=2026-02-30", "?from=5&to=5", "\(always)&by=paid"] {
      try await caller.call("listInvoices", 422, tenant, query: query)
      try await caller.call("exportInvoices", 422, tenant, query: query)
    }
    let file = try await caller.call("exportInvoices", 200, tenant, query: always)
    #expect(file.string?.split(separator: "\r\n").count == 3)
    let hours = try await caller.call("getFigures", 200, tenant, query: "?day=1971-01-01")["steps"]
    #expect(hours.elements.count == 24 && hours[0]["from"] == 31_550_400_000)
  }
}
