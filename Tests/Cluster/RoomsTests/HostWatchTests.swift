import RoomCore
import Testing

@testable import Rooms

struct HostWatchTests {
  @Test("each operation is checked once, and all of them again for a new host")
  func checks() {
    var watch = HostWatch()
    var starts: [Int64] = []
    for (host, head) in [("a", Int64(3)), ("a", 5), ("b", 6)] {
      watch.look(at: ParticipantID(host), among: [], now: Timestamp(millis: 0))
      watch.check(upTo: SequenceNumber(head)) { start in
        starts.append(start.number)
        return head == 5
      }
    }
    #expect(starts == [0, 3, 0] && !watch.isPerson)
  }
}
