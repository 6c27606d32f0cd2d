import CZip
import Foundation

/// The files of a ZIP archive in memory. Names mean files in the archive only; nothing on disk is opened.
final class ZipArchive {
  /// The most that is unpacked of one archive, however small it is: one of 1 MB can have a gigabyte.
  private static let maxUnpackedBytes = 16 << 20
  private static let pieceBytes = 1 << 16
  /// Each picture of a workbook is one.
  private static let mostFiles = 5000
  /// An archive has one, and one for each archive in it.
  private static let mostDirectories = 20

  private let archive: OpaquePointer
  private var unpackedBytes = 0

  /// - Throws: if the file is not a complete archive, or has too many files.
  init(_ file: [UInt8]) throws(SpreadsheetError) {
    // Before libzip, which reads all entries once for each directory.
    guard Self.count([0x50, 0x4B, 1, 2], in: file) <= Self.mostFiles,
      Self.count([0x50, 0x4B, 5, 6], in: file) <= Self.mostDirectories
    else { throw .workbook(hasMoreThan: "\(Self.mostFiles) parts") }
    guard let source = Self.source(file) else { preconditionFailure("libzip has no memory") }
    guard let archive = zip_open_from_source(source, ZIP_RDONLY, nil) else {
      zip_source_free(source)
      throw SpreadsheetError("the file is not complete: save or send it again")
    }
    self.archive = archive
  }

  private static func count(_ signature: [UInt8], in file: [UInt8]) -> Int {
    file.withUnsafeBytes { bytes in
      guard let start = bytes.baseAddress else { return 0 }
      var (count, offset) = (0, 0)
      while let found = memchr(start + offset, Int32(signature[0]), bytes.count - offset) {
        offset = UnsafeRawPointer(found) - start
        if bytes.count - offset >= signature.count, memcmp(found, signature, signature.count) == 0 { count += 1 }
        offset += 1
      }
      return count
    }
  }

  deinit { zip_discard(archive) }

  func has(_ name: String) -> Bool { zip_name_locate(archive, name, zip_flags_t(ZIP_FL_NOCASE)) >= 0 }

  /// Unpacks a file, in pieces.
  func read(
    _ name: String, _ body: (UnsafeRawBufferPointer) throws(SpreadsheetError) -> Void
  ) throws(SpreadsheetError) {
    let index = zip_name_locate(archive, name, zip_flags_t(ZIP_FL_NOCASE))
    guard index >= 0 else { throw Self.damaged("\(name) is missing") }
    // Workbooks use no other methods, and some would let the file say how much memory they take.
    var status = zip_stat_t()
    guard zip_stat_index(archive, UInt64(index), 0, &status) == 0,
      [ZIP_CM_STORE, ZIP_CM_DEFLATE].contains(Int32(status.comp_method))
    else { throw Self.damaged("\(name) is packed in an unusual way") }
    guard let file = zip_fopen_index(archive, UInt64(index), 0) else {
      throw Self.damaged(String(cString: zip_strerror(archive)))
    }
    defer { zip_fclose(file) }
    let piece = UnsafeMutableRawBufferPointer.allocate(byteCount: Self.pieceBytes, alignment: 1)
    defer { piece.deallocate() }
    while let start = piece.baseAddress {
      let count = Int(zip_fread(file, start, UInt64(piece.count)))
      guard count >= 0 else { throw Self.damaged("\(name) cannot be unpacked") }
      guard count > 0 else { return }
      unpackedBytes += count
      guard unpackedBytes <= Self.maxUnpackedBytes else {
        throw .workbook(hasMoreThan: "\(Self.maxUnpackedBytes >> 20) MB")
      }
      try body(UnsafeRawBufferPointer(rebasing: piece[..<count]))
    }
  }

  static func damaged(_ reason: String) -> SpreadsheetError {
    SpreadsheetError("the workbook is damaged (\(reason)): open it in a spreadsheet and save it again")
  }
}

extension ZipArchive {
  /// Packs files into an archive. The same files always give the same bytes.
  static func make(of files: [(name: String, contents: [UInt8])]) -> [UInt8] {
    guard let target = zip_source_buffer_create(nil, 0, 0, nil),
      let archive = zip_open_from_source(target, ZIP_TRUNCATE, nil)
    else { preconditionFailure("libzip has no memory") }
    // Closing the archive would free it.
    zip_source_keep(target)
    defer { zip_source_free(target) }
    for (name, contents) in files {
      guard let source = source(contents), case let index = zip_file_add(archive, name, source, 0), index >= 0 else {
        preconditionFailure("libzip cannot add \(name): \(String(cString: zip_strerror(archive)))")
      }
      // The first day that an archive can have.
      zip_file_set_dostime(archive, UInt64(index), 0, 1 << 5 | 1, 0)
    }
    precondition(zip_close(archive) == 0, "libzip cannot pack: \(String(cString: zip_strerror(archive)))")
    var status = zip_stat_t()
    precondition(zip_source_stat(target, &status) == 0 && zip_source_open(target) == 0, "libzip has lost an archive")
    defer { zip_source_close(target) }
    return [UInt8](unsafeUninitializedCapacity: Int(status.size)) { bytes, count in
      count = Int(zip_source_read(target, bytes.baseAddress, status.size))
      precondition(count == Int(status.size), "libzip has lost a part of an archive")
    }
  }

  /// A copy of the bytes, which libzip frees.
  private static func source(_ bytes: [UInt8]) -> OpaquePointer? {
    guard let copy = malloc(max(bytes.count, 1)) else { return nil }
    bytes.withUnsafeBytes { if let start = $0.baseAddress { copy.copyMemory(from: start, byteCount: $0.count) } }
    guard let source = zip_source_buffer_create(copy, UInt64(bytes.count), 1, nil) else {
      free(copy)
      return nil
    }
    return source
  }
}
