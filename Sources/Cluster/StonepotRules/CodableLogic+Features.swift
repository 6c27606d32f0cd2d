import Synchronization

extension CodableLogic {
  /// What the compiler has inferred; see Room+Defaults.swift.
  package static var declaresAccessCheck: Bool { Rules._AccessContext.self != Never.self }
  package static var declaresPresenceChanged: Bool { Rules._PresenceTime.self != Never.self }

  // Inference overlooks a member whose signature names an inferred type. So the server only relies on a member's absence
  // once its default has been called.
  package static var hasAccessCheck: Bool { declaresAccessCheck || !DefaultMember.checkAccess.isUsed(by: Rules.self) }
  package static var followsPresence: Bool {
    declaresPresenceChanged || !DefaultMember.presenceChanged.isUsed(by: Rules.self)
  }
}

/// Which types have been seen to use a default of `Room`.
enum DefaultMember {
  case checkAccess, presenceChanged

  private static let users = Mutex<[DefaultMember: Set<ObjectIdentifier>]>([:])

  func noteUse(by type: Any.Type) { Self.users.withLock { _ = $0[self, default: []].insert(ObjectIdentifier(type)) } }

  func isUsed(by type: Any.Type) -> Bool { Self.users.withLock { $0[self]?.contains(ObjectIdentifier(type)) == true } }
}
