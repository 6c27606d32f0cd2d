import Foundation
import Link
import Logging
import RecordCore
import RecordTypes
import Server
import Synchronization
import SystemPackage

/// The file with the secrets that encrypt tenants' keys for payment and voice providers.
///
/// For an SQLite store it is beside the database and created when a tenant stores the first key. Processes that share a
/// database need the same secret, so it or its file must be in the settings.
final class PaymentKeyFile: Sendable {
  /// Nil while the file is still to be created.
  let sharedSetting: SharedSetting?
  private let path: String?
  private let logger: Logger
  private let box = Mutex<KeyBox?>(nil)

  /// - Parameters:
  ///   - given: the file in the settings.
  ///   - secret: comes before the file's secrets.
  /// - Throws: `StartFailure` if the secret or the file is not valid.
  init(_ given: String?, secret: String?, _ store: StoreAddress, logger: Logger) throws {
    self.logger = logger
    if let given {
      path = given
    } else if case .sqlite(let file) = store {
      path = file + ".key"
    } else {
      path = nil
    }
    var secrets = secret.map { [$0] } ?? []
    guard secret == nil || KeyBox(secrets: secrets) != nil else {
      throw StartFailure(message: "--payment-secret must have at least 32 characters")
    }
    if let path, given != nil || FileManager.default.fileExists(atPath: path) { secrets += try Self.read(path) }
    let keys = secrets.map { Array($0.utf8) }
    sharedSetting =
      keys.isEmpty && path != nil
      ? nil : SharedSetting("--payment-secret or --payment-key-file", key: keys.first, accepting: keys)
    let box = KeyBox(secrets: secrets)
    self.box.withLock { $0 = box }
  }

  /// - Returns: nil if there is no secret and no file may be created.
  /// - Throws: `provider_unavailable` if it cannot be created.
  func keys() throws -> KeyBox? {
    try box.withLock { box in
      guard box == nil, let path else { return box }
      do {
        if !FileManager.default.fileExists(atPath: path) { try Self.create(path) }
        box = KeyBox(secrets: try Self.read(path))
      } catch {
        logger.error("keys for providers cannot be encrypted", metadata: ["reason": "\(error)"])
        throw RecordRejection(.providerUnavailable, "this server cannot use its file for keys; its log has the reason")
      }
      return box
    }
  }

  private static func read(_ path: String) throws -> [String] {
    let text: String
    do {
      text = try String(contentsOfFile: path, encoding: .utf8)
    } catch {
      throw StartFailure(message: "--payment-key-file \(path) cannot be read: \(error.localizedDescription)")
    }
    let lines = text.split(whereSeparator: \.isNewline).map { $0.trimmingCharacters(in: .whitespaces) }
    let secrets = lines.filter { !$0.isEmpty }
    guard KeyBox(secrets: secrets) != nil else {
      throw StartFailure(
        message: "--payment-key-file \(path) must have secrets of at least 32 characters, one per line")
    }
    return secrets
  }

  /// The file gets its name when it is complete.
  private static func create(_ path: String) throws {
    let new = "\(path).\(randomName())"
    let descriptor = try FileDescriptor.open(
      FilePath(new), .writeOnly, options: [.create, .exclusiveCreate], permissions: .ownerReadWrite)
    try descriptor.closeAfter {
      try descriptor.writeAll(Array("\(randomName())\(randomName())\n".utf8))
      _ = fsync(descriptor.rawValue)
    }
    // Fails if another process was quicker. Then its file counts.
    _ = link(new, path)
    unlink(new)
    if path.hasSuffix(".key") { StoreFiles(path: String(path.dropLast(4))).giveToOwnerOfFolder() }
  }
}
