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
    switch connection.direction {
    case .incoming: server?.connected(connection)
    case .outgoing:
      guard connection.peer.kind == .node else { return }
      if let replaced = agent.table.add(RemoteNode(connection)) { lost(replaced) }
      agent.metNode.open()
      agent.link.ownersChanged()
    }
  }

  package func disconnected(_ connection: any PeerLine, _ reason: PeerDisconnection) {
    switch connection.direction {
    case .incoming: server?.disconnected(connection)
    case .outgoing: if let remote = agent.table.remove(connection) { lost(remote) }
    }
  }

  private func lost(_ remote: RemoteNode) {
    remote.lost()
    agent.link.lost(remote)
  }

  package func isInUse(_ connection: any PeerLine) -> Bool {
    switch connection.direction {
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
    case .read(let number, let room): server?.read(room, number: number, on: connection)
    case .gossip(let bytes): agent.received(gossip: bytes, on: connection)
    case .move(let slot, let node): agent.received(move: slot, to: node)
    case .drain(let isDraining): agent.received(drain: isDraining)
    case .news(let told): news.receive(told)
    case .output, .full, .reply, .reading, .notOwner: receivedAnswer(frame, on: connection)
    case .hello, .authenticate, .refused, .ping, .pong, .goodbye: break
    }
  }

  private func receivedAnswer(_ frame: PeerFrame, on connection: any PeerLine) {
    if case .notOwner(let room, let owner) = frame { agent.heard(owner, of: room) }
    guard let remote = agent.table.remote(over: connection) else { return }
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
