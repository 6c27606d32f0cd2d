import Foundation
import JSONText
import Ordering
import RoomCore
import Wire

/// Reads the same messages with Foundation. This is slower, and independent of our reader.
enum ReferenceMessage {
  private struct Envelope: Decodable {
    var type: String
    var participantId: String
    var participantName: String?
    var opId: String?
    var after: Decimal?
  }

  private struct Carrier<Contents: Decodable>: Decodable { var data: Contents }
  private struct OptionalCarrier<Contents: Decodable>: Decodable { var data: Contents? }

  private struct Join: Decodable {
    var tenantId: String?
    var circleId: String?
    var phone: String?
  }

  private struct Leave: Decodable { var removeItems: Bool? }
  private struct Ready: Decodable { var ready: Bool? }
  private struct Removal: Decodable { var itemId: String }

  private struct Item: Decodable {
    var id: String?
    var itemId: String?
    var dishName: String?
    var dishType: String?
    var quantity: Decimal?
    var price: Decimal?
    var customization: String?
    var size: String?
    var options: [Chosen]?

    var choice: DishChoice? {
      let size = size == "" ? nil : size
      guard size != nil || options != nil else { return nil }
      return DishChoice(size: size, options: options?.map(\.option) ?? [])
    }
  }

  /// An option, sent as a name or as an object with a name.
  private struct Chosen: Decodable {
    private enum Key: CodingKey { case group, name }
    let option: DishChoice.Option

    init(from decoder: any Decoder) throws {
      if let name = try? decoder.singleValueContainer().decode(String.self) {
        option = DishChoice.Option(name: name)
        return
      }
      let fields = try decoder.container(keyedBy: Key.self)
      let group = try fields.decodeIfPresent(String.self, forKey: .group)
      option = DishChoice.Option(group: group == "" ? nil : group, name: try fields.decode(String.self, forKey: .name))
    }
  }

  /// Nil if Foundation or a rule of the protocol refuses the text.
  static func decode(_ bytes: [UInt8]) -> ClientMessage? {
    let text = Data(bytes)
    let decoder = JSONDecoder()
    // The decoder only looks at the fields that it is asked for. This checks the whole text.
    guard (try? JSONSerialization.jsonObject(with: text)) != nil,
      let envelope = try? decoder.decode(Envelope.self, from: text),
      isName(envelope.participantId, upTo: 200), envelope.opId.map({ isName($0, upTo: 64) }) ?? true,
      let body = try? body(envelope, text, decoder)
    else { return nil }
    var after: SequenceNumber?
    if let number = envelope.after {
      guard number >= 0, let integer = Int64("\(number)") else { return nil }
      after = SequenceNumber(integer)
    }
    return ClientMessage(
      participant: ParticipantID(envelope.participantId), opId: envelope.opId, after: after, body: body)
  }

  private static func body(_ envelope: Envelope, _ text: Data, _ decoder: JSONDecoder) throws -> ClientMessage.Body? {
    switch envelope.type {
    case "join":
      let join = try decoder.decode(OptionalCarrier<Join>.self, from: text).data
      let name = envelope.participantName ?? ""
      return .operation(
        .join(
          OrderCommand.Join(
            name: name, tenant: filled(join?.tenantId).map { TenantID($0) }, circle: filled(join?.circleId),
            phone: filled(join?.phone))))
    case "leave":
      let leave = try decoder.decode(OptionalCarrier<Leave>.self, from: text).data
      return .operation(.leave(removeItems: leave?.removeItems ?? false))
    case "ready":
      let ready = try decoder.decode(OptionalCarrier<Ready>.self, from: text).data
      return .operation(.ready(ready?.ready ?? true))
    case "remove_item":
      return .operation(.removeItem(id: try decoder.decode(Carrier<Removal>.self, from: text).data.itemId))
    case "add_item":
      let item = try decoder.decode(Carrier<Item>.self, from: text).data
      guard try checkType(item), let name = item.dishName, let quantity = item.quantity
      else { return nil }
      return .operation(
        .addItem(
          OrderCommand.NewItem(
            id: filled(item.id), dishName: name, dishType: item.dishType.flatMap { DishType(typed: $0) },
            quantity: number(quantity), price: item.price.map(number),
            customization: item.customization, choice: item.choice)))
    case "update_quantity":
      let item = try decoder.decode(Carrier<Item>.self, from: text).data
      guard try checkType(item), let id = item.itemId, let quantity = item.quantity else { return nil }
      return .operation(.updateQuantity(id: id, quantity: number(quantity)))
    default: return nil
    }
  }

  /// An empty text in an optional field counts as missing.
  private static func filled(_ text: String?) -> String? { text == "" ? nil : text }

  private static func checkType(_ item: Item) throws -> Bool {
    item.dishType.map { DishType(typed: $0) != nil } ?? true
  }

  private static func isName(_ name: String, upTo limit: Int) -> Bool {
    (1...limit).contains(name.utf8.count)
      && !name.unicodeScalars.contains { $0.properties.generalCategory == .control }
  }

  private static func number(_ decimal: Decimal) -> DecimalNumber {
    var digits = decimal
    var exponent = 0
    while Int64("\(digits)") == nil, exponent > -40 {
      digits *= 10
      exponent -= 1
    }
    return DecimalNumber(significand: Int64("\(digits)") ?? 0, exponent: exponent)
  }
}
