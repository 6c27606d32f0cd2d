import Crypto
package import Customers
import Ordering
import RecordCore
import RecordTypes
package import RoomCore
package import Store

/// A code with which a second browser takes over a person's circles, and gets what the first one's page has packed for it.
///
/// That has secrets, so it is stored under a key that only the code gives.
package struct DeviceCode: Sendable {
  /// Crockford's base 32, so ten characters are 50 bits.
  private static let alphabet = Array("0123456789ABCDEFGHJKMNPQRSTVWXYZ")
  private static let length = 10
  fileprivate static let lifetime = Duration.seconds(600)
  fileprivate static let maxDataBytes = 32 * 1024

  package let text: String

  fileprivate init(random bytes: [UInt8]) {
    text = String(bytes.prefix(Self.length).map { Self.alphabet[Int($0) % Self.alphabet.count] })
  }

  /// As people type it: in any case, in groups, and with letters for the digits that look like them.
  package init(typed: String) {
    let digits: [Character: Character] = ["O": "0", "I": "1", "L": "1"]
    text = String(typed.uppercased().filter { $0.isLetter || $0.isNumber }.map { digits[$0] ?? $0 })
  }

  fileprivate func id(at tenant: TenantID) -> String { shortDigest("device code\n\(tenant)\n\(text)") }

  /// It is used once, so the nonce may be constant.
  private var key: SymmetricKey { SymmetricKey(data: SHA256.hash(data: Array("device key\n\(text)".utf8))) }

  fileprivate func seal(_ data: String) throws -> String {
    let box = try ChaChaPoly.seal(Array(data.utf8), using: key, nonce: .init(data: [UInt8](repeating: 0, count: 12)))
    return Base64URL.text(of: box.combined)
  }

  fileprivate func open(_ sealed: String) throws -> String {
    guard let bytes = Base64URL.bytes(of: sealed[...]) else { throw StoreError.corrupt("a device code cannot be read") }
    return String(decoding: try ChaChaPoly.open(.init(combined: bytes), using: key), as: UTF8.self)
  }
}

extension OwnCircles {
  /// It replaces the browser's earlier code.
  ///
  /// - Throws: `invalid_field`, `limit_exceeded`.
  package func makeDeviceCode(for visitor: Visitor, data: String) async throws -> (
    code: DeviceCode, expiresAt: Timestamp
  ) {
    guard data.utf8.count <= DeviceCode.maxDataBytes else {
      throw RecordRejection(.invalidField, "data must have at most \(DeviceCode.maxDataBytes) bytes")
    }
    let code = DeviceCode(random: directory.makeSecret())
    let sealed = try code.seal(data)
    return try await directory.writeNow(visitor.tenant) { records, now in
      let end = now.advanced(by: DeviceCode.lifetime)
      try directory.use(.deviceCode, by: visitor, in: records, at: now)
      // The code names only the browser, which may have acted through a customer's link so far.
      for circle in try records.circles(of: visitor) where circle[browser: visitor.browser] == nil {
        guard let member = circle[visitor], member.status == .accepted,
          member.browsers.count < Circle.maxBrowsersPerMember - 1,
          try records.circleCount(ofBrowser: visitor.browser) < Circle.maxPerPerson
        else { continue }
        try records.changeCircle(circle.tenant, circle.id) { try $0.add(browser: visitor.browser, to: member, at: now) }
      }
      try records.run("DELETE FROM device_codes WHERE browser = $1", visitor.browser)
      try records.run(
        "INSERT INTO device_codes (id, browser, sealed, expires_at) VALUES ($1, $2, $3, $4)",
        code.id(at: visitor.tenant),
        visitor.browser, sealed, end)
      return (code, end)
    }
  }

  /// Lets the visitor's browser act for whomever the code's browser acts for. Where it is another member, that twin goes.
  /// The code's browser gets into no further circle, so a stranger's code opens none of the visitor's.
  ///
  /// - Parameter merge: whether the visitor has confirmed that both are the same person.
  /// - Returns: the data, and the number of open circles that the code has given.
  /// - Throws: `code_not_found`, `limit_exceeded`, `merge_required`, `already_member`.
  package func redeem(_ code: DeviceCode, by visitor: Visitor, merge: Bool = false) async throws -> (
    data: String, circleCount: Int
  ) {
    let (id, now) = (code.id(at: visitor.tenant), directory.now())
    let unknown = RecordRejection(
      .codeNotFound, "this code is wrong, used or expired: make a new one on the other device")
    // Wrong codes do not take the tenant's turn.
    let isKnown = try await directory.store.readWithOneStatement {
      try !$0.run("SELECT id FROM device_codes WHERE id = $1", id).isEmpty
    }
    guard isKnown else { throw unknown }
    try await updateRunningOrders { try $0.circles(of: visitor) }
    let (sealed, count, merges) = try await directory.write(visitor.tenant) { records in
      let rows = try records.run("DELETE FROM device_codes WHERE id = $1 RETURNING browser, sealed, expires_at", id)
      guard let row = rows.first, now < (try row["expires_at"] as Timestamp) else { throw unknown }
      let first: String = try row["browser"]
      guard first != visitor.browser else {
        throw RecordRejection(.alreadyMember, "this browser has made the code: enter it on the other device")
      }
      let circles = try records.circles(visitor.tenant, ofBrowser: first)
      let merges = try circles.map { try records.link(visitor, toBrowser: first, in: $0, merge: merge, at: now) }
      guard try records.circleCount(ofBrowser: visitor.browser) <= Circle.maxPerPerson else {
        throw RecordRejection(.limitExceeded, "a browser is in at most \(Circle.maxPerPerson) circles")
      }
      return (try row["sealed"] as String, circles.count { $0.status == .active }, merges)
    }
    for (circle, seats) in merges { try await mergeSeats(seats, in: circle, of: visitor) }
    return (try code.open(sealed), count)
  }

  /// Gives a guest another name in all their circles.
  package func rename(_ visitor: Visitor, to name: String) async throws {
    try TextRule.name.require(name, "name")
    try await directory.writeNow(visitor.tenant) { records, now in
      for circle in try records.circles(visitor.tenant, ofBrowser: visitor.browser) {
        guard let member = circle[browser: visitor.browser], member.phone == nil else { continue }
        try records.changeCircle(circle.tenant, circle.id) { $0.change(member, at: now) { $0.name = name } }
      }
    }
  }

  /// Deletes what is stored of a browser. A guest leaves the circles in which they have no other.
  package func forget(_ visitor: Visitor) async throws {
    let (tenant, browser) = (visitor.tenant, visitor.browser)
    for circle in try await directory.store.readRecords({ try $0.circles(tenant, ofBrowser: browser) }) {
      try await orders.removeMembers(tenant, of: circle.id) { circle, now in
        guard let member = circle[browser: browser] else { return .left }
        if member.phone == nil, member.browsers.count == 1 {
          circle.leave(member, at: now)
        } else {
          // The origin would let this browser, and its notifications, back in.
          circle.change(member, at: now) { ($0.browsers, $0.origin) = ($0.browsers.subtracting([browser]), nil) }
        }
        return .left
      }
    }
    try await directory.write(tenant) { try $0.forgetVisitor(browser: browser) }
  }
}

extension RecordTransaction {
  /// - Returns: the changed circle, and after a merge the seats that its members have had in the running order.
  fileprivate func link(
    _ visitor: Visitor, toBrowser first: String, in before: Circle, merge isConfirmed: Bool, at now: Timestamp
  )
    throws -> (Circle, [Circle.Seat])
  {
    guard let member = before[browser: first] else { return (before, []) }
    let twins = before.members.filter {
      $0.browsers.contains(visitor.browser) || $0.status == .accepted && $0.id == before[visitor]?.id
    }
    var (circle, seats) = (before, [Circle.Seat]())
    for twin in twins where twin.id != member.id && before.status == .active {
      try circle.merge(twin, into: circle.requireMember(id: member.id), isConfirmed: isConfirmed, at: now)
      seats += try [member, twin].compactMap { try runningSeat(of: $0, in: before, at: now) }
      try merge(twin, into: member, of: before, isTrusted: isConfirmed)
    }
    try circle.add(browser: visitor.browser, to: member, at: now)
    try update(circle, from: before)
    return (circle, seats)
  }

  /// Deletes what a browser has outside of circles.
  package func forgetVisitor(browser: String) throws {
    try run("DELETE FROM device_codes WHERE browser = $1", browser)
    try forgetBrowsers("room = '' AND participant = $1", browser)
  }
}
