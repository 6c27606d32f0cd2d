package import RoomCore

/// Where a picture in the store is served: `/pictures/{tenant}/{hash}`. It has no host, so that a menu stays right when
/// the server gets another address.
package struct PictureAddress: Hashable, Sendable {
  package let tenant: TenantID
  /// The short digest of the picture followed by its thumbnail.
  package let hash: String

  private static let root = "/pictures/"

  /// - Returns: nil if no picture can have this hash.
  package init?(tenant: TenantID, hash: String) {
    guard hash.utf8.count == 32, hash.utf8.allSatisfy({ 0x30...0x39 ~= $0 || 0x61...0x66 ~= $0 }) else { return nil }
    self.init(tenant, hash)
  }

  package init(_ tenant: TenantID, _ hash: String) {
    self.tenant = tenant
    self.hash = hash
  }

  package init?(path: String) {
    guard path.utf8.starts(with: Self.root.utf8) else { return nil }
    let parts = path.dropFirst(Self.root.count).split(separator: "/", omittingEmptySubsequences: false)
    guard parts.count == 2, (1...64).contains(parts[0].utf8.count) else { return nil }
    self.init(tenant: TenantID(String(parts[0])), hash: String(parts[1]))
  }

  package var path: String { "\(Self.root)\(tenant.value)/\(hash)" }
}
