package import JSONText
import RoomCore

extension Sitting.Round: StorableObject {
  package func writeFields(to writer: inout JSONWriter) {
    writer.field("order", order)
    if isTakenByStaff { writer.field("byStaff", true) }
    writer.field("sharedBy", sharedBy)
    if isBeforeMerge { writer.field("beforeMerge", true) }
    writer.field("number", number)
  }

  package static func read(from object: inout StoredObject) throws(JSONError) -> Sitting.Round {
    try Sitting.Round(
      order: object.required("order"), isTakenByStaff: object.optional("byStaff") ?? false,
      sharedBy: object.optional("sharedBy"), isBeforeMerge: object.optional("beforeMerge") ?? false,
      number: object.optional("number"))
  }
}

extension Division: StorableObject {
  package func writeFields(to writer: inout JSONWriter) {
    writer.field("split", split)
    writer.field("payers", payers)
    writer.field("costs", costs)
    writer.field("parts", parts)
  }

  package static func read(from object: inout StoredObject) throws(JSONError) -> Division {
    try Division(
      split: object.optional("split"), payers: object.required("payers"), costs: object.required("costs"),
      parts: object.required("parts"))
  }
}
