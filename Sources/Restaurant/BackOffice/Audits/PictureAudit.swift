import Crypto
import Foundation
import RecordTypes
import RoomCore
package import Store
import Tenants

/// Compares each picture with its hash, while the rows of a store or of an export go by. Tables come in the order of their
/// names and rows in that of their keys, so a picture's parts come together, and before its own row.
package struct PictureAudit: Sendable {
  private var right: Set<PictureAddress> = []
  private var present: (address: PictureAddress, digest: SHA256)?

  package init() {}

  /// - Returns: what is wrong with the picture, if this is its row.
  package mutating func look(at row: StoredRow) -> String? {
    guard let tenant = row.values["tenant"]?.text, let hash = row.values["hash"]?.text else { return nil }
    let address = PictureAddress(TenantID(tenant), hash)
    if row.table == "picture_parts" {
      var digest = present.flatMap { $0.address == address ? $0.digest : nil } ?? SHA256()
      digest.update(data: row.values["data"]?.text.flatMap { Data(base64Encoded: $0) } ?? Data())
      present = (address, digest)
      if digest.finalize().short == hash { right.insert(address) } else { right.remove(address) }
    }
    guard row.table == "pictures", row.values["is_whole"] == .integer(1), !right.contains(address) else { return nil }
    return "picture \(address.path): a part is missing or was changed"
  }
}
