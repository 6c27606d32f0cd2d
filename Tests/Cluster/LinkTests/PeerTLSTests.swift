import Foundation
import Membership
import RoomCore
import TestSupport
import Testing

@testable import Link

@Suite("Certificates between peers")
struct PeerTLSTests {
  @Test("peers with certificates of one authority can connect at any address, and others cannot")
  func authority() async throws {
    let (ours, theirs) = try await (CertificateAuthority(), CertificateAuthority())
    let server = TestPeer.make("server", secrets: [], tls: try await ours.certificate("server"))
    let bound = try await server.network.listen(on: PeerAddress(host: "0.0.0.0", port: 0))
    let address = PeerAddress(host: "127.0.0.1", port: bound.port)

    let friend = TestPeer.make("friend", secrets: [], tls: try await ours.certificate("friend"))
    try friend.network.connect(to: address)
    let out = try await friend.connection()
    let large = PeerFrame.gossip(Array(repeating: 3, count: 3_000_000))
    out.send(large)
    try await server.wait(for: "a large frame") { $0.last == .received(large) }

    // One certificate of another authority, and a peer without any.
    let stranger = TestPeer.make("stranger", secrets: [], tls: try await theirs.certificate("stranger"))
    let plain = TestPeer.make("plain", secrets: [])
    for peer in [stranger, plain] {
      try peer.network.connect(to: address)
      try await peer.wait(for: "a failure") { news in
        if case .dialFailed = news.last { true } else { false }
      }
      #expect(peer.connections.isEmpty)
      await peer.close()
    }

    // The authority is replaced while the processes run.
    server.network.credentials.replace(secrets: [], tls: try await theirs.certificate("server"))
    friend.network.credentials.replace(secrets: [], tls: try await theirs.certificate("friend"))
    out.cut(.failed("a test"))
    try await eventually("the next connection") { friend.connections.first.map { $0 !== out } ?? false }

    await friend.close()
    #expect(server.connections.allSatisfy { $0.peer.name == "friend" })
    await server.close()
  }

  @Test("new files are used for new connections, invalid ones are ignored, and open connections stay")
  func reload() async throws {
    let (ours, theirs) = try await (CertificateAuthority(), CertificateAuthority())
    for name in ["server", "friend"] {
      try await ours.issue(name)
      try await theirs.issue(name)
    }
    func put(_ file: String, from authority: CertificateAuthority) throws {
      try Data(contentsOf: URL(fileURLWithPath: authority.path(file)))
        .write(to: URL(fileURLWithPath: ours.path("used-" + file)), options: .atomic)
    }
    func putAll(from authority: CertificateAuthority) throws {
      for file in ["server.pem", "server.key", "ca.pem"] { try put(file, from: authority) }
    }
    try putAll(from: ours)
    let certificate = try PeerCertificate(
      certificatePath: ours.path("used-server.pem"), keyPath: ours.path("used-server.key"),
      authorityPath: ours.path("used-ca.pem"))
    #expect(certificate.reload() == .unchanged)
    let server = TestPeer.make("server", credentials: PeerCredentials(secrets: [], certificate: certificate))
    let address = try await server.listen()
    let friend = TestPeer.make("friend", secrets: [], tls: try await ours.certificate("friend"))
    try friend.network.connect(to: address)
    let out = try await friend.connection()
    _ = try await server.connection()

    // Only one of two files is replaced, and then one is deleted.
    try put("server.pem", from: theirs)
    guard case .refused = server.network.credentials.reloadCertificate() else {
      Issue.record("a certificate was taken that does not go with the key")
      return
    }
    #expect(server.network.credentials.reloadCertificate() == .unchanged)
    try FileManager.default.removeItem(atPath: ours.path("used-server.key"))
    guard case .refused(let reason) = server.network.credentials.reloadCertificate() else {
      Issue.record("a key was taken that is not there")
      return
    }
    #expect(reason.description.contains("used-server.key"))

    try putAll(from: theirs)
    server.network.reloadCredentials()
    #expect(server.network.credentials.reloadCertificate() == .unchanged)
    let stranger = TestPeer.make("stranger", secrets: [], tls: try await ours.certificate("stranger"))
    try stranger.network.connect(to: address)
    try await stranger.wait(for: "a failure") { $0.contains { if case .dialFailed = $0 { true } else { false } } }
    #expect(stranger.connections.isEmpty)
    let newcomer = TestPeer.make("newcomer", secrets: [], tls: try await theirs.certificate("newcomer"))
    try newcomer.network.connect(to: address)
    _ = try await newcomer.connection()
    out.send(.gossip([1]))
    try await server.wait(for: "a word from before") { $0.contains(.received(.gossip([1]))) }
    for peer in [friend, stranger, newcomer, server] { await peer.close() }
  }

  @Test("the error for an unusable file names it")
  func unusable() async throws {
    let authority = try await CertificateAuthority()
    let error = #expect(throws: UnusableFiles.self) {
      try PeerCertificate(
        certificatePath: authority.path("ca.pem"), keyPath: authority.path("missing.key"),
        authorityPath: authority.path("ca.pem"))
    }
    #expect(error?.description.contains("missing.key") == true)
  }
}

extension CertificateAuthority {
  fileprivate func certificate(_ name: String) async throws -> PeerCredentials.TLS {
    let (certificate, key) = try await issue(name)
    return try PeerCertificate(certificatePath: certificate, keyPath: key, authorityPath: file).value
  }
}
