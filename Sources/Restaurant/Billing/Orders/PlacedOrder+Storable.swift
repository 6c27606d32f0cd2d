package import JSONText
import Ordering
import RoomCore

extension PlacedOrder.Status: Storable {}

extension PlacedOrder.Item: StorableObject {
  package func writeFields(to writer: inout JSONWriter) {
    writer.field("dishName", dishName)
    writer.field("dishType", dishType?.rawValue)
    writer.field("quantity", quantity)
    writer.field("price", price)
    writer.field("customization", customization)
    writer.field("choice", choice)
    writer.field("addedBy", addedBy)
    writer.field("taxClass", taxClass)
    if isDone { writer.field("isDone", true) }
  }

  package static func read(from object: inout StoredObject) throws(JSONError) -> PlacedOrder.Item {
    try PlacedOrder.Item(
      dishName: object.required("dishName"), dishType: object.optional("dishType"),
      quantity: object.required("quantity"), price: object.required("price"),
      customization: object.optional("customization"), choice: object.optional("choice"),
      addedBy: object.optional("addedBy"), isDone: object.optional("isDone") ?? false,
      taxClass: object.optional("taxClass"))
  }
}

extension PlacedOrder.Moment: StorableObject {
  package func writeFields(to writer: inout JSONWriter) {
    writer.field("status", status.rawValue)
    writer.field("at", at)
  }

  package static func read(from object: inout StoredObject) throws(JSONError) -> PlacedOrder.Moment {
    try PlacedOrder.Moment(status: object.required("status"), at: object.required("at"))
  }
}
