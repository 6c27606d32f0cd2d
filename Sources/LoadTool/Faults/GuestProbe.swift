import Foundation
import NIOCore
import NIOHTTP1

/// Guests of one more restaurant, who order one after the other. Unlike the load, they never retry after a response.
package actor GuestProbe {
  private var gateways: [LoadDialing]
  private let tenant: String
  private var isOpen = false
  private var phone = 9_000_000_000
  private var timings: [(nanoseconds: UInt64, request: String)] = []

  init(gateways: [LoadDialing], tenant: String) { (self.gateways, self.tenant) = (gateways, tenant) }

  package init(of cluster: ClusterStatusClient, tenant: String) {
    self.init(gateways: cluster.gateways, tenant: tenant)
  }

  /// The latency of their requests.
  ///
  /// - Parameter seconds: nil to go on until the task is cancelled.
  package func measure(seconds: Double?) async throws -> Ranked {
    try await openRestaurant()
    timings = []
    let start = DrillRunner.now
    repeat {
      gateways.append(gateways.removeFirst())
      try await order(at: gateways)
      do { try await Task.sleep(for: .milliseconds(40)) } catch { break }
    } while Double(DrillRunner.now - start) / 1e9 < seconds ?? .infinity
    return Ranked(millisOf: timings.map(\.nanoseconds))
  }

  package var slowestRequest: String { timings.max { $0.nanoseconds < $1.nanoseconds }?.request ?? "none" }

  /// Each order goes through a new room.
  func orderAtEachGateway() async throws {
    try await openRestaurant()
    for gateway in gateways {
      @discardableResult func post(_ path: String, _ json: String) async throws -> String {
        try await send("POST", "/v1/tenants/\(tenant)/\(path)", json, to: [gateway]).field("id") ?? ""
      }
      phone += 1
      let guest = #""phone":"\#(phone)""#
      try await post("customers", #"{\#(guest),"name":"Guest"}"#)
      let circle = try await post("circles", #"{"name":"Drill","type":"family","owner":"\#(phone)"}"#)
      let cart = try await "collaborative-orders/" + post("circles/\(circle)/collaborative-orders", "{\(guest)}")
      try await post("\(cart)/items", #"{\#(guest),"dishName":"Dal"}"#)
      try await post("\(cart)/finalize", "{\(guest)}")
      struct Placed: Decodable { let orders: [OrderHistory.Order] }
      let placed: Placed = try await send("GET", "/v1/tenants/\(tenant)/\(cart)/orders", "", to: [gateway]).decoded()
      if placed.orders.isEmpty { throw DrillError("\(cart) is final, but has no placed order") }
    }
  }

  private func openRestaurant() async throws {
    guard !isOpen else { return }
    try await send("PUT", "/v1/tenants/\(tenant)", #"{"name":"\#(tenant)","guests":"anybody"}"#, to: gateways)
    let menu = #"{"dishes":[{"id":"dal","name":"Dal","type":"veg","price":70}]}"#
    try await send("PUT", "/v1/tenants/\(tenant)/menu", menu, to: gateways)
    try await send("PATCH", "/v1/tenants/\(tenant)/payment-settings", #"{"ways":["till"]}"#, to: gateways)
    isOpen = true
  }

  private func order(at gateways: [LoadDialing]) async throws {
    let guest = ["guest": UUID().uuidString.replacing("-", with: ""), "tenantId": tenant]
    let seat: GuestSeat = try await send(WebRequest("POST", "/v1/guests", bearer: nil, json: guest), to: gateways)
      .decoded()
    // This asks the room's node.
    try await send(WebRequest("GET", "/v1/rooms/\(seat.sessionId)/orders", bearer: seat.token), to: gateways)
    let order = #"{"orderType":"dine-in","items":[{"dishName":"Dal"}]}"#
    try await send("POST", "/v1/tenants/\(tenant)/counter-orders", order, to: gateways)
  }

  /// As staff.
  @discardableResult
  private func send(_ method: String, _ path: String, _ json: String, to gateways: [LoadDialing]) async throws
    -> WebResponse
  {
    var request = try WebRequest(method, path, bearer: gateways[0].target.recordsKey)
    request.headers.append(("content-type", "application/json"))
    request.body = Array(json.utf8)
    return try await send(request, to: gateways)
  }

  /// Goes to the next gateway if one has stopped, as a load balancer does.
  @discardableResult
  private func send(_ request: WebRequest, to gateways: [LoadDialing]) async throws -> WebResponse {
    let start = DrillRunner.now
    var failure = ""
    for gateway in gateways {
      do {
        let response = try await gateway.send(request, timeout: .seconds(60))
        timings.append((DrillRunner.now - start, "\(request.method) \(request.path)"))
        if response.status < 300 { return response }
        failure = response.inShort
        break
      } catch {
        failure = "\(error)"
        if error is HTTPParserError { break }
      }
    }
    throw DrillError("a guest's request has failed: \(request.method) \(request.path): \(failure)")
  }
}
