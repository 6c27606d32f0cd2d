import Foundation
import Logging
import StonepotRules

/// What keeps clients from a room's secrets. It is logged at the start, because a misspelled member compiles.
struct Protection<Rules: Room> {
  let needsToken: Bool

  /// Without tokens, a client can claim the name of somebody who is admitted, or who sees more.
  var level: Logger.Level {
    !needsToken && (CodableLogic<Rules>.declaresAccessCheck || CodableEncoder<Rules>.hasViews) ? .warning : .notice
  }

  var summary: String {
    let parts = [
      needsToken ? "--auth token is on" : "--auth token is off, so a client can claim any name",
      CodableLogic<Rules>.declaresAccessCheck
        ? "checkAccess(context:) decides who is admitted" : "no checkAccess(context:), so every client is admitted",
      CodableEncoder<Rules>.hasViews
        ? "clients get views" : "no views (not a RoomWithViews), so clients get the whole state and all events",
      CodableLogic<Rules>.declaresPresenceChanged
        ? "presenceChanged(online:now:) is called" : "no presenceChanged(online:now:)",
    ]
    return "rules of \(Rules.self): \(parts.joined(separator: "; "))"
  }

  /// Only a stored property can be inspected without running the rules.
  static var deadlineWarning: String? {
    guard let stored = Mirror(reflecting: Rules()).children.first(where: { $0.label == "deadline" })?.value,
      type(of: stored) != Date?.self
    else { return nil }
    return "\(Rules.self).deadline sets no timer, because its type is \(type(of: stored)) and not Date?"
  }
}
