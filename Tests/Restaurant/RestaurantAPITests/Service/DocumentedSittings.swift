import Load
import Testing
import WebSocketTesting

/// The part about tables of the test that compares responses with the document.
struct DocumentedSittings {
  let port: Int

  func check(_ caller: inout DocumentCaller) async throws {
    let (tenant, table) = (["tenant": "inn"], ["tenant": "inn", "table": "4"])
    try await caller.call("putTenant", 201, tenant, #"{"name":"Inn"}"#)
    try await caller.call("changePaymentSettings", 200, tenant, #"{"ways":["till"]}"#)
    try await caller.call("changeSettings", 200, tenant, #"{"service":{"staffOpenTables":true}}"#)
    try await caller.call("openTable", 404, table)
    let code = try #require(try await caller.call("putTable", 201, table)["url"].string?.split(separator: "#").last)
    let way = #""code":"\#(code)""#
    let early = try await caller.call("enterAsGuest", 409, #"{"guest":"a secret from far away",\#(way)}"#, headers: [])
    #expect(early["code"] == "table_closed")
    let id = try #require(try await caller.call("openTable", 200, table)["id"].string)
    let sitting = ["tenant": "inn", "sitting": id]

    var guests: [DocumentedGuest] = []
    for name in ["Asha", "Bela"] {
      let guest = try await caller.enter(name, way, of: "inn", port: port)
      let before = try await caller.call("getSittingOfRoom", 200, guest.room, headers: guest.headers)
      #expect(before["rounds"].elements.count == guests.count && before["nextRound"]["hostName"].string == name)
      try await caller.call("requestBill", guests.isEmpty ? 409 : 200, guest.room, "{}", headers: guest.headers)
      guest.client.add("Dal", as: guest.id)
      guest.client.send("finalize", as: guest.id)
      _ = try await guest.client.next("order_finalized")
      await guest.client.socket.disconnect()
      guests.append(guest)
    }
    let (asha, bela) = (guests[0], guests[1])
    let next = try await caller.call("enterNextRound", 200, asha.room, "{}", headers: asha.headers)
    #expect(next["sessionId"].string == "\(id):3" && next["participantId"].string == asha.id)
    let seen = try await caller.call("getSittingOfRoom", 200, asha.room, headers: asha.headers)
    #expect(seen["status"] == "open" && seen["rounds"].elements.count == 2)

    let (equal, invited) = (#"{"splitType":"equal"}"#, #"{"guestId":"\#(asha.id)"}"#)
    try await caller.call("splitOwnSitting", 422, bela.room, #"{"splitType":"custom"}"#, headers: bela.headers)
    try await caller.call("splitOwnSitting", 200, bela.room, equal, headers: bela.headers)
    try await caller.call("payForGuestInSitting", 404, bela.room, #"{"guestId":"nobody"}"#, headers: bela.headers)
    let paidFor = try await caller.call("payForGuestInSitting", 200, bela.room, invited, headers: bela.headers)
    #expect(paidFor["people"][0]["paidBy"].string == bela.id)
    #expect(try await caller.call("getBill", 200, bela.room, headers: bela.headers)["sittingId"].string == id)

    #expect(try await caller.call("listSittings", 200, tenant)["sittings"].elements.count == 1)
    try await caller.call("getSitting", 404, ["sitting": id])
    try await caller.call("setPayerInSitting", 422, sitting, invited)
    let own = #"{"guestId":"\#(asha.id)","participantId":"\#(bela.id)","isPaying":false}"#
    try await caller.call("setPayerInSitting", 200, sitting, own)
    try await caller.call("splitSitting", 200, sitting, #"{"splitType":"itemized"}"#)
    let bill = ["tenant": "inn", "order": id]
    try await serve(&caller, seen, bela)
    try await caller.call("takePayment", 200, bill, #"{"participantId":"\#(asha.id)","method":"upi"}"#)
    try await caller.call("splitSitting", 409, sitting, equal)
    try await caller.call("takePayment", 422, bill, #"{"participantId":"\#(bela.id)","all":true,"method":"card"}"#)
    try await caller.call("takePayment", 200, bill, #"{"all":true,"method":"card"}"#)
    #expect(try await caller.call("getSitting", 200, sitting)["ending"] == "paid")
    try await caller.call("enterNextRound", 409, asha.room, "{}", headers: asha.headers)
  }

  /// What staff and a guest do before anybody pays.
  private func serve(_ caller: inout DocumentCaller, _ sitting: JSON, _ guest: DocumentedGuest) async throws {
    let order = ["tenant": "inn", "order": try #require(sitting["rounds"][0]["orders"][0]["id"].string)]
    let moving = ["tenant": "inn", "sitting": try #require(sitting["id"].string)]
    try await caller.call("moveSitting", 404, moving, #"{"table":"5"}"#)
    try await caller.call("putTable", 201, ["tenant": "inn", "table": "5"])
    #expect(try await caller.call("moveSitting", 200, moving, #"{"table":"5"}"#)["table"] == "5")
    try await caller.call("setDiscount", 422, order, #"{"percent":101,"reason":"Late"}"#)
    try await caller.call("setDiscount", 200, order, #"{"percent":10,"reason":"Late"}"#)
    try await caller.call("getDiscount", 200, order)
    try await caller.call("setTip", 422, guest.room, #"{"amount":-1}"#, headers: guest.headers)
    try await caller.call("setTip", 200, guest.room, #"{"amount":5}"#, headers: guest.headers)
    try await caller.call("removeBuyer", 204, order)
    try await caller.call("setBuyer", 204, order, #"{"name":"Firm","taxNumber":"27aapfu0939f1zv"}"#)
    let draft = try await caller.call("getProForma", 200, order)
    #expect(
      try await caller.call("getBalance", 200, order)["owed"] == draft["total"] && draft["buyer"]["name"] == "Firm")
    #expect(try await caller.call("getInvoicesOfOrder", 200, order)["invoices"].elements.isEmpty)
  }
}
