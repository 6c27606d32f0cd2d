package import ArgumentParser
import Foundation
import RoomCore
import Store

package struct RestoreStore<Application: CommandApplication>: AsyncParsableCommand {
  package static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: "restore", abstract: "Replace an SQLite store with a backup. No server may be using it.",
      discussion: """
        The backup is copied and checked first, and stays as it is. The restored store gets a new history, and the owner of \
        the old one or of its folder. The store that was there is kept beside it.

        Example: \(Application.programName) store restore data/backups/stonepot-2026-12-26T162000Z.sqlite --store sqlite:data/stonepot.sqlite
        """)
  }

  @OptionGroup var storeOptions: StoreOptions<Application>

  @Argument(
    help: "A backup, or a file that SQLite's VACUUM INTO has written.",
    completion: .file())
  var file: String

  @Flag(help: "Restore it although the check has findings, such as a room that cannot be replayed.")
  var despiteFindings = false

  package init() {}

  package func run() async throws {
    let store = try await storeOptions.locate()
    guard case .sqlite(let given) = store.address else {
      throw ValidationError(
        "only an SQLite store can be restored from a file. For PostgreSQL use pg_restore, or store import")
    }
    guard !StoreFiles(path: given).isForeignLink else {
      throw StartFailure(message: "\(given) is another user's link. If it is right, name the file that it leads to")
    }
    // A link to the store stays one.
    let path = URL(fileURLWithPath: given).resolvingSymlinksInPath()
    let (target, folder) = (path.path, BackupFolder(path.deletingLastPathComponent().path, of: path.path))
    try requirePlaces(target, in: folder)
    let lock = try Self.lock(given)
    defer { lock.release() }
    // Also after a failure, for the lock.
    defer { StoreFiles(path: given).giveToOwnerOfFolder() }
    try folder.removeUnfinished()
    let check: ContentCheck<Application>
    let replaced: String?
    do {
      check = try await prepare(folder.unfinished, cluster: store.clusterName)
      StoreFiles(path: folder.unfinished).giveToOwnerOfFolder(replacing: target)
      replaced = try setAside(target, in: folder)
    } catch {
      try folder.removeUnfinished()
      let reason = (error as? StoreError)?.message.replacing(folder.unfinished, with: file) ?? "\(error)"
      throw StartFailure(message: "\(reason). The store was not changed")
    }
    try folder.move(folder.unfinished, to: target)
    try folder.removeUnfinished()

    let texts = Application.commandTexts
    print("Restored \(file). \(texts.restoredContent(check.rooms, check.rows)). Start the server now.")
    if let replaced {
      print("The store that was there is now \(replaced). Delete it when all is well.")
    } else {
      print("There was no store at \(target). Check that the server uses this path.")
    }
    if let advice = texts.restoreAdvice(given) { print(advice) }
  }

  private static func lock(_ store: String) throws -> FileLock {
    do throws(StoreError) {
      if let lock = try FileLock.ifFree(store + ".lock") { return lock }
    } catch {
      throw StartFailure(message: error.message)
    }
    throw StartFailure(message: "a server uses \(store). Stop it first\(Application.commandTexts.howToStop)")
  }

  private func requirePlaces(_ target: String, in folder: BackupFolder) throws {
    guard access(folder.path, F_OK) == 0 || errno != ENOENT else {
      throw StartFailure(
        message:
          "there is no folder \(folder.path). Create it for the server's user, or name the store with --store\(Application.commandTexts.usualStore)"
      )
    }
    try BackupFailure.check("write in \(folder.path) (use sudo?)") { access(folder.path, W_OK) }
    try BackupFailure.check("read \(file)") { access(file, R_OK) }
    guard !Self.isFolder(target) else {
      throw StartFailure(message: "--store must name the store's file, and \(target) is a folder")
    }
    guard Self.isFolder(file) else { return }
    // The newest is not chosen: it may have the mistake that is to be undone, or be that of a new, empty store.
    let backups = BackupFolder(file, of: target)
    let files = try backups.backups().map { "\n" + backups.file(at: $0) }
    throw StartFailure(
      message: files.isEmpty ? "\(file) is a folder without backups" : "name one of the backups:" + files.joined())
  }

  private static func isFolder(_ path: String) -> Bool { access(path + "/.", F_OK) == 0 }

  /// Makes a store at `copy` that is ready for a server.
  private func prepare(_ copy: String, cluster: String) async throws -> ContentCheck<Application> {
    if FileManager.default.fileExists(atPath: file + "-wal") {
      // Refuses the log of another file.
      let source = SQLiteConfiguration(path: file, cluster: cluster, history: "", mode: .readOnly)
      try await SQLiteStore.open(source).close()
    }
    try StoreCopy.write(URL(fileURLWithPath: file).path, to: copy, leaving: { _ in 0 })
    var configuration = SQLiteConfiguration(path: copy, cluster: cluster, history: randomName())
    configuration.records = Application.migrations
    let restored = try await SQLiteStore.open(configuration)
    try await restored.renewHistory(randomName())
    let check = try await ContentCheck<Application>.closing(restored)
    if let finding = check.firstFinding, !despiteFindings {
      throw StartFailure(
        message: "\(file) has \(check.findings) findings; the first: \(finding). See --despite-findings")
    }
    guard FileManager.default.contents(atPath: copy + "-wal")?.isEmpty ?? true else {
      throw StartFailure(message: "\(copy) could not be written completely; the disk may be full")
    }
    return check
  }

  /// Gives the store and its log second names, and then removes the log. The store keeps its own name until the copy
  /// takes it: if this process were killed without one, a server would create an empty store.
  ///
  /// - Returns: the second name; nil if there was no store.
  private func setAside(_ target: String, in folder: BackupFolder) throws -> String? {
    let ends = ["", "-wal"].filter { StoreFiles.exists(target + $0) }
    var now = WallClock().now()
    while ends.contains(where: { StoreFiles.exists(folder.replaced(at: BackupTime(now)) + $0) }) {
      now = now.advanced(by: .seconds(1))
    }
    let name = folder.replaced(at: BackupTime(now))
    do {
      for end in ends { try folder.alias(target + end, as: name + end) }
      for end in ["-shm", "-wal"] { try folder.remove(target + end) }
    } catch {
      for end in ends { try folder.remove(name + end) }
      throw error
    }
    return ends.contains("") ? name : nil
  }
}
