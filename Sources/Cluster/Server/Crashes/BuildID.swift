import CCrashHandler
import StonepotVersion

enum BuildID {
  /// The beginning of what `readelf --notes` shows for this program. Without that, Stonepot's version.
  static let current: String = {
    var bytes: UnsafePointer<UInt8>?
    let count = Int(stonepot_build_id(&bytes))
    guard count > 0 else { return stonepotVersion }
    return UnsafeBufferPointer(start: bytes, count: count).prefix(6)
      .map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }.joined()
  }()
}
