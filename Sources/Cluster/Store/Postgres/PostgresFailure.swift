/// An error of PostgreSQL or of the connection to it.
struct PostgresFailure: Error {
  /// The SQLSTATE (https://www.postgresql.org/docs/current/errcodes-appendix.html); empty for errors of libpq.
  let state: String
  let message: String
  /// Whether the connection is unusable. The last statement may have been executed.
  let isConnectionLost: Bool

  /// An error found by this program.
  static func lost(_ message: String) -> PostgresFailure {
    PostgresFailure(state: "", message: message, isConnectionLost: true)
  }

  private var errorClass: Substring { state.prefix(2) }

  /// Whether this may be caused by one entry and not by the database. Then the others are tried without it.
  ///
  /// Class 22 is for data, 23 for constraints, 54 for sizes, and XX00x for a damaged page, which only affects rooms
  /// that use it.
  var concernsOneEntry: Bool {
    guard !isConnectionLost else { return false }
    return concernsContent || isCorruption
  }

  private var concernsContent: Bool { ["22", "23", "54"].contains(errorClass) }
  private var isCorruption: Bool { state == "XX001" || state == "XX002" }

  /// Whether another connection may work: this server has become a standby, or prepared statements are missing or exist
  /// unexpectedly because a pooler has switched the session.
  var spoilsConnection: Bool {
    isConnectionLost || state == "25006" || errorClass == "26" || errorClass == "25" || state == "42P05"
  }

  /// Whether the transaction was aborted because of another one. A retry may succeed.
  var isConflict: Bool { state == "40001" || state == "40P01" }

  /// Whether a function is missing, forbidden or switched off.
  var isUnsupported: Bool { !isConnectionLost && (["0A", "42"].contains(errorClass) || state == "55000") }

  var isLockTimeout: Bool { state == "55P03" }

  /// Whether another transaction has inserted the same key. A retry will see it.
  var isDuplicate: Bool { state == "23505" }

  var storeError: StoreError {
    if isConnectionLost { return .unavailable("the connection to PostgreSQL is lost: \(message)") }
    if isCorruption { return .corrupt(message) }
    if concernsContent { return .refused("the store cannot hold this: \(message)") }
    switch state {
    case "53100": return .unavailable("the server's disk is full (\(message)); free some space")
    case "55P03": return .unavailable("a lock timed out (\(message))")
    case "57014": return .unavailable("a statement was cancelled (\(message))")
    case "25006": return .unavailable("the server does not accept writes (\(message))")
    case "42501": return .refused("the role lacks a right: \(message)")
    case "": return .unavailable(message)
    default: return .unavailable("\(message) (SQLSTATE \(state))")
    }
  }
}
