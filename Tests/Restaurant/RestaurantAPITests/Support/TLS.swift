import Foundation
import Gateway
import NIOCore
import NIOSSL
import TestSupport

/// A self-signed certificate for `localhost`, and its key.
struct TestCertificate: Sendable {
  let certificate: String
  let key: String

  static func make(_ name: String, in directory: TemporaryDirectory) async throws -> TestCertificate {
    let made = TestCertificate(certificate: directory.file("\(name).pem"), key: directory.file("\(name).key"))
    try await CertificateAuthority.selfSign(
      name, for: "DNS:localhost,IP:127.0.0.1", certificate: made.certificate, key: made.key)
    return made
  }

  /// Copies these files over those of the other certificate.
  func replace(_ other: TestCertificate) throws {
    try Self.copy(certificate, to: other.certificate)
    try Self.copy(key, to: other.key)
  }

  static func copy(_ path: String, to target: String) throws {
    try Data(contentsOf: URL(fileURLWithPath: path)).write(to: URL(fileURLWithPath: target), options: .atomic)
  }
}

/// An authority with the certificates that the processes of a cluster use among themselves.
struct TestAuthority: Sendable {
  private let issuer: CertificateAuthority
  var authority: String { issuer.file }
  let certificate: String
  let key: String

  /// The three options that a process of the cluster needs.
  var arguments: [String] {
    ["--peer-certificate", certificate, "--peer-key", key, "--peer-authority", authority]
  }

  init(_ name: String) async throws {
    issuer = try await CertificateAuthority(name)
    (certificate, key) = try await issuer.issue("peer of \(name)")
  }

  /// Copies these files over those of the other authority.
  func replace(_ other: TestAuthority) throws {
    for (file, target) in [(authority, other.authority), (certificate, other.certificate), (key, other.key)] {
      try TestCertificate.copy(file, to: target)
    }
  }
}

/// Runs a server with its own certificate.
func withTLSServer(
  _ configure: (inout TestSettings) -> Void = { _ in },
  _ body: (TestServer, TestCertificate, TemporaryDirectory) async throws -> Void
) async throws {
  let directory = try TemporaryDirectory()
  let certificate = try await TestCertificate.make("server", in: directory)
  let loaded = try ServerCertificate(certificatePath: certificate.certificate, keyPath: certificate.key)
  try await withServer {
    $0.gateway.certificate = loaded
    configure(&$0)
  } _: { server async throws in
    try await body(server, certificate, directory)
  }
}

struct ClientTLS {
  /// The only certificate that the client trusts.
  var trusted: String
  var protocols: [String] = []

  func context() throws -> NIOSSLContext {
    var configuration = TLSConfiguration.makeClientConfiguration()
    configuration.trustRoots = .file(trusted)
    configuration.applicationProtocols = protocols
    return try NIOSSLContext(configuration: configuration)
  }
}

/// A request by curl, as an independent client.
enum Curl {
  struct Response {
    let version: String
    let status: Int
    /// The headers and the body.
    let text: String
  }

  struct Failed: Error {
    let errors: String
  }

  static func get(_ url: String, trusting certificate: String, _ arguments: [String] = []) async throws -> Response {
    let marker = "\n-- "
    let curl = try ChildProcess(
      "/usr/bin/curl",
      ["-sS", "-i", "--cacert", certificate, "-w", marker + "%{http_version} %{http_code}\n"] + arguments + [url])
    let result = try await curl.result()
    guard result.exit == .code(0), let end = result.output.range(of: marker, options: .backwards) else {
      throw Failed(errors: result.errors)
    }
    let words = result.output[end.upperBound...].split(whereSeparator: \.isWhitespace)
    return Response(
      version: String(words[0]), status: Int(words[1]) ?? 0, text: String(result.output[..<end.lowerBound]))
  }
}

/// HTTP/2 frames (RFC 9113) made by hand, so that tests can break the protocol.
struct HTTP2Frames {
  struct Frame {
    let type: UInt8
    let flags: UInt8
    let stream: UInt32
    let payload: [UInt8]
  }

  static let (data, headers, reset, settings, goAway) = (0 as UInt8, 1 as UInt8, 3 as UInt8, 4 as UInt8, 7 as UInt8)
  static let (endStream, acknowledged, endHeaders) = (1 as UInt8, 1 as UInt8, 4 as UInt8)

  /// What a client begins with: the preface and empty settings.
  static let start = ByteBuffer(
    bytes: Array("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".utf8) + frame(settings, stream: 0, []))

  static func frame(_ type: UInt8, flags: UInt8 = 0, stream: UInt32, _ payload: [UInt8]) -> [UInt8] {
    let count = UInt32(payload.count)
    let length = [UInt8(truncatingIfNeeded: count >> 16), UInt8(truncatingIfNeeded: count >> 8), UInt8(count & 255)]
    return length + [type, flags] + (0..<4).map { UInt8(truncatingIfNeeded: stream >> (24 - 8 * $0)) } + payload
  }

  /// A GET request in one frame.
  static func get(
    _ path: String, stream: UInt32, fields: [(String, String)] = [], isWhole: Bool = true
  ) -> ByteBuffer {
    // HPACK (RFC 7541): GET and https from the static table, all else as literals.
    var block: [UInt8] = [0x82, 0x87, 0x04] + text(path) + [0x01] + text("localhost")
    for (name, value) in fields { block += [0x00] + text(name) + text(value) }
    return ByteBuffer(bytes: frame(headers, flags: endHeaders | (isWhole ? endStream : 0), stream: stream, block))
  }

  private static func text(_ text: String) -> [UInt8] {
    let count = text.utf8.count
    var bytes: [UInt8] = []
    if count < 127 {
      bytes.append(UInt8(count))
    } else {
      bytes.append(127)
      var rest = count - 127
      while rest >= 128 {
        bytes.append(UInt8(rest & 127) | 128)
        rest >>= 7
      }
      bytes.append(UInt8(rest))
    }
    return bytes + text.utf8
  }
}

extension RawConnection {
  /// The next HTTP/2 frame; nil if the connection has ended.
  func frame() async throws -> HTTP2Frames.Frame? {
    try await take("an HTTP/2 frame") { buffer, isEnded -> HTTP2Frames.Frame?? in
      let start = buffer.readerIndex
      guard let head = buffer.getBytes(at: start, length: 9) else { return isEnded ? .some(nil) : nil }
      let length = Int(head[0]) << 16 | Int(head[1]) << 8 | Int(head[2])
      guard let payload = buffer.getBytes(at: start + 9, length: length) else { return isEnded ? .some(nil) : nil }
      buffer.moveReaderIndex(forwardBy: 9 + length)
      let stream = head[5...].reduce(0 as UInt32) { $0 << 8 | UInt32($1) }
      return HTTP2Frames.Frame(type: head[3], flags: head[4], stream: stream, payload: payload)
    }
  }

  /// The next frame of this kind; nil if the connection ends without one.
  func frame(where isWanted: (HTTP2Frames.Frame) -> Bool) async throws -> HTTP2Frames.Frame? {
    while let frame = try await frame() { if isWanted(frame) { return frame } }
    return nil
  }

  /// All frames until the connection ends.
  func framesToEnd() async throws -> [HTTP2Frames.Frame] {
    var frames: [HTTP2Frames.Frame] = []
    while let frame = try await frame() { frames.append(frame) }
    return frames
  }
}
