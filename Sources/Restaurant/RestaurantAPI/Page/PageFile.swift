import NIOCore
import Synchronization

/// A file of the pages. A small one is compressed at its first request, so that a process starts sooner.
final class PageFile: Sendable {
  /// A larger file would hold up other requests for more than some milliseconds.
  private static let maxLazyBytes = 64 * 1024

  let bytes: ByteBuffer
  let type: String
  private let cache = Mutex<ByteBuffer?>(nil)

  init(_ content: [UInt8], type: String) {
    bytes = ByteBuffer(bytes: content)
    self.type = type
    if content.count > Self.maxLazyBytes { _ = compressed }
  }

  /// Nil if compression does not help.
  var compressed: ByteBuffer? {
    let smallest = cache.withLock { cache in
      if let cache { return cache }
      let gzip = Gzip.compress(Array(buffer: bytes), level: 9)
      let smallest = gzip.count < bytes.readableBytes ? ByteBuffer(bytes: gzip) : bytes
      cache = smallest
      return smallest
    }
    return smallest.readableBytes < bytes.readableBytes ? smallest : nil
  }
}
