import Foundation
import JSONText
import RoomCore
import TestSupport
import Testing
import Wire

@testable import Ordering

@Suite struct ServerMessageTests {
  private let room = OrderRoom(room: .sample, order: .sample)
  private let online: Set = [asha]
  private let encoder = OrderEncoder(history: "h1")

  private func object(_ bytes: [UInt8]) throws -> [String: Any] {
    try #require(try JSONSerialization.jsonObject(with: Data(bytes)) as? [String: Any])
  }

  // MARK: - Transcripts

  /// Compares messages with the transcripts in `Golden/`, which show each one as it is sent.
  ///
  /// - Parameter sync: a message whose `data` is written out only once. Where another message has the same, the file
  ///   says so.
  private func compare(_ file: String, _ lines: [(String, [UInt8]?)], leavingOut sync: [UInt8]? = nil) throws {
    let syncText = String(decoding: sync ?? [], as: UTF8.self)
    let state = syncText.wholeMatch(of: /\{"type":"sync","data":\{(.*)\},"seq":.*\}/)?.1
    var transcript = ""
    for (title, bytes) in lines {
      transcript += "# \(title)\n"
      if let bytes {
        _ = try object(bytes)
        var text = String(decoding: bytes, as: UTF8.self)
        if let state, bytes != sync { text = text.replacing(state, with: "<the fields of sync's data>") }
        transcript += text + "\n\n"
      } else {
        transcript += "(nothing)\n\n"
      }
    }
    try GoldenFile("Golden/\(file).txt").compare(transcript)
  }

  @Test func fullTranscript() throws {
    var lines: [(String, [UInt8]?)] = [
      (
        "sync before there is an order",
        encoder.sync(state: OrderRoom(room: .sample), head: .zero, online: [], in: .delta, now: moment(60))
      ),
      ("sync", encoder.sync(state: room, head: SequenceNumber(42), online: online, in: .full, now: moment(60))),
      (
        "sync of an order with everything in it",
        encoder.sync(
          state: OrderRoom(room: .sample, order: .rich), head: SequenceNumber(42), online: [asha, ravi], in: .full,
          now: moment(60))
      ),
    ]
    for (name, event) in sampleEvents {
      lines.append(
        (name, ServerMessage.full(Recorded(event), after: room, online: online, history: "h1")))
    }
    lines.append(
      (
        "order_finalized, of an order with everything in it",
        ServerMessage.full(
          Recorded(.finalized(CollaborativeOrder.rich.shares ?? [], .group), by: ravi),
          after: OrderRoom(room: .sample, order: .rich), online: online, history: "h1")
      ))
    lines.append(
      (
        "order_expired, by the room's timer",
        ServerMessage.full(Recorded(.expired(.idle), by: nil), after: room, online: [], history: "h1")
      ))
    try compare("full", lines, leavingOut: lines[1].1)
  }

  @Test func deltaTranscript() throws {
    var lines = sampleEvents.map { name, event in
      (name, ServerMessage.delta(Recorded(event), currency: .inr) as [UInt8]?)
    }
    lines.append(
      ("order_expired, by the room's timer", ServerMessage.delta(Recorded(.expired(.idle), by: nil), currency: .inr)))
    try compare("delta", lines)
  }

  @Test func transientTranscript() throws {
    try compare(
      "transient",
      [
        ("ack", encoder.acknowledgement(of: "op-\"1\"", at: SequenceNumber(42), now: moment(60))),
        (
          "error that a retry may mend",
          ServerMessage.error(
            RefusalNotice(code: "overloaded", message: "the room is busy", isRetryable: true, operation: "op-1"),
            now: moment(60))
        ),
        (
          "error about a message without opId",
          ServerMessage.error(
            RefusalNotice(WireError(.invalidJSON, "the message is no valid JSON")), now: moment(60))
        ),
        ("presence", encoder.presence(of: asha, isOnline: false, now: moment(60))),
        (
          "presence of a host who is away",
          encoder.presence(
            of: asha, isOnline: false, now: moment(60),
            hostAbsence: HostAbsence(since: moment(60), takeOverAt: moment(180)))
        ),
        ("speaking", ServerMessage.speaking(asha, isSpeaking: true, now: moment(60))),
        ("progress", ServerMessage.progress(Array(#"{"outcome":{"orders":[]}}"#.utf8), now: moment(60))),
        ("progress that the server cannot tell", ServerMessage.progress(nil, now: moment(60))),
        ("pong", ServerMessage.pong(now: moment(60))),
        ("resumed", encoder.resumption(since: SequenceNumber(40), head: SequenceNumber(42), now: moment(60))),
      ])
  }

  // MARK: - Properties

  /// Messages depend only on the record and the currency, so that a replay from the journal gives the same bytes.
  @Test func aReplayGivesTheSameBytes() throws {
    for (_, event) in sampleEvents {
      let record = Recorded(event)
      let journal = JournalText.write([record])
      let replayed: [Recorded<OrderEvent>] = try JournalText.read(journal, from: record.sequence)
      #expect(ServerMessage.delta(replayed[0], currency: .inr) == ServerMessage.delta(record, currency: .inr))
    }
  }

  @Test func theFirstDialectKnowsOnlyItsOwnTypes() throws {
    let known: Set = [
      "sync", "participant_joined", "participant_left", "item_added", "item_removed", "quantity_updated",
      "split_updated", "order_finalized",
    ]
    for (name, event) in sampleEvents {
      let message = ServerMessage.full(Recorded(event), after: room, online: online, history: "h1")
      guard let message else {
        #expect(["order_created", "undone", "unchanged"].contains(name))
        continue
      }
      let fields = try object(message)
      let type = try #require(fields["type"] as? String)
      #expect(type == (known.contains(name) ? name : "sync"))
      #expect(fields["event"] as? String == (known.contains(name) ? nil : name))
      #expect(fields["seq"] as? Int == 42)
      #expect(fields["opId"] as? String == "op-42")
    }
  }

  @Test func theSecondDialectNeverCarriesTheOrder() throws {
    for (name, event) in sampleEvents {
      let fields = try object(ServerMessage.delta(Recorded(event), currency: .inr))
      #expect(fields["type"] as? String == name)
      #expect(fields["participantName"] == nil)
      let data = try #require(fields["data"] as? [String: Any])
      #expect(data["orderState"] == nil)
    }
  }

  /// Other participants see only the last two digits of a phone number.
  @Test func phonesAreMasked() throws {
    let bytes = try #require(encoder.sync(state: room, head: .zero, online: online, in: .full, now: moment(0)))
    let data = try #require(try object(bytes)["data"] as? [String: Any])
    let participants = try #require(data["participants"] as? [[String: Any]])
    #expect(participants.map { $0["phone"] as? String } == ["********10", nil])
    #expect(participants.map { $0["isOnline"] as? Bool } == [true, false])
    #expect(participants.map { $0["role"] as? String } == ["owner", "member"])
  }

  @Test func aTextIsCompleteWhateverTheOrderHolds() throws {
    let seed: UInt64 = 17
    var generator = SplitMix64(seed: seed)
    for round in 0..<300 {
      let order = generator.order()
      let room = OrderRoom(room: .sample, order: order)
      let text = OrderEncoder(history: generator.text()).sync(
        state: room, head: SequenceNumber(9), online: Set(order.participants.prefix(2).map(\.id)), in: .full,
        now: moment(1))
      let sync = try object(try #require(text))
      let data = try #require(sync["data"] as? [String: Any])
      #expect((data["items"] as? [[String: Any]])?.map { $0["dishName"] as? String } == order.items.map(\.dishName))
      #expect((data["participants"] as? [Any])?.count == order.participants.count, "seed \(seed), round \(round)")
      for event in [
        OrderEvent.itemAdded(generator.item(), index: 0), .splitUpdated(generator.split()),
        .itemRemoved(id: generator.text()),
      ] {
        let record = Recorded(event, by: generator.participantID())
        _ = try object(ServerMessage.delta(record, currency: order.currency))
        let full = try #require(ServerMessage.full(record, after: room, online: [], history: "h"))
        let state = try #require((try object(full)["data"] as? [String: Any])?["orderState"] as? [String: Any])
        #expect(NSDictionary(dictionary: state).count == NSDictionary(dictionary: data).count)
      }
    }
  }
}
