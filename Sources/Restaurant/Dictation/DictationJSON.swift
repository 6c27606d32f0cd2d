package import JSONText
package import Ordering
import RecordTypes
package import Understanding
package import Wire

/// `{text}`: an order in somebody's own words.
package struct UnderstandRequest: RecordRequest {
  package let text: String

  package init(from body: inout InputObject) throws(WireError) {
    text = try body.required("text")
    guard text.unicodeScalars.dropFirst(SpokenOrder.maxLength).isEmpty else {
      throw WireError(.invalidMessage, "text must have at most \(SpokenOrder.maxLength) characters")
    }
  }
}

extension JSONWriter {
  package mutating func spokenOrder(_ order: SpokenOrder, in currency: Currency) {
    lines("lines", order.lines, currency)
    field("dietaryNote", order.dietaryNote)
    objects("unclear", order.unclear) { writer, unclear in
      writer.field("text", unclear.text)
      writer.field("reason", unclear.reason.rawValue)
      writer.lines("choices", unclear.choices, currency)
      writer.field("note", unclear.note)
    }
  }

  private mutating func lines(_ name: StaticString, _ lines: [SpokenOrder.Line], _ currency: Currency) {
    objects(name, lines) { writer, line in
      writer.field("dishId", line.dish.id)
      writer.field("dishName", line.dish.name)
      writer.field("quantity", line.quantity)
      writer.field("size", line.size)
      writer.objects("options", line.options) { writer, option in
        writer.field("group", option.group)
        writer.field("name", option.name)
      }
      writer.field("customization", line.customization)
      writer.money("price", line.price, currency)
    }
  }
}
