import JSONText
import Server

/// What operators see of the backups of an SQLite store.
struct BackupFigures: Equatable {
  let isOn: Bool
  /// Of the newest backup; nil if there is none.
  var ageSeconds: Int?
  /// Why the last attempt failed; nil once there is a recent backup.
  var failure: BackupFailure.Kind?

  func write(to writer: inout JSONWriter) {
    writer.beginObject()
    writer.field("isOn", isOn)
    if let ageSeconds { writer.field("ageSeconds", ageSeconds) }
    if let failure { writer.field("failure", failure.rawValue) }
    writer.endObject()
  }
}
