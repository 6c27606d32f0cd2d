extension CodableLogic {
  /// False only if the rules use the default `checkAccess`.
  package static var hasAccessCheck: Bool { true }
  /// False only if the rules use the default `presenceChanged`.
  package static var followsPresence: Bool { true }
}
