import Foundation
import Gateway
import Load
import Testing

/// Sends requests as a browser does, with or without a key.
struct Caller {
  let connection: RawConnection
  var headers: [String] = []

  func callAsFunction(
    _ line: String, _ body: String = "", status: Int = 200, sourceLocation: SourceLocation = #_sourceLocation
  ) async throws -> JSON {
    let response = try await connection.call(line, body, headers: headers)
    #expect(response.status == status, "\(response.body)", sourceLocation: sourceLocation)
    return response.body.isEmpty ? .missing : try JSON(parsing: response.body)
  }

  func bearing(_ token: String) -> Caller {
    Caller(connection: connection, headers: ["Authorization: Bearer \(token)"])
  }
}
