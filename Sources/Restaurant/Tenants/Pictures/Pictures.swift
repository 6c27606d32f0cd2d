import Foundation
import Images
import RecordCore
import RecordTypes
package import RoomCore
import Store

/// How much a tenant may keep, with the pictures that wait for their deletion.
package struct PictureQuota: Sendable {
  package var mostPictures = 2500
  package var mostBytes = 256 << 20

  package init() {}
}

extension PictureService {
  /// Rooms' commits on SQLite wait for one part at most.
  private static let picturePartBytes = 96 << 10

  /// Stores a picture, unless the tenant has it. Its bytes are written outside of the tenant's turn, a part at a time.
  ///
  /// - Throws: `too_many_pictures`, or `StoreError.unavailable` if some of it was deleted meanwhile.
  package func add(
    _ tenant: TenantID, _ upload: PictureUpload, within quota: PictureQuota = PictureQuota()
  ) async throws -> PictureAddress {
    let address = PictureAddress(tenant, upload.hash)
    let reserve: @Sendable (any RecordTransaction, Timestamp) throws -> Bool = { records, now in
      try records.reserve(address, bytes: upload.bytes, within: quota, at: now)
    }
    let isWhole: Bool
    do {
      isWhole = try await directory.writeNow(tenant, reserve)
    } catch let full as RecordRejection where full.code == .tooManyPictures {
      // Somebody who has made room should not have to wait for a week.
      try await deletePictures(of: tenant, unusedSince: directory.now().advanced(by: .seconds(-3600)))
      isWhole = try await directory.writeNow(tenant, reserve)
    }
    if isWhole { return address }
    var parts = try await writeParts(of: upload.picture, at: address, isSmall: false)
    if let thumbnail = upload.thumbnail { parts += try await writeParts(of: thumbnail, at: address, isSmall: true) }
    guard try await directory.write(tenant, { [parts] in try $0.complete(address, parts: parts) }) else {
      throw StoreError.unavailable("the picture was deleted while it was being stored: send it again")
    }
    return address
  }

  /// - Returns: how many there are.
  private func writeParts(of file: PictureFile, at address: PictureAddress, isSmall: Bool) async throws -> Int {
    let starts = Array(stride(from: 0, to: file.bytes.count, by: Self.picturePartBytes))
    for (number, start) in starts.enumerated() {
      let text = Data(file.bytes[start...].prefix(Self.picturePartBytes)).base64EncodedString()
      try await directory.store.writeWithOneStatement {
        _ = try $0.run(
          """
          INSERT INTO picture_parts (tenant, hash, is_small, number, data) VALUES ($1, $2, $3, $4, $5)
          ON CONFLICT (tenant, hash, is_small, number) DO NOTHING
          """, address.tenant, address.hash, isSmall, number, text)
      }
    }
    return starts.count
  }

  /// A picture's file; nil if there is none.
  ///
  /// - Parameter isSmall: asks for the thumbnail, if it has one.
  package func find(at address: PictureAddress, isSmall: Bool) async throws -> [UInt8]? {
    var parts = try await parts(at: address, isSmall: isSmall)
    if parts.isEmpty, isSmall { parts = try await self.parts(at: address, isSmall: false) }
    guard !parts.isEmpty else { return nil }
    return try parts.reduce(into: []) { file, text in
      guard let data = Data(base64Encoded: text) else { throw StoreError.corrupt("\(address.path) is damaged") }
      file += data
    }
  }

  private func parts(at address: PictureAddress, isSmall: Bool) async throws -> [String] {
    try await directory.store.readWithOneStatement {
      try $0.values(
        String.self,
        """
        SELECT data FROM picture_parts WHERE tenant = $1 AND hash = $2 AND is_small = $3
          AND EXISTS (SELECT 1 FROM pictures WHERE tenant = $1 AND hash = $2 AND is_whole = 1)
        ORDER BY number
        """, address.tenant, address.hash, isSmall)
    }
  }
}

extension RecordTransaction {
  /// Gives a picture its row, which keeps it from being deleted while its parts are written.
  ///
  /// - Returns: whether they are all there already.
  fileprivate func reserve(
    _ address: PictureAddress, bytes: Int, within quota: PictureQuota, at now: Timestamp
  ) throws -> Bool {
    let (tenant, hash) = (address.tenant, address.hash)
    if let isWhole = try first(Bool.self, "SELECT is_whole FROM pictures WHERE tenant = $1 AND hash = $2", tenant, hash)
    {
      try notePictures([hash], of: tenant, neededAt: now)
      return isWhole
    }
    let used = try run(
      "SELECT count(*) AS count, CAST(coalesce(sum(bytes), 0) AS int8) AS bytes FROM pictures WHERE tenant = $1", tenant
    )[0]
    let (count, usedBytes): (Int, Int) = (try used["count"], try used["bytes"])
    guard count < quota.mostPictures, usedBytes + bytes <= quota.mostBytes else {
      throw RecordRejection(
        .tooManyPictures,
        """
        a restaurant has at most \(quota.mostPictures) pictures, of \(quota.mostBytes >> 20) MiB together: take some off \
        the menu, and their room is free an hour later
        """)
    }
    try run(
      "INSERT INTO pictures (tenant, hash, bytes, is_whole, needed_at) VALUES ($1, $2, $3, 0, $4)", tenant, hash, bytes,
      now)
    return false
  }

  /// Marks a picture as whole if its row and all its parts are there: a sweep may have come between them.
  ///
  /// - Returns: false if they are not. Its parts are then deleted, because no sweep finds those without a row.
  fileprivate func complete(_ address: PictureAddress, parts: Int) throws -> Bool {
    let (tenant, hash) = (address.tenant, address.hash)
    let found = try first(Int.self, "SELECT count(*) FROM picture_parts WHERE tenant = $1 AND hash = $2", tenant, hash)
    let isWhole = found == parts
    let marked = try run(
      "UPDATE pictures SET is_whole = $3 WHERE tenant = $1 AND hash = $2 RETURNING hash", tenant, hash, isWhole)
    if isWhole, !marked.isEmpty { return true }
    try run("DELETE FROM picture_parts WHERE tenant = $1 AND hash = $2", tenant, hash)
    return false
  }
}
