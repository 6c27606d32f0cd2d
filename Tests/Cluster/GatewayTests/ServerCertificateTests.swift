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
    let chain = try [certificate, authority.file].map { try String(contentsOfFile: $0, encoding: .utf8) }
    try chain.joined().write(toFile: certificate, atomically: false, encoding: .utf8)
    let files = try ServerCertificate(certificatePath: certificate, keyPath: key)
    #expect(files.value.expirySeconds < Date().timeIntervalSince1970 + 3 * 86400)

    try await authority.issue("server", days: -1)
    #expect(files.reload() == .refused(UnusableFiles("a certificate in \(certificate) has expired")))
    #expect(try ServerCertificate(certificatePath: certificate, keyPath: key).defect != nil)
  }
}
