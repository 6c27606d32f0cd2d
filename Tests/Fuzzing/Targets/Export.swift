import JSONText
import Ordering
import RoomCore
import Store

/// Any exported room is read or refused. What was read can be written and read again without a difference. It can be
/// checked, and is replayed or refused.
@_cdecl("LLVMFuzzerTestOneInput")
public func fuzz(_ start: UnsafePointer<UInt8>?, _ count: Int) -> CInt {
  guard let (room, stored, snapshotAt) = try? RoomExport.read(bytes(start, count)) else { return 0 }
  let written = RoomExport.text(of: room, stored, snapshotAt: snapshotAt)
  let (_, again, _) = must("reading what was written") { try RoomExport.read(written) }
  promise(again == stored, "a room that was written is read as another")
  for row in stored.journal { _ = try? RoomExport.lines(of: row, as: OrderEvent.self) }
  guard stored.problem == nil else { return 0 }
  promise(stored.head >= stored.snapshot?.sequence ?? .zero, "a room ends before its snapshot")
  return 0
}
