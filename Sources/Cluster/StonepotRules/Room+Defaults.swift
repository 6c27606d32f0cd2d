public import Foundation

// A member that does not match its requirement leaves the default in place, without an error. To tell which is in use
// without running the rules, `Room` declares two requirements twice, once with an associated type for a parameter. A type's
// own member makes the compiler infer that type. A generic default says nothing about it, so it stays `Never`.

/// Only for `Room`'s declaration.
public protocol _RoomParameter {}
extension CommandContext: _RoomParameter {}
extension Date: _RoomParameter {}
extension Never: _RoomParameter {}

/// These are named for the compiler's warnings of near misses, which quote them.
public enum _WriteTheLabelContext {}
public enum _ConformToRoomWithViews {}

extension Room {
  public var deadline: Date? { nil }
  public func deadlinePassed() -> [Event] { [] }
  public static var repeatsDeadline: Bool { false }
  public var hasEnded: Bool { false }
  public static var signalTypes: [String] { [] }
  public static func isSentToWebhook(_ event: Event) -> Bool { false }

  public func checkAccess(context: some _RoomParameter) throws { DefaultMember.checkAccess.noteUse(by: Self.self) }

  public func presenceChanged(online: Set<String>, now: some _RoomParameter) -> [Event] {
    DefaultMember.presenceChanged.noteUse(by: Self.self)
    return []
  }

  // For callers of a default who write `.init(…)` or `.now`, which a generic parameter cannot resolve.
  @_disfavoredOverload public func checkAccess(context: CommandContext, _: Void = ()) throws {}
  @_disfavoredOverload public func presenceChanged(online: Set<String>, now: Date, _: Void = ()) -> [Event] { [] }

  @_disfavoredOverload public func checkAccess(_: _WriteTheLabelContext) throws {}
  // swift-format-ignore: AlwaysUseLowerCamelCase
  public func view_(for: _ConformToRoomWithViews) {}
}

extension RoomWithViews {
  public static func view(of event: Event, for participant: String) -> Event? { nil }
}
