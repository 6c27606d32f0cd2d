/// A certificate authority in its own directory, where `NAME.pem` and `NAME.key` are a certificate and its key. Its
/// own name there is `ca`.
package struct CertificateAuthority: Sendable {
  private let directory: TemporaryDirectory

  package var file: String { path("ca.pem") }

  package init(_ name: String = "authority") async throws {
    directory = try TemporaryDirectory()
    try await Self.selfSign(name, certificate: file, key: path("ca.key"))
  }

  package func path(_ file: String) -> String { directory.file(file) }

  /// - Parameters:
  ///   - hosts: subject alternative names, such as `DNS:hooks.test`.
  ///   - days: negative for an expired certificate. The authority lasts for two.
  @discardableResult
  package func issue(
    _ name: String, for hosts: String? = nil, days: Int = 2, by issuer: String = "ca", extensions: [String] = []
  ) async throws -> (certificate: String, key: String) {
    let (request, certificate, key) = (path("\(name).csr"), path("\(name).pem"), path("\(name).key"))
    try await Self.request(name, hosts, ["-keyout", key, "-out", request] + extensions.flatMap { ["-addext", $0] })
    let signing = [
      "-CA", path("\(issuer).pem"), "-CAkey", path("\(issuer).key"), "-CAcreateserial", "-days", "\(days)",
      "-copy_extensions", "copy",
    ]
    try await ChildProcess.check("/usr/bin/openssl", ["x509", "-req", "-in", request, "-out", certificate] + signing)
    return (certificate, key)
  }

  package static func selfSign(_ name: String, for hosts: String? = nil, certificate: String, key: String) async throws
  {
    try await request(name, hosts, ["-x509", "-days", "2", "-keyout", key, "-out", certificate])
  }

  private static func request(_ name: String, _ hosts: String?, _ options: [String]) async throws {
    var arguments = ["req", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj", "/CN=\(name)"]
    if let hosts { arguments += ["-addext", "subjectAltName=\(hosts)"] }
    try await ChildProcess.check("/usr/bin/openssl", arguments + options)
  }
}
