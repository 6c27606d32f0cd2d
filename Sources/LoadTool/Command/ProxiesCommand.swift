import ArgumentParser
import Foundation
import Load
import NIOCore

/// For `cluster/proxies`, which describes the ports and the commands.
struct ProxiesCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "proxies",
    abstract:
      "Run proxies for cluster/local. Each line of input is a command, and gets the count of `dropped` in response.",
    shouldDisplay: false)

  private static let portOffset = 20

  @Argument var peerPort: UInt16
  @Argument var postgresPort: UInt16

  func run() async throws {
    let proxies = LinkProxies()
    let address = { (port: UInt16, offset: Int) in try SocketAddress(ipAddress: "127.0.0.1", port: Int(port) + offset) }
    for (index, name) in LocalCluster.names.enumerated() {
      let offset = Self.portOffset + index
      try await proxies.listen(for: .peers, of: name, at: address(peerPort, index), target: address(peerPort, offset))
      try await proxies.listen(
        for: .store, of: name, at: address(postgresPort, offset), target: address(postgresPort, 0))
    }
    while let line = readLine() {
      let words = line.components(separatedBy: " ") + ["", ""]
      let name = words[1]
      switch (words[0], NetworkLink(rawValue: words[2]), Double(words[2])) {
      case ("cut", let link?, _): try await proxies.cut(link, of: name)
      case ("delay", _, let seconds?) where (0...86400).contains(seconds):
        try await proxies.delayStore(of: name, seconds: seconds)
      case ("mend", _, _): try await proxies.mend(name)
      case ("dropped", _, _): break
      default:
        try printNow("invalid")
        continue
      }
      try printNow("\(try await proxies.dropped(of: name))")
    }
  }
}

/// Without a buffer, for a program that waits for the line.
func printNow(_ line: String) throws { try FileHandle.standardOutput.write(contentsOf: Data("\(line)\n".utf8)) }
