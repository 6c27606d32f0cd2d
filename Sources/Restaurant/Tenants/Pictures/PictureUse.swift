import Ordering
import RecordCore
import RecordTypes
import RoomCore
import Store

// A picture stays while the menu names it. Nothing counts references: a picture that was not needed for some time is looked
// for on the menu, and is then either needed again or deleted. A change of the menu only restarts that time for the pictures
// that come and go. So a release that knows no pictures can change the menu, too.

extension PictureService {
  /// The desk can undo a change, and open pages show an earlier menu.
  private static let pictureGrace = Duration.seconds(7 * 24 * 3600)

  /// Deletes the pictures that no dish has had for a week.
  package func deleteUnused() async throws {
    let time = directory.now().advanced(by: .zero - Self.pictureGrace)
    while let tenant = try await tenantWithPicture(unusedSince: time) {
      try await deletePictures(of: tenant, unusedSince: time)
    }
  }

  private func tenantWithPicture(unusedSince time: Timestamp) async throws -> TenantID? {
    try await directory.store.readWithOneStatement {
      try $0.first(TenantID.self, "SELECT tenant FROM pictures WHERE needed_at < $1 ORDER BY needed_at LIMIT 1", time)
    }
  }

  func deletePictures(of tenant: TenantID, unusedSince time: Timestamp) async throws {
    let (old, named) = try await directory.store.readRecords { records in
      let rows = try records.run(
        "SELECT hash, needed_at FROM pictures WHERE tenant = $1 AND needed_at < $2", tenant, time)
      let old: [(hash: String, neededAt: Timestamp)] = try rows.map { (try $0["hash"], try $0["needed_at"]) }
      return (old, try records.menu(tenant)?.pictureHashes ?? [])
    }
    let needed = named.intersection(old.map { $0.hash })
    // Not before `time`, or a clock that was set back would have the sweep find them again and again.
    try await directory.writeNow(tenant) { try $0.notePictures(needed, of: tenant, neededAt: max($1, time)) }
    // One in each turn, so that the tenant's orders come in between.
    for (hash, neededAt) in old where !named.contains(hash) {
      try await directory.write(tenant) { records in
        // It may have been sent again, or put on the menu, since that was read, and by a process whose clock is behind.
        let deleted = try records.run(
          "DELETE FROM pictures WHERE tenant = $1 AND hash = $2 AND needed_at = $3 RETURNING hash", tenant, hash,
          neededAt)
        if deleted.isEmpty { return }
        try records.run("DELETE FROM picture_parts WHERE tenant = $1 AND hash = $2", tenant, hash)
      }
    }
  }
}

extension RecordTransaction {
  /// Call this before a menu replaces another.
  ///
  /// - Throws: `invalid_field` if a dish gets a picture that the tenant does not have.
  func usePictures(of menu: Menu, replacing known: Menu?) throws {
    let (before, after) = (known?.pictureHashes ?? [], menu.pictureHashes)
    let new = after.subtracting(before)
    var missing = new
    if !new.isEmpty {
      missing.subtract(
        try values(
          String.self, "SELECT hash FROM pictures WHERE tenant = $1 AND is_whole = 1 AND hash IN (\(pictureList))",
          menu.tenant, RowList(new.map { [$0] }).text))
    }
    for (index, dish) in menu.dishes.enumerated() {
      guard let address = dish.pictureAddress, address.tenant != menu.tenant || missing.contains(address.hash) else {
        continue
      }
      throw RecordRejection(
        .invalidField, "dishes[\(index)].image is not one of this restaurant's pictures: send it again (\(dish.name))")
    }
    try notePictures(before.symmetricDifference(after), of: menu.tenant, neededAt: menu.updatedAt)
  }

  func notePictures(_ hashes: Set<String>, of tenant: TenantID, neededAt now: Timestamp) throws {
    guard !hashes.isEmpty else { return }
    try run(
      "UPDATE pictures SET needed_at = $3 WHERE tenant = $1 AND hash IN (\(pictureList))", tenant,
      RowList(hashes.map { [$0] }).text, now)
  }
}

private let pictureList = RowList.select("$2", "listed text")

extension Menu {
  fileprivate var pictureHashes: Set<String> { Set(dishes.compactMap { $0.pictureAddress?.hash }) }
}

extension Menu.Dish {
  fileprivate var pictureAddress: PictureAddress? { image.flatMap { PictureAddress(path: $0) } }
}
