import JSONText
import Outgoing
import RoomCore
package import Store

extension RecordEvent {
  /// - Parameter showsCustomer: false for staff who only prepare the food.
  package func body(showsCustomer: Bool = true) throws(StoreError) -> [UInt8] {
    let data = try showsCustomer ? data : Self.withoutCustomer(data)
    return Self.body(type: type.rawValue, at: at, data: data)
  }

  /// What webhooks and streams send of an event: always the same bytes.
  static func body(type: String, at: Timestamp, data: String) -> [UInt8] {
    var writer = JSONWriter(reservingCapacity: data.utf8.count + 128)
    writer.beginObject()
    writer.field("type", type)
    writer.field("timestamp", at.rfc3339)
    writer.key("data")
    writer.verbatim(data.utf8)
    writer.endObject()
    return writer.bytes
  }

  /// An order without `customerId`, which contains the phone number.
  private static func withoutCustomer(_ data: String) throws(StoreError) -> String {
    do throws(JSONError) {
      let text = try JSONReader.read(Array(data.utf8)) { reader throws(JSONError) -> [UInt8] in
        var writer = JSONWriter()
        writer.beginObject()
        try reader.beginObject()
        while let key = try reader.nextKey() {
          let name = try key.string()
          let value = try reader.verbatim()
          guard name != "customerId" else { continue }
          writer.key(dynamic: name)
          writer.verbatim(value)
        }
        writer.endObject()
        return writer.bytes
      }
      return String(decoding: text, as: UTF8.self)
    } catch {
      throw .corrupt("a stored event is not JSON: \(error.reason)")
    }
  }
}
