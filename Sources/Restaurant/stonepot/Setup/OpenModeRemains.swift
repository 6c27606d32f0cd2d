import NIOHTTP1
import RoomCore
import Server
import Tenants

/// In open mode any user of the machine, and any page in its browsers, may create credentials. They would work for the
/// public server too. So set-up links are ended, and the owner is shown the rest, which may well be their own.
struct OpenModeRemains {
  let server: LocalServer
  /// The path of the file with the admin token.
  let secrets: String

  private static let pageSize = 100

  /// A restaurant, a member of staff, a key or a webhook.
  private struct Entry: Decodable {
    let id: String
    let name, role, label, url: String?
    let revokedAt: Int64?
  }

  private struct Page: Decodable {
    let restaurants, staff, keys, webhooks: [Entry]?
    let nextPageToken: String?
  }

  func review() async throws {
    let listed = try await server.client.send(.GET, "/v1/setup", as: Page.self).restaurants ?? []
    try await withdrawLinks(for: nil)
    var lines: [String] = []
    for tenant in Set(listed.map(\.id) + [Tenant.sample.value]).sorted() {
      try await withdrawLinks(for: tenant)
      lines += try await credentials(of: tenant)
    }
    guard !lines.isEmpty else { return }
    say(
      """

      Until now the server was open to every user and browser of this machine. These still have access:

      \(lines.joined(separator: "\n"))

      If you do not know one of them, remove it. Put the words below it in place of WORDS:

        sudo sh -c 'set -a; . \(secrets); stonepot admin WORDS --url \(server.url)'

      """)
  }

  /// A new link ends the earlier ones, and nobody learns its code.
  private func withdrawLinks(for tenant: String?) async throws {
    struct Answer: Decodable {}
    let request = SetupLinkRequest(tenant: tenant, withdrawsEarlier: true)
    _ = try await server.client.find(SetupLinkRequest.path, by: .POST, body: request.body, as: Answer.self)
  }

  private func credentials(of tenant: String) async throws -> [String] {
    var lines: [String] = []
    for (list, kind, verb) in [
      ("staff", "staff", "remove"), ("keys", "API key", "revoke"), ("webhooks", "webhook", "remove"),
    ] {
      let address = "\(try path(of: tenant))/\(list)?page_size=\(Self.pageSize)"
      guard let page = try await server.client.find(address, as: Page.self) else { continue }
      let entries: [Entry] = page.staff ?? page.keys ?? page.webhooks ?? []
      for entry in entries where entry.revokedAt == nil {
        // Quoted, because a stranger's text must not steer the terminal.
        let name: String = entry.name ?? entry.label ?? entry.url ?? ""
        lines.append(
          "  \(entry.role ?? kind) \(name.debugDescription)\n    \(list) \(verb) --tenant=\(tenant) \(entry.id)")
      }
      if page.nextPageToken != nil {
        lines.append("  and more, which this shows:\n    \(list) list --tenant=\(tenant)")
      }
    }
    return lines
  }
}
