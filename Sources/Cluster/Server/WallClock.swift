import FoundationEssentials
package import RoomCore
import Rooms

package struct WallClock: TimeSource {
  package init() {}

  package func now() -> Timestamp { Timestamp(millis: Int64(Date().timeIntervalSince1970 * 1000)) }
}
