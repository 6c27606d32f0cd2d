/// The operations of a drill's clients. Each client has one item and changes its quantity repeatedly.
enum DrillOperation {
  /// The first operation joins, the second adds the item, and all others set its quantity. So each of those can be
  /// applied whether or not earlier ones were.
  static let preparations = 2
  static let tenant = "drill"

  static func setsQuantity(_ number: Int) -> Bool { number >= preparations - 1 }

  static func quantity(_ number: Int) -> Int { 1 + number % 99 }

  private static let dish = #""dishName":"Dal","dishType":"veg","price":10"#

  static func itemID(of client: Int) -> String { "item-\(client)" }

  static func client(ofItem id: String) -> Int? { id.hasPrefix("item-") ? Int(id.dropFirst(5)) : nil }

  /// - Parameter after: the last position that the client had seen when it first sent the operation.
  static func text(_ number: Int, of client: Int, as participant: String, after: Int, commands: CommandScenario? = nil)
    -> String
  {
    if let fields = commands?.fields(of: number, client: client, participant: participant) {
      return #"{\#(fields),"participantId":"\#(participant)","opId":"\#(number)","after":\#(after)}"#
    }
    let (type, data) =
      switch number {
      case 0: ("join", #"{"circleId":"drill","tenantId":"\#(tenant)","phone":"9876543210"}"#)
      case 1:
        ("add_item", #"{"id":"\#(itemID(of: client))","quantity":\#(quantity(number)),\#(dish)}"#)
      default: ("update_quantity", #"{"itemId":"\#(itemID(of: client))","quantity":\#(quantity(number))}"#)
      }
    let sender = #""participantId":"\#(participant)","participantName":"\#(participant)""#
    return #"{"type":"\#(type)",\#(sender),"opId":"\#(number)","after":\#(after),"data":\#(data)}"#
  }
}

/// What a drill needs to know of a server's message.
struct DrillReply {
  enum Kind {
    case event(RoomEvent)
    case state(at: Int)
    case resumed(since: Int, head: Int)
    case acknowledged(Int, at: Int)
    case refused(Int?, code: String, isRetryable: Bool)
    /// A message without a position, such as presence.
    case other
  }

  var kind: Kind
  /// The store's history id, if the message has one.
  var history: String?

  /// - Parameter hasViews: whether only the time of an event is the same for all participants.
  /// - Returns: nil if the message cannot be parsed.
  init?(scanning message: UnsafeRawBufferPointer, names: ParticipantNames, hasViews: Bool = false) {
    guard var members = JSONMembers(of: message) else { return nil }
    var type: UnsafeRawBufferPointer?
    var data: UnsafeRawBufferPointer?
    var (author, operation, position): (Int?, Int?, Int?) = (nil, nil, nil)
    var hasSender = false
    while let member = members.next() {
      if member.key.equals("type") {
        type = member.value.withoutQuotes
      } else if member.key.equals("participantId") {
        hasSender = true
        author = names.index(of: member.value.withoutQuotes)
      } else if member.key.equals("data") {
        data = member.value
      } else if member.key.equals("seq") {
        position = member.value.decimal
      } else if member.key.equals("opId") {
        operation = member.value.withoutQuotes.decimal
      } else if member.key.equals("history") {
        history = member.value.withoutQuotes.text
      }
    }
    guard let type else { return nil }
    if type.equals("error") {
      guard let data, let code = JSONMembers.value(at: "code", in: data) else { return nil }
      let number = JSONMembers.value(at: "opId", in: data)?.decimal
      let isRetryable = JSONMembers.value(at: "retryable", in: data)?.equals("true") ?? false
      kind = .refused(number, code: code.text, isRetryable: isRetryable)
    } else if type.equals("ack") {
      guard let operation, let position else { return nil }
      kind = .acknowledged(operation, at: position)
    } else if type.equals("sync") {
      guard let position else { return nil }
      kind = .state(at: position)
    } else if type.equals("resumed") {
      guard let position, let data, let since = JSONMembers.value(at: "since", in: data)?.decimal else { return nil }
      history = JSONMembers.value(at: "history", in: data)?.text
      kind = .resumed(since: since, head: position)
    } else if let position {
      var cause = hasSender ? RoomEvent.Cause.unknown : .anonymous
      if let author, let operation {
        let name = OperationName(client: author, number: operation)
        cause = type.equals("order_created") ? .creation(name) : .operation(name)
      }
      let shared = hasViews ? JSONMembers.value(at: "timestamp", in: message) ?? message : message
      kind = .event(RoomEvent(position: position, cause: cause, digest: shared.digest))
    } else {
      kind = .other
    }
  }
}

extension UnsafeRawBufferPointer {
  var text: String { String(decoding: self, as: UTF8.self) }

  /// The value of a text that consists of decimal digits only.
  fileprivate var decimal: Int? {
    guard (1...18).contains(count) else { return nil }
    var value = 0
    for byte in self {
      guard (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte) else { return nil }
      value = value * 10 + Int(byte - UInt8(ascii: "0"))
    }
    return value
  }

  /// FNV-1a.
  fileprivate var digest: UInt64 {
    var hash: UInt64 = 0xcbf2_9ce4_8422_2325
    for byte in self { hash = (hash ^ UInt64(byte)) &* 0x100_0000_01b3 }
    return hash
  }
}
