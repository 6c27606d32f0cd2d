@testable import Images

/// The file of a dish's picture.
///
/// What is published of it is a picture of the same size, from which nothing more is removed.
@_cdecl("LLVMFuzzerTestOneInput")
public func fuzz(_ start: UnsafePointer<UInt8>?, _ count: Int) -> CInt {
  guard let picture = try? PictureFile(bytes(start, count)) else { return 0 }
  let again = must("what is published is refused") { try PictureFile(picture.bytes) }
  promise(again == picture, "what is published changes again")
  promise((1...4096).contains(picture.width) && (1...4096).contains(picture.height), "it has too many pixels")
  return 0
}
