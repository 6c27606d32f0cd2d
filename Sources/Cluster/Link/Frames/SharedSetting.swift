/// A setting on which all processes that have it must agree.
package struct SharedSetting: Sendable, Equatable {
  /// The option, as operators know it.
  let name: String
  /// The value, or the fingerprint of the key with which the process signs or encrypts. Empty if it only verifies.
  let used: String
  /// What others may use. During a rotation there are several.
  let accepted: [String]

  func agrees(with other: SharedSetting) -> Bool { accepts(other) && other.accepts(self) }

  private func accepts(_ other: SharedSetting) -> Bool { other.used.isEmpty || accepted.contains(other.used) }
}
