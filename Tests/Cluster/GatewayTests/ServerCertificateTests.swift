import Foundation
import Link
import TestSupport
import Testing

@testable import Gateway

@Suite("The certificate for clients")
struct ServerCertificateTests {
  @Test("the chain's earliest expiry counts, and an expired certificate does not replace a valid one")
  func expiry() async throws {
    let authority = try await CertificateAuthority()
    let (certificate, key) = try await authority.issue("server", days: 90)
    let expiredRoot = try await authority.issue("cross-signed", days: -1).certificate
    let chain = try [certificate, authority.file, expiredRoot].map { try String(contentsOfFile: $0, encoding: .utf8) }
    try chain.joined().write(toFile: certificate, atomically: false, encoding: .utf8)
    let files = try ServerCertificate(certificatePath: certificate, keyPath: key)
    #expect((0..<3 * 86400).contains(files.value.expirySeconds - Date().timeIntervalSince1970))

    try await authority.issue("server", days: -1)
    #expect(files.reload() == .refused(UnusableFiles("a certificate in \(certificate) has expired")))
    #expect(try ServerCertificate(certificatePath: certificate, keyPath: key).defect != nil)
  }
}
