package import RoomCore

/// The content of a `tunnel` frame. See `PeerTunnels`.
package enum TunnelMessage: Sendable, Equatable {
  /// From the origin to the relay, and from there to the target, whose store must have this history.
  case open(origin: NodeID, target: NodeID, history: String?)
  /// From the target: the origin may send.
  case accept
  /// Type and body of one frame.
  case data([UInt8])
  /// From anybody. It also refuses an `open`.
  case close

  init(from reader: inout BinaryReader) throws(BinaryError) {
    switch try reader.int(in: 1...4) {
    case 1:
      self = try .open(origin: NodeID(reader.name()), target: NodeID(reader.name()), history: reader.optionalName())
    case 2: self = .accept
    case 3: self = .data(Array(try reader.content()))
    default: self = .close
    }
  }

  func write(to writer: inout BinaryWriter, _ bounds: inout PeerBounds) {
    switch self {
    case .open(let origin, let target, let history):
      writer.write(byte: 1)
      writer.write(name: origin.name, &bounds)
      writer.write(name: target.name, &bounds)
      writer.write(name: history, &bounds)
    case .accept: writer.write(byte: 2)
    case .data(let bytes):
      writer.write(byte: 3)
      writer.write(bytes: bytes)
    case .close: writer.write(byte: 4)
    }
  }
}
