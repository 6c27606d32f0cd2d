import Foundation
import NIOSSL
import Synchronization
import TestSupport
import Testing

@testable import Link

@Suite("Rotating the certificates of peers", .timeLimit(.minutes(10)))
struct CertificateRotationTests {
  private let directory: TemporaryDirectory
  /// Both have the same subject.
  private let old: CertificateAuthority
  private let new: CertificateAuthority

  init() async throws {
    (directory, old, new) = try await (TemporaryDirectory(), CertificateAuthority(), CertificateAuthority())
    for authority in [old, new] { try await authority.issue("node") }
  }

  /// Overwrites the files of earlier calls.
  @discardableResult
  private func install(
    _ chain: [String] = ["node"], of issuer: CertificateAuthority, trusting trusted: [CertificateAuthority]
  ) throws -> PeerCertificate {
    func join(_ files: [String], as name: String) throws -> String {
      let text = try files.map { try String(contentsOfFile: $0, encoding: .utf8) }.joined()
      try text.write(toFile: directory.file(name), atomically: false, encoding: .utf8)
      return directory.file(name)
    }
    return try PeerCertificate(
      certificatePath: join(chain.map { issuer.path("\($0).pem") }, as: "pem"),
      keyPath: join([issuer.path("\(chain[0]).key")], as: "key"), authorityPath: join(trusted.map(\.file), as: "ca"))
  }

  @Test("each step of replacing the authority connects to the step before", arguments: [true, false])
  func steps(isOldFirst: Bool) throws {
    let both = isOldFirst ? [old, new] : [new, old]
    let files = try install(of: old, trusting: [old])
    for (issuer, trusted) in [(old, both), (new, both), (new, [new])] {
      let previous = files.value
      try install(of: issuer, trusting: trusted)
      #expect(files.reload() == .replaced)
      #expect(files.value.handshakeFailure(with: previous) == nil)
      #expect(previous.handshakeFailure(with: files.value) == nil)
    }
  }

  @Test("a certificate that peers would refuse does not replace one that works", arguments: [1, 2])
  func refusals(authorities: Int) async throws {
    let (trusted, foreign) = (Array([old, new].prefix(authorities)), try await CertificateAuthority())
    try await foreign.issue("node")
    try await old.issue("expired", days: -1)
    try await old.issue("server", extensions: ["extendedKeyUsage=serverAuth"])
    try await old.issue("child", by: "node")
    let files = try install(of: old, trusting: trusted)
    let working = files.value
    for (chain, issuer) in [
      (["node", "ca"], foreign), (["expired"], old), (["server"], old), (["child", "node"], old),
    ] {
      let started = try install(chain, of: issuer, trusting: trusted)
      let defect = try #require(started.defect, "\(chain)")
      #expect(defect.description.contains("TLS error"))
      #expect(started.value.handshakeFailure(with: working) != nil)
      #expect([files.reload(), files.reload()] == [.refused(defect), .unchanged])
      #expect(files.value.server === working.server)
    }
  }

  @Test("the earliest expiry of the own chain counts", arguments: [1, 30])
  func expiry(intermediateDays: Int) async throws {
    try await new.issue("middle", days: intermediateDays, extensions: ["basicConstraints=critical,CA:TRUE"])
    try await new.issue("leaf", days: 90, by: "middle", extensions: ["extendedKeyUsage=critical,serverAuth,clientAuth"])
    try await new.issue("unrelated", days: -1)
    let files = try install(["leaf", "middle", "unrelated"], of: new, trusting: [old, new])
    let earliest = try NIOSSLCertificate.fromPEMFile(intermediateDays == 1 ? new.path("middle.pem") : new.file)[0]
    #expect(files.defect == nil)
    #expect(files.value.expirySeconds == Double(earliest.notValidAfter))
  }

  @Test("files that are not valid yet are used when they are")
  func validLater() throws {
    let file = URL(filePath: directory.file("valid-from"))
    let now = Mutex<UInt8>(1)
    try Data([1]).write(to: file)
    let files = try ReplaceableFiles<UInt8>([file.path]) {
      $0[0][0]
    } test: { start in
      start > now.withLock { $0 } ? UnusableFiles("not yet") : nil
    }
    try Data([2]).write(to: file)
    #expect(files.reload() == .refused(UnusableFiles("not yet")))
    now.withLock { $0 = 2 }
    #expect([files.reload(), files.reload()] == [.replaced, .unchanged])
  }
}
