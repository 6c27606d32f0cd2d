import ArgumentParser
import Foundation

/// The files that a run writes at its end. `-` is standard output.
enum ReportFiles {
  /// Call it before the run.
  static func validate(_ paths: String?...) throws {
    for case let path? in paths where path != "-" {
      let (url, files) = (URL(fileURLWithPath: path), FileManager.default)
      let folder = url.deletingLastPathComponent().path + "/."
      guard !url.hasDirectoryPath, [path, folder].contains(where: files.isWritableFile) else {
        throw ValidationError("\(path) cannot be written")
      }
    }
  }

  /// Tries all files, so that one failure does not lose the others.
  static func write(_ files: [(path: String?, content: () throws -> Data)], status: StatusLine) throws {
    var hasFailed = false
    for case (let path?, let content) in files {
      do { try write(content(), to: path) } catch {
        status.say("\(path) cannot be written: \(error.localizedDescription)")
        hasFailed = true
      }
    }
    if hasFailed { throw ExitCode(1) }
  }

  static func json(_ report: some Encodable) throws -> Data {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
    return try encoder.encode(report) + Data("\n".utf8)
  }

  private static func write(_ data: Data, to path: String) throws {
    if path == "-" { return try FileHandle.standardOutput.write(contentsOf: data) }
    // An atomic write would replace a link, a device or a pipe, and needs the right to change the folder.
    let (url, files) = (URL(fileURLWithPath: path), FileManager.default)
    var status = stat()
    let isSpecial = lstat(path, &status) == 0 && status.st_mode & S_IFMT != S_IFREG
    let isAtomic = !isSpecial && files.isWritableFile(atPath: url.deletingLastPathComponent().path)
    try data.write(to: url, options: isAtomic ? .atomic : [])
  }
}
