import FoundationEssentials
package import RoomCore
import Rooms
import Store

package struct WallClock: TimeSource {
  /// One for the process, like the system's clock that it corrects.
  static let checked = CheckedClock { Timestamp(millis: Int64(Date().timeIntervalSince1970 * 1000)) }

  package init() {}

  package func now() -> Timestamp { Self.checked.now() }
}
