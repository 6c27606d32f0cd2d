internal import Foundation

/// Reads a write-ahead log like SQLite's recovery, as far as salts and checksums are valid.
///
/// Source: https://www.sqlite.org/fileformat2.html#the_write_ahead_log
struct LogReader {
  struct Frame {
    /// The page's number, from 1.
    let page: UInt32
    /// The file's number of pages after the transaction that ends here; 0 if it continues.
    let pagesAfterCommit: UInt32
    let image: [UInt8]
  }

  private static let headerSize = 32
  private static let frameHeaderSize = 24

  let header: [UInt8]
  private let file: FileHandle
  private let pageSize: Int
  private let isBigEndian: Bool
  private var sums: (UInt32, UInt32) = (0, 0)

  /// - Returns: nil if SQLite would recover nothing.
  init?(_ file: FileHandle) throws {
    guard let header = try file.read(upToCount: Self.headerSize), header.count == Self.headerSize else { return nil }
    self.file = file
    self.header = Array(header)
    let magic = self.header.number(at: 0)
    pageSize = Int(self.header.number(at: 8))
    isBigEndian = magic & 1 == 1
    guard magic & ~1 == 0x377F_0682, (512...65536).contains(pageSize) else { return nil }
    add(self.header[..<24])
    guard hasSums(self.header, at: 24) else { return nil }
  }

  /// The next frame; nil after the last valid one.
  mutating func next() throws -> Frame? {
    let size = Self.frameHeaderSize + pageSize
    guard let data = try file.read(upToCount: size), data.count == size else { return nil }
    let frame = Array(data)
    guard frame[8..<16] == header[16..<24] else { return nil }
    add(frame[..<8])
    add(frame[Self.frameHeaderSize...])
    guard hasSums(frame, at: 16) else { return nil }
    return Frame(
      page: frame.number(at: 0), pagesAfterCommit: frame.number(at: 4), image: Array(frame[Self.frameHeaderSize...]))
  }

  private mutating func add(_ bytes: ArraySlice<UInt8>) {
    var (first, second) = sums
    let isBigEndian = isBigEndian
    bytes.withUnsafeBytes { bytes in
      var offset = 0
      while offset + 8 <= bytes.count {
        let one = bytes.loadUnaligned(fromByteOffset: offset, as: UInt32.self)
        let other = bytes.loadUnaligned(fromByteOffset: offset + 4, as: UInt32.self)
        first = first &+ (isBigEndian ? UInt32(bigEndian: one) : UInt32(littleEndian: one)) &+ second
        second = second &+ (isBigEndian ? UInt32(bigEndian: other) : UInt32(littleEndian: other)) &+ first
        offset += 8
      }
    }
    sums = (first, second)
  }

  private func hasSums(_ bytes: [UInt8], at offset: Int) -> Bool {
    sums == (bytes.number(at: offset), bytes.number(at: offset + 4))
  }
}
