import Foundation
import RoomCore

/// The files of one store in a folder. It only touches names that it gives itself. All methods block.
package struct BackupFolder {
  package let path: String
  /// The store's name without `.sqlite`, with which all names begin.
  private let stem: String

  private static let suffix = ".sqlite"

  package init(_ path: String, of store: String) {
    self.path = URL(fileURLWithPath: path).path
    let name = URL(fileURLWithPath: store).lastPathComponent
    stem = name.hasSuffix(Self.suffix) ? String(name.dropLast(Self.suffix.count)) : name
  }

  package func file(at time: BackupTime) -> String { "\(path)/\(stem)-\(time)\(Self.suffix)" }
  /// The copy that is being written or checked.
  package var unfinished: String { "\(path)/\(stem).unfinished" }
  /// The last copy that failed its check. While the store has a damaged room, it is the only one with new orders.
  package var damaged: String { "\(path)/\(stem)-damaged\(Self.suffix)" }
  /// A store that a restore has replaced.
  func replaced(at time: BackupTime) -> String { "\(path)/\(stem)-replaced-\(time)\(Self.suffix)" }

  /// Oldest first.
  package func backups() throws -> [BackupTime] {
    guard FileManager.default.fileExists(atPath: path) else { return [] }
    let names: [String]
    do {
      names = try FileManager.default.contentsOfDirectory(atPath: path)
    } catch {
      throw BackupFailure(.other, "cannot read the folder \(path): \(error.localizedDescription)")
    }
    return names.filter { $0.hasPrefix(stem + "-") && $0.hasSuffix(Self.suffix) }
      .compactMap { BackupTime($0.dropFirst(stem.count + 1).dropLast(Self.suffix.count)) }.sorted()
  }

  /// When the damaged copy was written; nil if there is none.
  package func damagedAt() throws -> BackupTime? {
    guard StoreFiles.exists(damaged) else { return nil }
    let date = try FileManager.default.attributesOfItem(atPath: damaged)[.modificationDate] as? Date
    return date.map { BackupTime(Timestamp(millis: Int64($0.timeIntervalSince1970) * 1000)) }
  }

  /// Creates no folders above it: if one is missing, so may be its disk.
  package func create() throws {
    guard !FileManager.default.fileExists(atPath: path) else { return }
    try BackupFailure.check("create the folder \(path)") { mkdir(path, 0o700) }
    try Self.sync(URL(fileURLWithPath: path).deletingLastPathComponent().path)
  }

  /// - Returns: whether there was an unfinished copy.
  @discardableResult
  package func removeUnfinished() throws -> Bool {
    for end in ["-journal", "-wal", "-shm", ".lock"] { try remove(unfinished + end) }
    return try remove(unfinished)
  }

  /// - Returns: whether the file was there.
  @discardableResult
  package func remove(_ file: String) throws -> Bool {
    guard StoreFiles.exists(file) else { return false }
    try BackupFailure.check("delete \(file)") { unlink(file) }
    return true
  }

  /// The new name is on the disk when this returns.
  package func move(_ file: String, to name: String) throws {
    try BackupFailure.check("rename \(file) to \(name)") { rename(file, name) }
    try Self.sync(path)
  }

  /// Gives a file a second name, which is on the disk when this returns.
  func alias(_ file: String, as name: String) throws {
    try BackupFailure.check("link \(file) to \(name)") { link(file, name) }
    try Self.sync(path)
  }

  private static func sync(_ folder: String) throws {
    let descriptor = try BackupFailure.check("open \(folder)") { open(folder, O_RDONLY | O_CLOEXEC) }
    defer { close(descriptor) }
    // Some network file systems cannot sync a folder.
    try BackupFailure.check("sync \(folder)") { fsync(descriptor) == 0 || errno == EINVAL ? 0 : -1 }
  }
}
