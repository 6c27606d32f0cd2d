package import Membership

/// Dispatches frames from other processes: requests to this node's rooms, answers to waiting sessions, gossip to the
/// agent.
package final class PeerRouter: PeerDelegate {
  private let agent: ClusterAgent
  private let news: NewsExchange
  private var server: RoomServer? { agent.rooms?.server }

  package init(for agent: ClusterAgent, news: NewsExchange = NewsExchange()) {
    self.agent = agent
    self.news = news
  }

  package func connected(_ connection: any PeerLine) {
    if connection.direction == .incoming { server?.connected(connection) }
    agent.connected(connection)
  }

  package func disconnected(_ connection: any PeerLine, _ reason: PeerDisconnection) {
    if connection.direction == .incoming { server?.disconnected(connection) }
    news.subscriptions.disconnected(connection)
    agent.disconnected(connection)
    agent.tunnels.disconnected(connection, reason)
  }

  package func isInUse(_ connection: any PeerLine) -> Bool {
    if agent.tunnels.hasTunnels(on: connection) { return true }
    return switch connection.direction {
    case .incoming: server?.hasSessions(of: connection) ?? false
    case .outgoing: agent.table.remote(over: connection)?.isInUse ?? false
    }
  }

  package func dialFailed(to address: PeerAddress, _ failure: PeerDialFailure) {
    if failure == .refused { agent.connectionRefused(by: address) }
  }

  package func received(_ frame: PeerFrame, on connection: any PeerLine) {
    switch frame {
    case .request(let room, let request, let ordinal):
      server?.received(request, ordinal: ordinal, for: room, on: connection)
    case .ask(let number, let room, let question): server?.ask(question, of: room, number: number, on: connection)
    case .read(let number, let room, let reader): server?.read(room, for: reader, number: number, on: connection)
    case .gossip(let bytes): agent.received(gossip: bytes, on: connection)
    case .move(let slot, let node): if agent.trusts(connection) { agent.received(move: slot, to: node) }
    case .drain(let isDraining): if agent.trusts(connection) { agent.received(drain: isDraining) }
    case .heartbeatRequest(let time, let wantsSlots):
      agent.received(.init(line: connection, time: time, wantsSlots: wantsSlots))
    case .heartbeatResponse(let response): agent.received(response, from: connection.peer.node)
    case .settings(let settings): agent.received(settings, on: connection)
    case .news(var told):
      if !told.events.isEmpty, !agent.trusts(connection) { told.events = [] }
      news.subscriptions.received(told, on: connection)
      news.receive(told)
    case .subscription(let tenant, let isWanted): news.subscriptions.set(tenant, isWanted: isWanted, by: connection)
    case .tunnel(let number, let message):
      let hop = TunnelHop(connection: connection, number: number)
      if let (inner, tunnel) = agent.tunnels.received(message, on: hop) { received(inner, on: tunnel) }
    case .output, .full, .reply, .reading, .notOwner: receivedAnswer(frame, on: connection)
    case .hello, .authenticate, .refused, .ping, .pong, .goodbye: break
    }
  }

  private func receivedAnswer(_ frame: PeerFrame, on connection: any PeerLine) {
    guard let remote = agent.table.remote(over: connection) else { return }
    if case .notOwner(let room, let owner) = frame { agent.heard(owner, of: room) }
    switch frame {
    case .output(let room, let output): remote.received(output, of: room)
    case .full(let room, let session, let ordinal): remote.full(session, ordinal, in: room)
    case .reply(let number, let reply): remote.reply(number, reply)
    case .reading(let number, let reading): remote.reading(number, reading)
    case .notOwner(let room, _): remote.notOwner(of: room)
    default: break
    }
  }
}
