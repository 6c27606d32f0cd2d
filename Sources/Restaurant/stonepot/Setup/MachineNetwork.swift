import Foundation
import NIOCore
import Server

/// This machine's addresses, and which of them phones in its network can reach.
struct MachineNetwork {
  struct Address {
    let interface: String
    /// IPv4 or IPv6.
    let text: String
    var isTunnel = false
  }

  /// Those of interfaces that are up.
  var addresses: [Address]
  /// The interfaces with a default route, the preferred one first.
  var routed: [String] = []

  /// How the interfaces of containers, virtual machines and VPNs are named.
  private static let virtual = [
    "docker", "br-", "podman", "cni", "flannel", "lxc", "lxd", "incus", "virbr", "vmnet", "vboxnet", "tun", "tap", "wg",
    "tailscale", "zt",
  ]

  func has(_ address: String) -> Bool { addresses.contains { $0.text == address } }

  /// The IPv4 addresses at which the internet reaches this machine without a router's help.
  var publicAddresses: [String] { addresses.map(\.text).filter { IPv4($0)?.isPublic == true } }

  /// The address for guests in the local network.
  ///
  /// - Parameter earlier: the one in use. It stays while it may be right, because it is printed on tables' codes.
  /// - Throws: if there is none, or nothing tells several apart.
  func localAddress(earlier: HostName?) throws -> HostName {
    if let earlier, earlier.ip == nil || has(earlier.description), earlier.ip?.isPublic != true { return earlier }
    let real = addresses.filter { address in
      IPv4(address.text)?.isPrivate == true && !address.isTunnel
        && !Self.virtual.contains { address.interface.hasPrefix($0) }
    }
    let preferred = routed.compactMap { interface in real.first { $0.interface == interface } }.first
    if let chosen = preferred ?? (real.count == 1 ? real.first : nil) { return try HostName(chosen.text) }
    let all = addresses.filter { IPv4($0.text).map { !$0.isLoopback && !$0.isPublic } == true }
      .map { "\n  \($0.text) (\($0.interface))" }.joined()
    let problem =
      real.isEmpty
      ? "this machine is in no local network. Connect it to your router, or use --domain"
      : "this machine is in several networks"
    throw StartFailure(
      message: problem + (all.isEmpty ? "" : ". Name the address that guests can reach with --address:\(all)"))
  }

  /// - Parameter table: the text of `/proc/net/route`.
  static func routed(in table: String) -> [String] {
    let rows = table.split(separator: "\n").map { $0.split(whereSeparator: \.isWhitespace) }
    let defaults = rows.filter { $0.count > 7 && $0[1] == "00000000" && $0[7] == "00000000" }
    return defaults.sorted { Int($0[6]) ?? 0 < Int($1[6]) ?? 0 }.map { String($0[0]) }
  }

  static func present() throws -> MachineNetwork {
    var list: UnsafeMutablePointer<ifaddrs>?
    guard getifaddrs(&list) == 0 else {
      throw StartFailure(message: "this machine's addresses cannot be read: \(String(cString: strerror(errno)))")
    }
    defer { freeifaddrs(list) }
    var addresses: [Address] = []
    var next = list
    while let entry = next?.pointee {
      next = entry.ifa_next
      guard let socket = entry.ifa_addr, entry.ifa_flags & UInt32(IFF_RUNNING) != 0 else { continue }
      let text: String? =
        switch Int32(socket.pointee.sa_family) {
        case AF_INET: SocketAddress(UnsafeRawPointer(socket).load(as: sockaddr_in.self)).ipAddress
        case AF_INET6: SocketAddress(UnsafeRawPointer(socket).load(as: sockaddr_in6.self)).ipAddress
        default: nil
        }
      guard let text else { continue }
      let isTunnel = entry.ifa_flags & UInt32(IFF_POINTOPOINT) != 0
      addresses.append(Address(interface: String(cString: entry.ifa_name), text: text, isTunnel: isTunnel))
    }
    // Without /proc no interface is preferred.
    let table = try FileHandle(forReadingAtPath: "/proc/net/route")?.readToEnd() ?? Data()
    return MachineNetwork(addresses: addresses, routed: routed(in: String(decoding: table, as: UTF8.self)))
  }
}
