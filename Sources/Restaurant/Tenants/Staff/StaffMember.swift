import Ordering
package import RecordTypes
package import RoomCore

/// What a member of staff may do. Each role includes those before it.
package enum StaffRole: String, Sendable, CaseIterable, Comparable {
  /// Sees what to cook, and moves orders on.
  case kitchen
  /// Serves customers: their orders, bills and tables.
  case till
  /// Changes the menu, the settings and the staff.
  case manager

  package static func < (one: StaffRole, other: StaffRole) -> Bool {
    allCases.firstIndex(of: one) ?? 0 < allCases.firstIndex(of: other) ?? 0
  }
}

/// Somebody who works for a tenant and signs in with a code.
package struct StaffMember: Versioned, Equatable, Sendable {
  package let id: String
  package let tenant: TenantID
  package private(set) var name: String
  package private(set) var role: StaffRole
  package let createdAt: Timestamp
  package var updatedAt: Timestamp
  /// Counts changes, from 1.
  package var version: Int64 = 1
  /// Nil while they work here.
  package internal(set) var removedAt: Timestamp?

  package static func make(
    id: String, tenant: TenantID, name: String, role: StaffRole, at now: Timestamp
  ) throws(RecordRejection) -> StaffMember {
    try TextRule.name.require(name, "name")
    return StaffMember(id: id, tenant: tenant, name: name, role: role, createdAt: now, updatedAt: now)
  }

  /// Fields that are nil stay as they are.
  mutating func change(name: String?, role: StaffRole?, at now: Timestamp) throws(RecordRejection) {
    if let name { try TextRule.name.require(name, "name") }
    guard (name ?? self.name, role ?? self.role) != (self.name, self.role) else { return }
    self.name = name ?? self.name
    self.role = role ?? self.role
    touch(at: now)
  }
}

/// A device on which a member of staff has signed in.
package struct StaffSession: Equatable, Sendable {
  package let id: String
  package let member: StaffMember
  /// Says which device it is.
  package let device: String
  package let createdAt: Timestamp
  /// Approximate, because it is not stored at each use.
  package let lastUsedAt: Timestamp
  package internal(set) var endedAt: Timestamp?

  /// A session ends when it was not used for this time.
  private static let idleLimit = Duration.seconds(30 * 24 * 3600)

  /// Whether its token has arrived at the device. The first use is always stored.
  package var wasUsed: Bool { lastUsedAt != createdAt }

  package func isGood(at now: Timestamp) -> Bool {
    endedAt == nil && member.removedAt == nil && now < lastUsedAt.advanced(by: Self.idleLimit)
  }
}

/// The code with which a member of staff signs in once: ten letters and digits that are hard to confuse.
package struct SignInCode: Equatable, Sendable {
  static let lifetime = Duration.seconds(24 * 3600)
  private static let letters = Array("0123456789ABCDEFGHJKMNPQRSTVWXYZ")
  private static let length = 10

  /// `K7M2P-9XQ4D`
  package let text: String

  /// - Parameter random: unpredictable bytes, one for each letter.
  init(random: [UInt8]) {
    let letters = random.prefix(Self.length).map { Self.letters[Int($0) % Self.letters.count] }
    precondition(letters.count == Self.length, "a code needs \(Self.length) bytes, not \(random.count)")
    text = Self.text(of: letters)
  }

  /// Reads a code as people type it.
  ///
  /// - Returns: nil if it is none.
  package init?(typed text: String) {
    let letters = text.uppercased().filter { !$0.isWhitespace && $0 != "-" }.map { letter in
      switch letter {
      case "O": Character("0")
      case "I", "L": Character("1")
      default: letter
      }
    }
    guard letters.count == Self.length, letters.allSatisfy(Self.letters.contains) else { return nil }
    self.text = Self.text(of: letters)
  }

  private static func text(of letters: [Character]) -> String {
    "\(String(letters.prefix(length / 2)))-\(String(letters.suffix(length / 2)))"
  }

  /// What is stored of it.
  var digest: String { shortDigest("sign-in code\n\(text)") }
}
