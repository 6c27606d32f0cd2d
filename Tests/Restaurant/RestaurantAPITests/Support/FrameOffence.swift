import Testing

/// Frames that RFC 6455 forbids, with the close code that the server must answer.
struct FrameOffence: CustomTestStringConvertible, Sendable {
  let testDescription: String
  let code: UInt16
  let commit: @Sendable (FrameClient) -> Void

  init(_ name: String, _ code: UInt16, _ commit: @escaping @Sendable (FrameClient) -> Void) {
    testDescription = name
    self.code = code
    self.commit = commit
  }
}
