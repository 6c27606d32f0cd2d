import Membership
import RoomCore

extension HeartbeatResponse {
  init(from reader: inout BinaryReader) throws(BinaryError) {
    let requestedAt = MonotonicTime(nanoseconds: try reader.signed())
    let latency = Duration.nanoseconds(try reader.signed())
    let (isOnCopy, history) = try (reader.flag(), reader.name())
    var rows: [NodeID: HeartbeatTable.Row] = [:]
    for _ in 0..<(try reader.count(atMost: PeerLimits.maxItems)) {
      let node = NodeID(try reader.name())
      rows[node] = try .init(address: reader.name(), writtenAt: reader.signed(), age: .nanoseconds(reader.signed()))
    }
    self.init(
      requestedAt: requestedAt, table: HeartbeatTable(history: history, rows: rows), latency: latency,
      isOnCopy: isOnCopy, slots: reader.isAtEnd ? [] : try reader.ownership())
  }

  func write(to writer: inout BinaryWriter, _ bounds: inout PeerBounds) {
    writer.write(signed: requestedAt.nanoseconds)
    writer.write(signed: latency.clampedNanoseconds)
    writer.write(isOnCopy)
    writer.write(name: table.history, &bounds)
    writer.write(count: table.rows.count, &bounds)
    for (node, row) in table.rows.sorted(by: { $0.key < $1.key }) {
      writer.write(name: node.name, &bounds)
      writer.write(name: row.address, &bounds)
      writer.write(signed: row.writtenAt)
      writer.write(signed: row.age.clampedNanoseconds)
    }
    writer.write(ownership: slots)
  }
}

extension SharedSetting {
  init(from reader: inout BinaryReader) throws(BinaryError) {
    let (name, used) = try (reader.name(), reader.name())
    var accepted: [String] = []
    for _ in 0..<(try reader.count(atMost: PeerLimits.maxItems)) { accepted.append(try reader.name()) }
    self.init(name: name, used: used, accepted: accepted)
  }

  func write(to writer: inout BinaryWriter, _ bounds: inout PeerBounds) {
    writer.write(name: name, &bounds)
    writer.write(name: used, &bounds)
    writer.write(count: accepted.count, &bounds)
    for value in accepted { writer.write(name: value, &bounds) }
  }
}

extension BinaryWriter {
  mutating func write(count: Int, _ bounds: inout PeerBounds) {
    bounds.check(count, atMost: PeerLimits.maxItems, "a list")
    write(UInt64(count))
  }
}
