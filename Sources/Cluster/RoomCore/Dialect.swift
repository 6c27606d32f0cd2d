/// How changes are sent to a connection.
public enum Dialect: Int, Sendable, CaseIterable {
  /// Each change contains the whole order.
  case full = 1
  /// Each change contains only what changed, and can be sent again from the journal.
  case delta = 2
}
