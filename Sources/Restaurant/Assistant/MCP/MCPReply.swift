import JSONText

/// How to answer a request: its id and its revision's format.
struct MCPReply: Sendable {
  enum Era: Sendable {
    /// Revisions with sessions, started by `initialize`.
    case sessions
    /// Revisions in which each request stands alone.
    case stateless
  }

  /// Nil if it could not be read.
  let id: MCPRequestID?
  let era: Era
  let server: MCPServerInfo

  func result(_ fields: (inout JSONWriter) -> Void) -> MCPAnswer {
    answer("result", status: 200) { writer in
      if era == .stateless { writer.field("resultType", word: "complete") }
      fields(&writer)
      if era == .stateless {
        writer.object("_meta") { $0.implementation("io.modelcontextprotocol/serverInfo", server) }
      }
    }
  }

  /// A result that is the same for all clients of this version.
  func cacheable(_ fields: (inout JSONWriter) -> Void) -> MCPAnswer {
    result { writer in
      fields(&writer)
      guard era == .stateless else { return }
      writer.field("ttlMs", Self.cacheMillis)
      writer.field("cacheScope", word: "public")
    }
  }

  /// How long clients may use an old list of tools after an upgrade.
  private static let cacheMillis: Int64 = 5 * 60 * 1000

  func error(
    _ code: MCPErrorCode, _ message: String, status: Int, data: (inout JSONWriter) -> Void = { _ in }
  ) -> MCPAnswer {
    answer("error", status: status) { writer in
      writer.field("code", code.rawValue)
      writer.field("message", message)
      data(&writer)
    }
  }

  /// An error for a request that could be parsed.
  func error(_ code: MCPErrorCode, _ message: String) -> MCPAnswer {
    error(code, message, status: era == .stateless && code == .methodNotFound ? 404 : 200)
  }

  private func answer(_ kind: StaticString, status: Int, _ fields: (inout JSONWriter) -> Void) -> MCPAnswer {
    let body = JSONWriter.object { writer in
      writer.field("jsonrpc", word: "2.0")
      switch id {
      case .text(let text)?: writer.field("id", text)
      case .number(let number)?: writer.field("id", number)
      case nil: break
      }
      writer.object(kind, fields)
    }
    return MCPAnswer(status: status, body: body)
  }
}

package struct MCPServerInfo: Sendable {
  let version: String

  package init(version: String) { self.version = version }
}

extension JSONWriter {
  mutating func implementation(_ key: StaticString, _ server: MCPServerInfo) {
    object(key) { writer in
      writer.field("name", word: "stonepot")
      writer.field("title", word: "Stonepot")
      writer.field("version", server.version)
    }
  }
}
