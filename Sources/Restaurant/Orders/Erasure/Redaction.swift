import Billing
import Customers
import JSONText
package import RecordTypes
package import RoomCore
package import Store

/// Takes an erased customer out of stored JSON: events, deliveries of webhooks, and what agents were told.
///
/// It goes by the names of fields, which all documents share, and so needs no rule for each kind of event. Everything
/// else stays as it was written, because a delivery may still be sent.
package struct Redaction: Sendable {
  package let tenant: TenantID
  /// The forms of the phone number, the longest first.
  package let numbers: [String]
  package let pseudonym: Pseudonym
  package var names: Set<String>
  var participants: Set<ParticipantID> = []
  /// The placed and collaborative orders whose notes the kitchen still needs, because they may be about allergies.
  package var openOrders: Set<String> = []
  /// Events from after the erasure no longer name the customer. They are found by the ids of the customer's own orders,
  /// and by what their lines are signed with in each order or sitting.
  var ownOrders: Set<String> = []
  var signatures: [String: Set<String>] = [:]
  /// For the orders of others that have the customer's address.
  var removesContacts = false

  package init(
    tenant: TenantID, numbers: [String], pseudonym: Pseudonym, names: Set<String>,
    participants: Set<ParticipantID> = [], openOrders: Set<String> = [], ownOrders: Set<String> = [],
    signatures: [String: Set<String>] = [:]
  ) {
    self.tenant = tenant
    self.numbers = numbers
    self.pseudonym = pseudonym
    self.names = names
    self.participants = participants
    self.openOrders = openOrders
    self.ownOrders = ownOrders
    self.signatures = signatures
  }

  /// What an erased participant is called in an order.
  package static let guest = "Guest"

  /// Fields that say whom an object is about, and those that have that person's name.
  private static let idFields: Set<String> = ["id", "participantId", "addedBy", "customerId", "phone"]
  private static let nameFields: Set<String> = ["name", "participantName", "addedByName"]

  /// Free text without the number and the names.
  func words(_ text: String) -> String {
    names.sorted { ($0.count, $0) > ($1.count, $1) }
      .reduce(withoutNumber(text)) { $0.replacing(word: $1, with: pseudonym.text) }
  }

  func withoutNumber(_ text: String) -> String { numbers.reduce(text) { $0.replacing($1, with: pseudonym.text) } }

  /// The data of an event.
  func event(_ json: String) throws(StoreError) -> String {
    let root = try VerbatimJSON(json)
    let keepsNotes = root["id"].map { openOrders.contains($0) } ?? false
    let signed = names.union(root["id"].flatMap { signatures[$0] } ?? [])
    return redact(
      root, inTheirOrder: root["id"].map(ownOrders.contains) ?? false, keepsNotes: keepsNotes, signed: signed
    ).json
  }

  /// A tool's result, in which any text may be a sentence with their name or their allergy.
  package func result(_ json: String) throws(StoreError) -> String {
    let root = try VerbatimJSON(json)
    let notes = root.objects.filter { $0["name"].map(names.contains) == true }.compactMap { $0["dietaryNote"] }
    return root.changingTexts { words(notes.reduce($0) { $0.replacing(word: $1, with: "") }) }.json
  }

  /// Any JSON, without the number in its texts and keys.
  func withoutNumbers(in json: String) throws(StoreError) -> String {
    try VerbatimJSON(json).changingTexts(withoutNumber, andKeys: true).json
  }

  private func isTheirs(_ id: String) -> Bool {
    participants.contains(ParticipantID(id)) || numbers.contains { id == $0 || id == "\(tenant)_\($0)" }
  }

  private func redact(_ json: VerbatimJSON, inTheirOrder: Bool, keepsNotes: Bool, signed: Set<String>) -> VerbatimJSON {
    switch json {
    case .other: return json
    case .text(let text): return .text(withoutNumber(text))
    case .list(let elements):
      return .list(elements.map { redact($0, inTheirOrder: inTheirOrder, keepsNotes: keepsNotes, signed: signed) })
    case .object(let fields):
      let isAboutThem = Self.idFields.contains { key in json[key].map { isTheirs($0) } ?? false }
      let isTheirOrder = inTheirOrder || isAboutThem && json["customerId"] != nil
      // Placed orders know participants only by name.
      let isTheirDish = json["addedByName"] == nil && json["addedBy"].map(signed.contains) == true
      var redacted: [(key: String, value: VerbatimJSON)] = []
      for (key, value) in fields {
        if key == "contact", removesContacts || isTheirOrder || value["phone"].map({ isTheirs($0) }) == true {
          continue
        }
        if key == "dietaryNotes", case .object(let notes) = value {
          redacted.append((key, VerbatimJSON.object(notes.filter { !isTheirs($0.key) }).changingTexts(words)))
          continue
        }
        guard case .text(let text) = value else {
          redacted.append((key, redact(value, inTheirOrder: isTheirOrder, keepsNotes: keepsNotes, signed: signed)))
          continue
        }
        let new: String?
        switch key {
        case _ where isAboutThem && Self.nameFields.contains(key): new = Self.guest
        case "customerName" where isAboutThem || json["customerId"] == nil && names.contains(text):
          new = pseudonym.text
        case "addedBy" where isTheirDish: new = pseudonym.text
        case "customization": new = keepsNotes || !(isTheirOrder || isAboutThem || isTheirDish) ? words(text) : nil
        case "reason", "discountReason": new = isTheirOrder && !keepsNotes ? "" : words(text)
        // A notice may have a reason in it.
        case "text": new = words(text)
        // The last digits.
        case "phone" where isAboutThem && !isTheirs(text): new = nil
        case "url" where isAboutThem && !CustomerLinks.numbers(in: text).isEmpty:
          new = String(text.prefix { $0 != "#" })
        default: new = withoutNumber(text)
        }
        if let new { redacted.append((key, .text(new))) }
      }
      return .object(redacted)
    }
  }
}

/// JSON that keeps the order of its fields and the form of its numbers, which `JSONTree` does not.
private enum VerbatimJSON {
  case text(String)
  case list([VerbatimJSON])
  case object([(key: String, value: VerbatimJSON)])
  case other([UInt8])

  init(_ json: String) throws(StoreError) {
    do throws(JSONError) {
      self = try JSONReader.read(Array(json.utf8)) { reader throws(JSONError) in try Self.read(from: &reader) }
    } catch {
      throw .corrupt("a stored document is not JSON: \(error.reason)")
    }
  }

  private static func read(from reader: inout JSONReader) throws(JSONError) -> Self {
    switch try reader.peek() {
    case .string: return .text(try reader.string())
    case .number, .bool, .null: return .other(try reader.verbatim())
    case .array:
      var elements: [VerbatimJSON] = []
      try reader.beginArray()
      while try reader.nextElement() { elements.append(try read(from: &reader)) }
      return .list(elements)
    case .object:
      var fields: [(key: String, value: VerbatimJSON)] = []
      try reader.beginObject()
      while let key = try reader.nextKey() {
        let name = try key.string()
        fields.append((name, try read(from: &reader)))
      }
      return .object(fields)
    }
  }

  /// A field that is a text.
  subscript(key: String) -> String? {
    guard case .object(let fields) = self, case .text(let text)? = fields.first(where: { $0.key == key })?.value else {
      return nil
    }
    return text
  }

  /// All objects in it, at any depth.
  var objects: [Self] {
    switch self {
    case .other, .text: []
    case .list(let elements): elements.flatMap(\.objects)
    case .object(let fields): [self] + fields.flatMap(\.value.objects)
    }
  }

  func changingTexts(_ change: (String) -> String, andKeys: Bool = false) -> Self {
    switch self {
    case .other: self
    case .text(let text): .text(change(text))
    case .list(let elements): .list(elements.map { $0.changingTexts(change, andKeys: andKeys) })
    case .object(let fields):
      .object(
        fields.map { (key: andKeys ? change($0.key) : $0.key, value: $0.value.changingTexts(change, andKeys: andKeys)) }
      )
    }
  }

  var json: String { JSONWriter.text { write(to: &$0) } }

  private func write(to writer: inout JSONWriter) {
    switch self {
    case .other(let bytes): writer.verbatim(bytes)
    case .text(let text): writer.string(text)
    case .list(let elements):
      writer.beginArray()
      for element in elements { element.write(to: &writer) }
      writer.endArray()
    case .object(let fields):
      writer.beginObject()
      for (key, value) in fields {
        writer.key(dynamic: key)
        value.write(to: &writer)
      }
      writer.endObject()
    }
  }
}
