import JSONText
import NIOHTTP1
import Server

/// Asks a server for a link with which somebody becomes a restaurant's manager.
struct SetupLinkRequest {
  /// Nil for a new restaurant.
  let tenant: String?
  /// Whether the unused links for the same restaurant, or those for new ones, end.
  let withdrawsEarlier: Bool

  static let path = "/v1/setup-links"

  var body: [UInt8] {
    JSONWriter.object { body in
      body.field("tenantId", tenant)
      body.field("withdrawsEarlier", withdrawsEarlier)
    }
  }

  /// Gets the link, and prints it with its QR code.
  ///
  /// - Parameter name: the restaurant's, if it is known.
  func show(from client: AdminClient, name: String? = nil) async throws {
    struct Answer: Decodable { let url: String }
    let link = try await client.send(.POST, Self.path, body: body, as: Answer.self)
    let restaurant: String = name ?? tenant ?? "the new restaurant"
    try TerminalCode.show(
      link.url,
      caption: """
        Scan this code with a phone, or open the link, to set up \(restaurant).
        It works once, within 24 hours. Whoever opens it becomes the manager, so only the owner should see it:
        """)
  }
}
