import CoreFoundation
import Foundation
import Server

/// Reads and writes the files of `setup`.
struct SetupFolders {
  /// Of the server's files.
  let own: String
  /// Nil if Caddy's files are not this command's business.
  let caddy: String?

  private static let maxFileBytes = 1 << 20

  func path(of file: SetupFile) -> String? {
    let folder: String? = [.site, .caddyfile].contains(file) ? caddy : own
    return folder.map { "\($0)/\(file.name)" }
  }

  /// Creates the server's folder if it is missing.
  ///
  /// - Throws: if this user may not change it.
  func prepare() throws { try Self.prepare(own) }

  static func prepare(_ folder: String) throws {
    // The service has a user of its own, which must be able to enter it whatever the umask is.
    if mkdir(folder, 0o755) == 0 { chmod(folder, 0o755) } else if errno != EEXIST { throw failure(folder, "created") }
    guard access(folder, W_OK) == 0 else { throw failure(folder, "changed") }
  }

  /// - Returns: the text of those that exist.
  func read(_ files: [SetupFile]) throws -> [SetupFile: String] {
    var texts: [SetupFile: String] = [:]
    for file in files {
      guard let path = path(of: file) else { continue }
      guard access(path, R_OK) == 0 else {
        if errno == ENOENT { continue }
        throw Self.failure(path, "read")
      }
      let bytes = try FileHandle(forReadingFrom: URL(filePath: path)).read(upToCount: Self.maxFileBytes) ?? Data()
      guard bytes.count < Self.maxFileBytes, let text = String(data: bytes, encoding: .utf8) else {
        throw StartFailure(message: "\(path) must be UTF-8 text of less than 1 MiB")
      }
      texts[file] = text
    }
    return texts
  }

  /// - Parameter text: nil removes the file, if it exists.
  func write(_ file: SetupFile, _ text: String?) throws {
    guard let path = path(of: file) else { preconditionFailure("\(file) has no folder") }
    guard let text else {
      guard unlink(path) == 0 || errno == ENOENT else { throw Self.failure(path, "removed") }
      return
    }
    try replaceFile(path, with: Array(text.utf8), mode: file == .secrets ? 0o600 : 0o644)
  }

  /// Takes the secrets from users who are neither the file's owner nor in its group.
  ///
  /// - Returns: whether they had access.
  func protectSecrets() throws -> Bool {
    var status = stat()
    guard let path = path(of: .secrets), stat(path, &status) == 0, status.st_mode & 0o007 != 0 else { return false }
    guard chmod(path, 0o600) == 0 else { throw Self.failure(path, "protected") }
    return true
  }

  /// Runs `body` with a private file that has `text`. It is in `folder`, so that relative paths in it mean the same.
  static func withDraft<Result>(
    _ text: String, in folder: String, _ body: (String) async throws -> Result
  ) async throws -> Result {
    let path = "\(folder)/.draft-\(randomName())"
    try replaceFile(path, with: Array(text.utf8), mode: 0o600)
    defer { unlink(path) }
    return try await body(path)
  }

  /// The failure of the last system call.
  private static func failure(_ path: String, _ done: String) -> StartFailure {
    let code = errno
    let remedy = code == EACCES && geteuid() != 0 ? ". Run this command with sudo before it" : ""
    return StartFailure(message: "\(path) cannot be \(done): \(String(cString: strerror(code)))\(remedy)")
  }
}
