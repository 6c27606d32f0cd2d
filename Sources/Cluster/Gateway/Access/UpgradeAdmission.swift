import CoreMetrics
import Foundation
import HTTPTypes
import Link
import NIOCore
import NIOHTTP1
package import RoomCore
import Rooms
import Store

/// The purpose of a WebSocket.
enum UpgradeTarget: Sendable {
  case room(RoomEntry)
  case socket(AdmittedSocket, TokenIdentity?)
  case echo
}

struct AdmittedUpgrade: Sendable {
  let target: UpgradeTarget
  /// Its place among its address's connections, if it comes through a trusted proxy.
  let place: AddressConnections.Place?
}

enum UpgradeDecision: Sendable {
  case admit(AdmittedUpgrade)
  case refuse(UpgradeRefusal)
  /// It depends on a token or on the room, whose check needs a task.
  indirect case check(UpgradeAdmission.DeferredCheck)
}

struct UpgradeRefusal: Error, Sendable {
  let problem: Problem
  let headers: [(String, String)]

  init(_ problem: Problem, headers: [(String, String)] = []) {
    self.problem = problem
    self.headers = headers
  }

  init(_ problem: Problem, retryAfterSeconds seconds: Int) {
    self.init(problem, headers: [("retry-after", "\(seconds)")])
  }
}

/// Decides which requests may become WebSockets.
struct UpgradeAdmission: Sendable {
  let hub: SessionHub

  /// The WebSocket route of a request; nil if it has none.
  func route(for head: HTTPRequestHead) -> RoomRoute? {
    guard hub.settings.takesClients else { return nil }
    return RoomRoute(path: head.path, party: hub.application.party, servesEcho: hub.settings.servesEcho)
      ?? hub.application.socketRoute.flatMap { RoomRoute(path: head.path, socket: $0.name) }
  }

  func decide(_ head: HTTPRequestHead, route: RoomRoute, from address: SocketAddress?) -> UpgradeDecision {
    if let refusal = refuseHandshake(head) { return .refuse(refusal) }
    if hub.settings.waitsFor != nil { return .refuse(UpgradeRefusal(.starting, retryAfterSeconds: 1)) }
    if hub.isStopping {
      let problem = Problem(status: 503, code: "stopping", title: "The server is stopping")
      return .refuse(UpgradeRefusal(problem, retryAfterSeconds: 1))
    }
    if hub.settings.tokens == nil, head.headers.contains(name: HTTPField.Name.fromPublic.rawName) {
      return .refuse(UpgradeRefusal(hub.application.openModeRefusal))
    }
    if !hub.settings.allowsPage(of: head) {
      return .refuse(UpgradeRefusal(.wrongOrigin))
    }
    let peer = ClientAddress(of: address)
    let proxied = hub.settings.trustedProxies.client(behind: peer, forwardedFor: head.headers["X-Forwarded-For"])
    let place: AddressConnections.Place?
    do throws(Problem) {
      place = try hub.addresses.enter(proxied)
    } catch {
      return .refuse(UpgradeRefusal(error, retryAfterSeconds: 5))
    }
    let (query, client) = (Query(head.query), (proxied ?? peer)?.rateLimitKey)
    let room: RoomID
    var socket: AdmittedSocket?
    switch route {
    case .room(let id): room = id
    case .socket(let id):
      room = id
      do throws(Problem) {
        socket = try hub.application.socketRoute?.admit(id, query, client)
      } catch {
        return .refuse(UpgradeRefusal(error))
      }
    case .echo: return .admit(AdmittedUpgrade(target: .echo, place: place))
    case .misnamed: return .refuse(UpgradeRefusal(.misnamedRoom))
    }
    let protocols = head.headers[canonicalForm: "sec-websocket-protocol"].map(String.init)
    let dialect: Dialect = query["v"] == "2" || protocols.contains(Subprotocol.delta) ? .delta : .full
    let since = query["since"].flatMap { Int64($0) }.flatMap { $0 >= 0 ? SequenceNumber($0) : nil }
    var stranger = RoomEntry(
      room: room, dialect: dialect, since: since, history: query["history"], identity: nil, address: client,
      network: client.map(RoomStep.network))
    if hub.settings.sampler != nil { stranger.trace = TraceParent(head.headers["traceparent"].joined(separator: ",")) }
    let tokens = hub.settings.tokens
    if tokens == nil {
      stranger.participant = hub.application.participant(in: query)
      guard hub.refusals.contains(stranger.participant, in: room) else { return admit(stranger, socket, at: place) }
    }
    return .check(
      DeferredCheck(
        admission: self, tokens: tokens, query: query, authorization: head.headers.first(name: "Authorization"),
        protocols: protocols, stranger: stranger, socket: socket, place: place))
  }

  /// The remaining check if there is a token, or the room has refused the client before.
  struct DeferredCheck: Sendable {
    let admission: UpgradeAdmission
    let tokens: RoomTokens?
    let query: Query
    let authorization: String?
    let protocols: [String]
    /// The entry without the token's identity.
    let stranger: RoomEntry
    /// Nil unless the WebSocket is for the application's `SocketRoute`.
    let socket: AdmittedSocket?
    let place: AddressConnections.Place?

    func decide() async -> UpgradeDecision {
      let (hub, room) = (admission.hub, stranger.room)
      guard let tokens else { return await admit(stranger) }
      let identity: TokenIdentity
      do throws(TokenRefusal) {
        identity = try await tokens.identify(
          query: query, authorization: authorization, protocols: protocols, room: room)
      } catch {
        return .refuse(UpgradeRefusal(Problem(error), headers: [("www-authenticate", "Bearer")]))
      }
      // The application's socket asks the room after the upgrade, and says why it ends.
      if socket == nil, hub.revocations.contains(identity.participant, in: room) {
        do throws(Problem) {
          try await hub.application.requireValid(identity, in: room, over: hub.link)
        } catch {
          return .refuse(UpgradeRefusal(error))
        }
      }
      var entry = stranger
      (entry.identity, entry.address) = (identity, nil)
      return await admit(entry)
    }

    private func admit(_ entry: RoomEntry) async -> UpgradeDecision {
      let (hub, participant) = (admission.hub, entry.identity?.participant ?? entry.participant)
      if hub.refusals.contains(participant, in: entry.room),
        case .refused(let notice) = await hub.link.read(entry.room, for: participant)
      {
        return .refuse(UpgradeRefusal(Problem(refusedByRoom: notice)))
      }
      return admission.admit(entry, socket, at: place)
    }
  }

  private func admit(
    _ entry: RoomEntry, _ socket: AdmittedSocket?, at place: AddressConnections.Place?
  ) -> UpgradeDecision {
    if let socket { return .admit(AdmittedUpgrade(target: .socket(socket, entry.identity), place: place)) }
    if !hub.link.canOpen(entry.room) {
      return .refuse(UpgradeRefusal(Problem(status: 503, RefusalNotice.crowded), retryAfterSeconds: 5))
    }
    if let tenant = entry.identity?.tenant, let tenants = hub.tenants, !tenants.hasPlace(for: tenant) {
      hub.metrics.refusedTenantConnections.increment()
      return .refuse(UpgradeRefusal(Problem(status: 429, RefusalNotice.tenantFull), retryAfterSeconds: 5))
    }
    return .admit(AdmittedUpgrade(target: .room(entry), place: place))
  }

  /// Checks the client's handshake (RFC 6455 section 4.2.1).
  private func refuseHandshake(_ head: HTTPRequestHead) -> UpgradeRefusal? {
    func bad(_ reason: String) -> UpgradeRefusal {
      UpgradeRefusal(
        Problem(status: 400, code: "bad_handshake", title: "The WebSocket handshake is malformed", detail: reason))
    }
    guard head.method == .GET else { return bad("the method must be GET") }
    guard head.version == .http1_1 else {
      return bad("the version must be HTTP/1.1, also between a proxy and this server")
    }
    guard RequestRules.stopsParser(head) else {
      return bad("Connection must name Upgrade, also between a proxy and this server")
    }
    let versions = head.headers["Sec-WebSocket-Version"]
    guard versions == ["13"] else {
      return UpgradeRefusal(
        Problem(status: 426, code: "bad_handshake", title: "Sec-WebSocket-Version must be 13"),
        headers: [("sec-websocket-version", "13"), ("upgrade", "websocket"), ("connection", "upgrade")])
    }
    let keys = head.headers["Sec-WebSocket-Key"]
    guard keys.count == 1, Data(base64Encoded: keys[0])?.count == 16 else {
      return bad("Sec-WebSocket-Key must be 16 bytes in base64")
    }
    if head.headers["Content-Length"].contains(where: { $0 != "0" }) || head.headers.contains(name: "Transfer-Encoding")
    {
      return bad("the request must have no body")
    }
    return nil
  }
}

/// WebSocket subprotocols.
enum Subprotocol {
  static let full = "stonepot.v1"
  static let delta = "stonepot.v2"
  /// Browsers cannot set headers, so they send a token as the subprotocol `bearer.<token>`.
  static let tokenPrefix = "bearer."

  /// The subprotocol for the response. Browsers give up without one. A token is not sent back.
  static func choose(from offered: [String]) -> String? {
    offered.first { $0 == delta } ?? offered.first { $0 == full } ?? offered.first { !$0.hasPrefix(tokenPrefix) }
  }
}

extension RoomTokens {
  /// Verifies the token in `?token=`, `Authorization` or the subprotocols.
  package func identify(
    query: Query, authorization: String?, protocols: [String], room: RoomID
  ) async throws(TokenRefusal) -> TokenIdentity {
    let subprotocol = protocols.first { $0.hasPrefix(Subprotocol.tokenPrefix) }
      .map { String($0.dropFirst(Subprotocol.tokenPrefix.count)) }
    guard let token = query["token"] ?? authorization?.bearer ?? subprotocol else { throw .missing }
    return try await verify(token, for: room)
  }
}

extension HTTPRequestHead {
  /// The path without the query, also for targets in absolute form (RFC 9112 section 3.2.2).
  var path: Substring {
    let target = uri[..<(queryMark ?? uri.endIndex)]
    guard target.utf8.first != UInt8(ascii: "/"), let scheme = target.utf8.firstRange(of: "://".utf8) else {
      return target
    }
    return Substring(target.utf8[scheme.upperBound...].drop { $0 != UInt8(ascii: "/") })
  }

  var query: Substring {
    guard let queryMark else { return "" }
    return Substring(uri.utf8[queryMark...].dropFirst())
  }

  /// The position of the `?`, compared as a byte.
  private var queryMark: String.Index? { uri.utf8.firstIndex(of: UInt8(ascii: "?")) }
}
