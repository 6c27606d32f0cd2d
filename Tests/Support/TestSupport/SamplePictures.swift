import Foundation

/// Files of 3 × 2 pixels in base64, written by Pillow. Each says that the camera lay on its side, and has the word
/// `Secret` in its place of EXIF and in its other metadata.
package enum SamplePictures {
  package static let jpeg = """
    /9j/4AAQSkZJRgABAQAAAQABAAD/4QBcRXhpZgAATU0AKgAAAAgAAwEPAAIAAAAHAAAAMgESAAMAAAABAAYAAIglAAQAAAABAAAAOgAAAABTZWNy\
    ZXQAAAABABIAAgAAAAcAAABMAAAAAFNlY3JldAAA/+EAJWh0dHA6Ly9ucy5hZG9iZS5jb20veGFwLzEuMC8AU2VjcmV0//4ACFNlY3JldP/bAEMA\
    UDc8RjwyUEZBRlpVUF94yIJ4bm549a+5kcj////////////////////////////////////////////////////bAEMBVVpaeGl464KC6///////\
    ///////////////////////////////////////////////////////////////////AABEIAAIAAwMBIgACEQEDEQH/xAAVAAEBAAAAAAAAAAAA\
    AAAAAAAAAv/EABQQAQAAAAAAAAAAAAAAAAAAAAD/xAAUAQEAAAAAAAAAAAAAAAAAAAAD/8QAFBEBAAAAAAAAAAAAAAAAAAAAAP/aAAwDAQACEQMR\
    AD8AkARn/9k=
    """
  package static let png = """
    iVBORw0KGgoAAAANSUhEUgAAAAMAAAACCAIAAAASFvFNAAAADHRFWHRQbGFjZQBTZWNyZXQ/Ntz3AAAAVGVYSWZNTQAqAAAACAADAQ8AAgAAAAcA\
    AAAyARIAAwAAAAEABgAAiCUABAAAAAEAAAA6AAAAAFNlY3JldAAAAAEAEgACAAAABwAAAEwAAAAAU2VjcmV0AAA6dEV+AAAAFUlEQVR4nGM8ESDC\
    wMDAwMDAxAADABYIATC+UPrmAAAAAElFTkSuQmCC
    """
  package static let lossyWebP = """
    UklGRrgAAABXRUJQVlA4WAoAAAAMAAAAAgAAAQAAVlA4IDAAAADwAQCdASoDAAIAAUAmJaACdLoB+AAETAAA/upl//z8zu3F/Vb/7B39Kx9Kx+vQ\
    AABFWElGVAAAAE1NACoAAAAIAAMBDwACAAAABwAAADIBEgADAAAAAQAGAACIJQAEAAAAAQAAADoAAAAAU2VjcmV0AAAAAQASAAIAAAAHAAAATAAA\
    AABTZWNyZXQAAFhNUCAGAAAAU2VjcmV0
    """
  package static let losslessWebP = """
    UklGRowAAABXRUJQVlA4WAoAAAAIAAAAAgAAAQAAVlA4TBEAAAAvAkAAAAdQqCKXov+BiOh/AABFWElGVAAAAE1NACoAAAAIAAMBDwACAAAABwAA\
    ADIBEgADAAAAAQAGAACIJQAEAAAAAQAAADoAAAAAU2VjcmV0AAAAAQASAAIAAAAHAAAATAAAAABTZWNyZXQAAA==
    """

  package static func bytes(_ text: String) -> [UInt8] { Array(Data(base64Encoded: text) ?? Data()) }

  /// The JPEG with more coded pixels, each of this value.
  package static func jpeg(adding count: Int, of byte: UInt8) -> [UInt8] {
    let file = bytes(jpeg)
    return Array(file.dropLast(2)) + [UInt8](repeating: byte, count: count) + Array(file.suffix(2))
  }
}
