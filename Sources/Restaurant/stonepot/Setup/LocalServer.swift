import Foundation
import Membership
import NIOHTTP1
import Server

/// The answer of `GET /v1/process`.
struct ProcessAnswer: Decodable {
  static let path = "/v1/process"

  let id: String
  let auth: String
  let monitoring: String
  let publicUrl: String?
}

/// The server on this machine, at the address on which it listens.
struct LocalServer {
  let url: String
  let adminToken: String
  /// With the admin token.
  let client: AdminClient
  private let stranger: AdminClient

  init(_ files: ServerFiles) throws {
    guard let token = try files["admin.token"] ?? files["admin.token.file"].map(readAdminToken) else {
      throw StartFailure(
        message: "the server has no admin token. Run `sudo stonepot setup` first, or name its --folder")
    }
    let listen = try files.listen
    let host = ["0.0.0.0", "::"].contains(listen.host) ? "127.0.0.1" : listen.host
    url = "http://\(host.contains(":") ? "[\(host)]" : host):\(listen.port)"
    adminToken = token
    client = try AdminClient(url: url, authority: nil, token: token)
    stranger = try AdminClient(url: url, authority: nil, token: nil)
  }

  func process() async throws -> ProcessAnswer {
    try await stranger.send(.GET, ProcessAnswer.path, as: ProcessAnswer.self)
  }

  /// - Returns: the process's id.
  /// - Throws: unless the process runs with the settings for guests at `url`, and takes the admin token.
  func require(serving url: String) async throws -> String {
    let process = try await process()
    guard process.auth == "token", process.monitoring == "operators", process.publicUrl == url else {
      throw StartFailure(message: "the server that answers there has other settings")
    }
    try await client.send(.GET, "/v1/tenants?page_size=1")
    return process.id
  }

  /// Repeats `require(serving:)` until it succeeds.
  func wait(untilServing url: String, atMost limit: Duration) async throws -> String {
    let deadline = ContinuousClock.now + limit
    while true {
      do {
        return try await require(serving: url)
      } catch {
        guard ContinuousClock.now < deadline else { throw error }
      }
      try await Task.sleep(for: .milliseconds(200))
    }
  }
}
