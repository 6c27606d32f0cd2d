import ArgumentParser
import Foundation
import Link
package import Logging
package import Store

/// The value of `--store`.
package enum StoreAddress: Sendable, CustomStringConvertible {
  case sqlite(path: String)
  case postgres(url: String)

  package static let defaultPath = "data/stonepot.sqlite"
  static let form = "sqlite:PATH or postgres://…"

  package init(_ written: String) throws {
    let sqlite = "sqlite:"
    let text = written.bare
    if written != text, Self.isFile(written, sqlite), !Self.isFile(text, sqlite) {
      // Earlier versions kept a line break after the setting as part of the file's name.
      self = .sqlite(path: String(written.dropFirst(sqlite.count)))
    } else if text.hasPrefix(sqlite + "~/"), !FileManager.default.fileExists(atPath: "~") {
      throw ValidationError("\(text) would be in a folder named ~: write the full path, or $HOME")
    } else if text.starts(with: /sqlite:postgres(ql)?:\/\//), !Self.isFile(text, sqlite) {
      throw ValidationError("the store would be an SQLite file: remove sqlite: before a postgres:// URL")
    } else if text.hasPrefix(sqlite), text.count > sqlite.count {
      self = .sqlite(path: String(text.dropFirst(sqlite.count)))
    } else if text.hasPrefix("postgres://") || text.hasPrefix("postgresql://") {
      self = .postgres(url: text)
    } else {
      throw ValidationError("--store must be \(Self.form)")
    }
  }

  private static func isFile(_ text: String, _ prefix: String) -> Bool {
    text.hasPrefix(prefix) && FileManager.default.fileExists(atPath: String(text.dropFirst(prefix.count)))
  }

  /// Without passwords.
  package var description: String {
    switch self {
    case .sqlite(let path): path
    case .postgres(let url): PostgresURL.masking(url)
    }
  }

  /// How to fix missing rights to the files; nil if that is not the problem.
  var remedy: String? {
    guard case .sqlite(let path) = self else { return nil }
    return StoreFiles(path: path).remedy
  }

  /// Opens the store, and creates it if `mode` allows writing.
  ///
  /// - Parameters:
  ///   - mode: who else may have the file open. For a database it only says whether to write.
  ///   - records: the records' schema, to which a writer upgrades.
  ///   - takesLong: whether a transaction may wait for a file or a pipe.
  ///   - connections: the writer's included; nil for the engine's default.
  ///   - commitsRooms: as in `PostgresConfiguration`.
  ///   - historyChanged: the same; nil except in servers.
  package func open(
    cluster: String, mode: SQLiteConfiguration.Mode, records: [RecordMigration],
    takesLong: Bool = false, connections: Int? = nil, commitsRooms: Bool = false, logger: Logger? = nil,
    historyChanged: (@Sendable (StoreIdentity) -> Void)? = nil
  ) async throws -> any RoomStore & RecordStore {
    let isWriter = mode != .readOnly
    switch self {
    case .sqlite(let path):
      if isWriter { try Self.makeFolder(of: path) }
      var configuration = SQLiteConfiguration(path: path, cluster: cluster, history: randomName(), mode: mode)
      configuration.records = records
      configuration.logger = logger
      if let connections { configuration.readers = connections - 1 }
      return try await SQLiteStore.open(configuration)
    case .postgres(let url):
      var configuration = PostgresConfiguration(url: url, cluster: cluster, history: randomName())
      configuration.migrates = isWriter
      configuration.records = records
      configuration.logger = logger
      configuration.historyChanged = historyChanged
      configuration.commitsRooms = commitsRooms
      if historyChanged != nil {
        (configuration.markInterval, configuration.clock) = (.milliseconds(750), WallClock.checked)
        configuration.firstLookupTimeout = Self.serverLookupTimeout
      }
      if takesLong { configuration.answerTimeout = .seconds(3600) }
      if let connections { configuration.sessions = connections - 1 }
      return try await PostgresStore.open(configuration)
    }
  }

  /// Enough to pass over one DNS server that is down. A server that cannot open its store tries again.
  private static let serverLookupTimeout = Duration.seconds(6)

  private static func makeFolder(of path: String) throws(StartFailure) {
    let directory = URL(fileURLWithPath: path).deletingLastPathComponent()
    do {
      try FileManager.default.createDirectory(at: directory, withIntermediateDirectories: true)
    } catch {
      throw StartFailure(message: "the folder \(directory.path) cannot be created: \(error.localizedDescription)")
    }
  }
}
