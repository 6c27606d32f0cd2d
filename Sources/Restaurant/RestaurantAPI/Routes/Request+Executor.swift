import HTTPTypes
import Hummingbird

extension Request {
  /// Below a tenant or a room.
  private static let lightResources: Set<Substring> = ["orders", "bills", "bill", "notices", "events"]
  private static let maxLightBodyBytes = 4096

  /// Whether it may run on its connection's event loop. These are the requests of every order, which mostly wait for the
  /// store. Others may parse a menu, build a report or read a key file, which would delay the loop's rooms.
  var isLight: Bool {
    guard let length = headers[.contentLength].flatMap({ Int($0) }) ?? (method == .get ? 0 : nil),
      length <= Self.maxLightBodyBytes
    else { return false }
    let path = (head.path ?? "").utf8.prefix { $0 != UInt8(ascii: "?") }.split(separator: UInt8(ascii: "/")).map(
      Substring.init)
    if path == ["v1", "guests"] { return true }
    guard path.count > 3, Self.lightResources.contains(path[3]) else { return false }
    let isList = path.count == 4 && path[3] != "events"
    return path[1] == "rooms" || path[1] == "tenants" && !isList
  }
}
