import RoomCore

/// Values of `traceparent` and `X-Forwarded-For`, one on each line.
///
/// A trace's parent is written as it was read. What a client puts before the entry of a trusted proxy changes nothing.
@_cdecl("LLVMFuzzerTestOneInput")
public func fuzz(_ start: UnsafePointer<UInt8>?, _ count: Int) -> CInt {
  let lines = bytes(start, count).split(separator: UInt8(ascii: "\n")).map { String(decoding: $0, as: UTF8.self) }
  for line in lines {
    _ = TrustedProxies.Network(line)
    guard let parent = TraceParent(line) else { continue }
    promise(TraceParent(parent.text) == parent, "\(line) is written as \(parent.text)")
    promise(line.utf8.dropFirst(2).starts(with: parent.text.utf8.dropFirst(2).dropLast(2)), "\(line) has other ids")
  }
  _ = proxies.client(behind: proxy, forwardedFor: lines)
  for forwarded in [lines + ["192.0.2.7"], [lines.joined(separator: ",") + ", 192.0.2.7:80, 10.0.0.2"]] {
    promise(proxies.client(behind: proxy, forwardedFor: forwarded) == client, "\(forwarded) hides the client")
  }
  promise(proxies.client(behind: client, forwardedFor: lines) == nil, "a client is believed")
  return 0
}

private let proxies = TrustedProxies(["10.0.0.0/8", "fd00::/8"].compactMap { TrustedProxies.Network($0) })
private let proxy = ClientAddress("10.0.0.1".utf8)
private let client = ClientAddress("192.0.2.7".utf8)
