import Membership
import NIOCore
import RoomCore
import Testing

@testable import Link

@Suite("The handshake between peers")
struct PeerHandshakeTests {
  private func hello(
    _ node: String, cluster: String = "c", slots: Int = 8, versions: ClosedRange<UInt64> = 1...1, nonce: UInt8? = nil
  ) -> PeerHello {
    PeerHello(
      versions: versions, cluster: cluster, slotCount: UInt64(slots), node: NodeID(node), name: node, kind: .node,
      nonce: Array(repeating: nonce ?? node.utf8.first ?? 0, count: PeerLimits.nonceBytes))
  }

  private struct Result: Equatable {
    var dialer: [PeerHandshake.Directive] = []
    var acceptor: [PeerHandshake.Directive] = []
    var sent: [PeerFrame] = []

    var ends: [PeerHandshake.Directive] {
      (dialer + acceptor).filter { directive in
        switch directive {
        case .established, .fail: true
        case .send, .identified: false
        }
      }
    }
  }

  /// Passes frames between both sides until neither sends any.
  private func run(
    _ dialer: PeerHello, _ acceptor: PeerHello, secrets: [[UInt8]] = [[1]], otherSecrets: [[UInt8]] = [[1]],
    tamper: (PeerFrame) -> PeerFrame = { $0 }
  ) -> Result {
    var one = PeerHandshake(.dialer, own: dialer, secrets: secrets)
    var other = PeerHandshake(.acceptor, own: acceptor, secrets: otherSecrets)
    var result = Result()
    var forOther: [PeerFrame] = []
    var forOne: [PeerFrame] = []
    func take(_ directives: [PeerHandshake.Directive], _ log: WritableKeyPath<Result, [PeerHandshake.Directive]>)
      -> [PeerFrame]
    {
      result[keyPath: log] += directives
      return directives.compactMap { directive in
        guard case .send(let frame) = directive else { return nil }
        result.sent.append(frame)
        return tamper(frame)
      }
    }
    forOther += take(one.start(), \.dialer)
    forOne += take(other.start(), \.acceptor)
    while !forOne.isEmpty || !forOther.isEmpty {
      if !forOther.isEmpty {
        forOne += take(other.receive(forOther.removeFirst()), \.acceptor)
      } else {
        forOther += take(one.receive(forOne.removeFirst()), \.dialer)
      }
    }
    return result
  }

  @Test("a handshake is a hello and a proof from each side")
  func established() {
    let (a, b) = (hello("a"), hello("b"))
    let result = run(a, b)
    #expect(result.sent.count == 4)
    #expect(result.sent[0] == .hello(a))
    #expect(result.sent[1] == .hello(b))
    #expect(result.ends == [.established(b, version: 1), .established(a, version: 1)])
    // The dialer knows who answers before it sends its proof.
    #expect(result.dialer[1] == .identified(b))
  }

  @Test(
    "the highest common version is used",
    arguments: [
      (1...1, 1...1, 1), (1...1, 1...2, 1), (1...2, 1...1, 1), (1...2, 1...2, 2), (1...5, 3...9, 5), (4...5, 2...4, 4),
      (1...1, 2...3, nil), (2...3, 1...1, nil),
    ] as [(ClosedRange<UInt64>, ClosedRange<UInt64>, UInt64?)])
  func versions(one: ClosedRange<UInt64>, other: ClosedRange<UInt64>, expected: UInt64?) {
    let (a, b) = (hello("a", versions: one), hello("b", versions: other))
    let result = run(a, b)
    if let expected {
      #expect(result.ends == [.established(b, version: expected), .established(a, version: expected)])
    } else {
      #expect(codes(result) == [.noCommonVersion, .noCommonVersion])
    }
  }

  /// The refusal codes of both sides.
  private func codes(_ result: Result) -> [PeerRefusal.Code] {
    result.ends.compactMap { directive in
      switch directive {
      case .fail(.refusedByUs(let refusal)), .fail(.refusedByPeer(let refusal)): refusal.code
      default: nil
      }
    }
  }

  @Test("peers of other clusters, with another slot count, and the process itself are refused with a reason")
  func refusals() {
    let a = hello("a")
    #expect(codes(run(a, hello("b", cluster: "d"))) == [.wrongCluster, .wrongCluster])
    #expect(codes(run(a, hello("b", slots: 9))) == [.wrongSlotCount, .wrongSlotCount])
    #expect(codes(run(a, hello("a", nonce: 7))) == [.itself, .itself])
    // They are refused before any proof is sent.
    for result in [run(a, hello("b", cluster: "d")), run(a, hello("a", nonce: 7))] {
      #expect(result.sent.count == 2)
    }
  }

  @Test(
    "both sides must know the secret",
    arguments: [
      ([[1]], [[1]], true), ([[1]], [[2]], false), ([[1]], [], false), ([], [[1]], false), ([], [], true),
      // During a replacement of the secret.
      ([[1]], [[1], [2]], true), ([[1], [2]], [[2], [1]], true), ([[2], [1]], [[1], [2]], true),
      ([[2]], [[2], [1]], true),
      // Too early: one side does not know the new secret yet.
      ([[2], [1]], [[1]], false), ([[3]], [[2], [1]], false),
    ] as [([[UInt8]], [[UInt8]], Bool)])
  func secrets(one: [[UInt8]], other: [[UInt8]], isGood: Bool) {
    let result = run(hello("a"), hello("b"), secrets: one, otherSecrets: other)
    if isGood {
      #expect(result.ends.count == 2)
      #expect(codes(result).isEmpty)
    } else {
      #expect(codes(result).allSatisfy { $0 == .badMAC })
      #expect(codes(result).count == 2)
      // The acceptor sends no proof before it has got a valid one.
      #expect(
        result.acceptor.allSatisfy { directive in
          if case .send(.authenticate) = directive { false } else { true }
        })
    }
  }

  @Test("changes on the way are detected")
  func tampering() {
    let (a, b) = (hello("a", versions: 1...2), hello("b", versions: 1...2))
    // Somebody in between tries to make both use an older version.
    let downgraded = run(a, b) { frame in
      guard case .hello(var hello) = frame else { return frame }
      hello.versions = 1...1
      return .hello(hello)
    }
    #expect(codes(downgraded) == [.badMAC, .badMAC])
    let readdressed = run(a, b) { frame in
      guard case .hello(var hello) = frame else { return frame }
      hello.laterFields = [1]
      return .hello(hello)
    }
    #expect(codes(readdressed) == [.badMAC, .badMAC])
  }

  @Test("a proof cannot be used again, nor be sent back to its author")
  func replay() throws {
    let (a, b) = (hello("a"), hello("b"))
    let recorded = run(a, b).sent
    // The acceptor uses another nonce.
    var again = PeerHandshake(.acceptor, own: hello("b", nonce: 99), secrets: [[1]])
    _ = again.start()
    _ = again.receive(recorded[0])
    let answer = again.receive(recorded[2])
    #expect(answer.contains { $0.isRefusal(.badMAC) })

    // Somebody shows another node's hello and sends the dialer its own proof back.
    var dialer = PeerHandshake(.dialer, own: a, secrets: [[1]])
    _ = dialer.start()
    let proof = dialer.receive(.hello(b)).compactMap { directive -> PeerFrame? in
      if case .send(let frame) = directive { frame } else { nil }
    }
    #expect(dialer.receive(try #require(proof.first)).contains { $0.isRefusal(.badMAC) })

    // Or its own hello.
    var mirrored = PeerHandshake(.dialer, own: a, secrets: [[1]])
    _ = mirrored.start()
    var mirror = a
    mirror.node = NodeID("z")
    #expect(mirrored.receive(.hello(mirror)).contains { $0.isRefusal(.itself) })
  }

  @Test("an unexpected frame ends the handshake")
  func order() {
    for frame in [.ping(1), .authenticate(mac: Array(repeating: 0, count: 32)), .gossip([])] as [PeerFrame] {
      for role in [PeerHandshake.Role.dialer, .acceptor] {
        var handshake = PeerHandshake(role, own: hello("a"), secrets: [])
        _ = handshake.start()
        #expect(handshake.receive(frame).contains { $0.isRefusal(.malformed) })
        #expect(handshake.receive(frame).isEmpty)
      }
    }
    var handshake = PeerHandshake(.acceptor, own: hello("a"), secrets: [])
    _ = handshake.start()
    #expect(handshake.receive(PeerFrameError("no frame")).contains { $0.isRefusal(.malformed) })
    #expect(handshake.receive(PeerFrameError("no frame")).isEmpty)
  }
}

extension PeerHandshake.Directive {
  fileprivate func isRefusal(_ code: PeerRefusal.Code) -> Bool {
    if case .fail(.refusedByUs(let refusal)) = self { refusal.code == code } else { false }
  }
}

@Suite("Peer addresses and waiting times")
struct PeerSettingsTests {
  @Test(
    "an address is a host and a port",
    arguments: [
      ("127.0.0.1:7000", PeerAddress(host: "127.0.0.1", port: 7000)), ("[::1]:1", PeerAddress(host: "::1", port: 1)),
      ("node-1.example:65535", PeerAddress(host: "node-1.example", port: 65535)), ("::1:7", nil), ("a", nil), ("", nil),
      (":7", nil), ("a:65536", nil), ("a:-1", nil), ("a:", nil),
    ] as [(String, PeerAddress?)])
  func address(text: String, address: PeerAddress?) {
    #expect(PeerAddress(text) == address)
    if let address { #expect(address.description == text) }
  }

  @Test(
    "addresses outside this machine are recognized",
    arguments: [
      ("127.0.0.1", true), ("127.9.9.9", true), ("::1", true), ("localhost", true), ("0.0.0.0", false), ("::", false),
      ("10.0.0.1", false), ("127.example.com", false), ("127.0.0.1.example", false), ("example.com", false),
    ])
  func loopback(host: String, isLoopback: Bool) {
    #expect(PeerAddress(host: host, port: 1).isLoopback == isLoopback)
  }

  @Test("waits double up to a maximum, and a random part of up to half is subtracted")
  func backoff() {
    var settings = PeerSettings()
    settings.minBackoff = .milliseconds(50)
    settings.maxBackoff = .seconds(2)
    let waits = [1, 2, 3, 6, 7, 100, .max].map { settings.backoff(afterFailures: $0, chance: 0) }
    #expect(
      waits == [
        .milliseconds(50), .milliseconds(100), .milliseconds(200), .milliseconds(1600), .seconds(2), .seconds(2),
        .seconds(2),
      ])
    #expect(settings.backoff(afterFailures: 1, chance: 0.5) == .microseconds(37_500))
    #expect(settings.backoff(afterFailures: 9, chance: 0.999) >= .seconds(1))
  }

  @Test("the limits fit together")
  func inequalities() {
    let settings = PeerSettings()
    #expect(settings.pingInterval.nanoseconds * 3 <= settings.deadAfter.nanoseconds)
    #expect(settings.minBackoff < settings.maxBackoff)
    #expect(settings.overloadedBytes < settings.maxWaitingBytes)
    // After the overload warning there is still room for one frame of the maximum size.
    #expect(PeerLimits.maxFrameBytes + settings.overloadedBytes < settings.maxWaitingBytes)
    #expect(settings.silentTicks == 8)
  }
}
