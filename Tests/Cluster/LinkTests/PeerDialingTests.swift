import Membership
import NIOCore
import Synchronization
import TestSupport
import Testing

@testable import Link

@Suite("Dialing peers", .timeLimit(.minutes(10)))
struct PeerDialingTests {
  @Test("names whose lookups hang delay no other, take a bounded number of threads, and do not delay closing")
  func hangingNames() async throws {
    let names = TestNames()
    let (a, b) = (TestPeer.make("a", names: names), TestPeer.make("b"))
    let (network, port) = (a.network, try await b.listen().port)
    for number in 0..<100 {
      let address = PeerAddress(host: "hangs-\(number % 10)", port: port)
      network.disconnect(from: address, reason: "a test")
      try network.connect(to: address)
    }
    try network.connect(to: PeerAddress(host: "b", port: port))
    _ = try await a.connection()
    #expect(network.state.withLock { $0.lookups.values.reduce(0, +) } == 10 * network.settings.maxLookupsPerAddress)
    for peer in [a, b] { await peer.close() }
    names.release()
    try await eventually("the lookups to end") { network.state.withLock { $0.lookups.isEmpty } }
  }

  @Test("a peer that returns is dialed without waiting for a lookup from the time when it was down")
  func returningPeer() async throws {
    let names = TestNames()
    defer { names.release() }
    let (a, b) = (TestPeer.make("a", names: names), TestPeer.make("b"))
    let address = PeerAddress(host: "hangs", port: try await b.listen().port)
    b.network.state.withLock { $0.identity.address = address.description }
    try a.network.connect(to: address)
    try await eventually("the lookup") { names.hanging == 1 }
    names.mend()
    try b.network.connect(to: try await a.listen())
    try await eventually("the connection") { a.network.connection(to: address) != nil }
    for peer in [a, b] { await peer.close() }
  }

  @Test(
    "few of 100 silent peers are dialed at once, all after their windows, and disconnecting frees everything",
    arguments: [(TimeAmount.hours(1), PeerSettings().maxDialing), (.milliseconds(1), 100)])
  func manyPeers(window: TimeAmount, dialed: Int) async throws {
    let (silent, listener, accepted) = try await RawPeer.listen()
    let a = TestPeer.make("a") { ($0.dialingWindow, $0.handshakeTimeout) = (window, .hours(1)) }
    let addresses = (0..<100).map { PeerAddress(host: "peer-\($0)", port: silent.port) }
    for address in addresses { try a.network.connect(to: address) }
    try await eventually("the attempts") {
      let queued = a.network.state.withLock { state in
        state.dials.values.count { if case .queued = $0.status { true } else { false } }
      }
      return accepted().count == dialed && queued == addresses.count - dialed
    }
    for address in addresses { a.network.disconnect(from: address, reason: "a test") }
    try await eventually("nothing to be left") {
      a.network.state.withLock { $0.dials.isEmpty && $0.unfinished.isEmpty && $0.lookups.isEmpty }
    }
    #expect(a.news.isEmpty)
    await a.close()
    try await listener.close().get()
  }
}
