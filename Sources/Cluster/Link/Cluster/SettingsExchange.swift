/// The shared settings that were sent and received on each connection.
struct SettingsExchange: Sendable {
  private var sent: [ObjectIdentifier: [SharedSetting]] = [:]
  private var received: [ObjectIdentifier: [SharedSetting]] = [:]

  mutating func receive(_ settings: [SharedSetting], on line: any PeerLine) {
    received[ObjectIdentifier(line)] = settings
  }

  mutating func remove(_ line: any PeerLine) {
    sent[ObjectIdentifier(line)] = nil
    received[ObjectIdentifier(line)] = nil
  }

  /// The dialed connections that do not have these settings yet. The caller must send them.
  mutating func takeRecipients(of own: [SharedSetting], among lines: [any PeerLine]) -> [any PeerLine] {
    lines.filter { line in
      line.direction != .incoming && line.peer.verifiesStore
        && sent.updateValue(own, forKey: ObjectIdentifier(line)) != own
    }
  }

  /// For each setting that differs, the names of the peers that have another value.
  func differences(from own: [SharedSetting], among lines: [any PeerLine]) -> [(setting: String, peers: [String])] {
    own.compactMap { setting in
      let others = lines.filter { line in
        received[ObjectIdentifier(line), default: []].contains { $0.name == setting.name && !$0.agrees(with: setting) }
      }
      return others.isEmpty ? nil : (setting.name, others.map(\.peer.name).sorted())
    }
  }
}
