import Crypto
import RoomCore

/// The handshake between processes, as a value: frames in, directives out.
///
/// Both sides send a hello with a nonce, and then prove that they know the secret by an HMAC over their role and both
/// hellos. So a proof is useless on any other connection and cannot be reflected, and nobody in between can change
/// either hello, for example to force an old version. The dialer proves first, so that strangers get nothing but a
/// hello.
struct PeerHandshake {
  enum Role: UInt8 {
    case dialer = 1
    case acceptor = 2
  }

  enum Directive: Equatable {
    case send(PeerFrame)
    /// The peer claims to be this one. Nothing is proved yet, and this side has only sent its hello.
    case identified(PeerHello)
    case established(PeerHello, version: UInt64)
    /// Close the connection after sending everything before.
    case fail(PeerHandshakeFailure)
  }

  private enum State {
    case idle
    case awaitingHello
    case awaitingProof(of: PeerHello, version: UInt64)
    case over
  }

  let role: Role
  let own: PeerHello
  private let secrets: [[UInt8]]
  private var state = State.idle

  /// - Parameter secrets: this side uses the first one; the peer may use any. Without secrets, the proof only shows
  ///   that the peer has none either.
  init(_ role: Role, own: PeerHello, secrets: [[UInt8]]) {
    self.role = role
    self.own = own
    self.secrets = secrets.isEmpty ? [[]] : secrets
  }

  mutating func start() -> [Directive] {
    guard case .idle = state else { preconditionFailure("a handshake starts twice") }
    state = .awaitingHello
    return role == .dialer ? [.send(.hello(own))] : []
  }

  mutating func receive(_ frame: PeerFrame) -> [Directive] {
    switch (state, frame) {
    case (.awaitingHello, .hello(let peer)): return greet(peer)
    case (.awaitingProof(let peer, let version), .authenticate(let mac)): return check(mac, of: peer, version)
    case (.idle, _), (.over, _): return []
    case (_, .refused(let refusal)):
      state = .over
      return [.fail(.refusedByPeer(refusal))]
    default: return refuse(PeerRefusal(.malformed, "this frame is not due in a handshake"))
    }
  }

  /// The bytes were not a valid frame.
  mutating func receive(_ error: PeerFrameError) -> [Directive] {
    if case .over = state { return [] }
    return refuse(PeerRefusal(.malformed, error.reason))
  }

  private mutating func greet(_ peer: PeerHello) -> [Directive] {
    switch judge(peer) {
    case .failure(let refusal): return refuse(refusal)
    case .success(let version):
      state = .awaitingProof(of: peer, version: version)
      let answer: PeerFrame =
        role == .dialer ? .authenticate(mac: mac(of: .dialer, with: secrets[0], peer)) : .hello(own)
      return [.identified(peer), .send(answer)]
    }
  }

  /// The highest common version, or why there is none.
  private func judge(_ peer: PeerHello) -> Result<UInt64, PeerRefusal> {
    guard peer.node != own.node, peer.nonce != own.nonce else {
      return .failure(PeerRefusal(.itself, "the process has connected to itself"))
    }
    let version = min(peer.versions.upperBound, own.versions.upperBound)
    guard version >= max(peer.versions.lowerBound, own.versions.lowerBound) else {
      return .failure(
        PeerRefusal(.noCommonVersion, "no common version: \(own.versions) here, \(peer.versions) there"))
    }
    guard peer.cluster == own.cluster else {
      return .failure(PeerRefusal(.wrongCluster, "this is cluster '\(own.cluster)', not '\(peer.cluster)'"))
    }
    guard peer.slotCount == own.slotCount else {
      return .failure(PeerRefusal(.wrongSlotCount, "there are \(own.slotCount) slots, not \(peer.slotCount)"))
    }
    return .success(version)
  }

  private mutating func check(_ proof: [UInt8], of peer: PeerHello, _ version: UInt64) -> [Directive] {
    let other: Role = role == .dialer ? .acceptor : .dialer
    let transcript = transcript(of: other, peer)
    let secret = secrets.first { secret in
      // Compares in constant time.
      HMAC<SHA256>.isValidAuthenticationCode(proof, authenticating: transcript, using: SymmetricKey(data: secret))
    }
    guard let secret else { return refuse(PeerRefusal(.badMAC, "the proof is wrong: is the secret the same?")) }
    state = .over
    switch role {
    case .dialer: return [.established(peer, version: version)]
    case .acceptor:
      // With the secret that the dialer used, which may be an old or a new one.
      let mac = mac(of: .acceptor, with: secret, peer)
      return [.send(.authenticate(mac: mac)), .established(peer, version: version)]
    }
  }

  private mutating func refuse(_ refusal: PeerRefusal) -> [Directive] {
    state = .over
    return [.send(.refused(refusal)), .fail(.refusedByUs(refusal))]
  }

  private func mac(of role: Role, with secret: [UInt8], _ peer: PeerHello) -> [UInt8] {
    Array(
      HMAC<SHA256>.authenticationCode(for: transcript(of: role, peer), using: SymmetricKey(data: secret)))
  }

  /// The data that the HMAC of this role covers.
  private func transcript(of role: Role, _ peer: PeerHello) -> [UInt8] {
    let (dialer, acceptor) = self.role == .dialer ? (own, peer) : (peer, own)
    var writer = BinaryWriter(reservingBytes: 512)
    writer.write("stonepot-peer-proof-1")
    writer.write(byte: role.rawValue)
    writer.write(bytes: dialer.body)
    writer.write(bytes: acceptor.body)
    return writer.bytes
  }
}

package enum PeerHandshakeFailure: Error, Equatable, Sendable, CustomStringConvertible {
  case refusedByUs(PeerRefusal)
  case refusedByPeer(PeerRefusal)

  package var description: String {
    switch self {
    case .refusedByUs(let refusal): "refused: \(refusal.message)"
    case .refusedByPeer(let refusal): "refused by the peer: \(refusal.message)"
    }
  }
}

extension PeerRefusal: Error {}
