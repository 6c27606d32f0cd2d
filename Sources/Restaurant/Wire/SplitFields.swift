package import JSONText
package import Ordering
import RoomCore

/// `{splitType, amounts | percentages | shares | splitDetails}`. The first three are objects from participant to number,
/// the last is an array of `{participantId, amount | percentage | shares}`, as in the order's state.
extension OrderCommand.SplitRequest {
  private enum SplitType: String, CaseIterable, FieldValue {
    case equal, itemized, custom, percentage, shares
  }

  package init(from data: inout InputObject) throws(WireError) {
    let type: SplitType = try data.required("splitType")
    let amounts: Numbers? = try data.optional("amounts")
    let percentages: Numbers? = try data.optional("percentages")
    let weights: Numbers? = try data.optional("shares")
    let details: SplitDetails? = try data.optional("splitDetails")
    switch type {
    case .equal: self = .equal
    case .itemized: self = .itemized
    // The first clients only send the type, and amounts may come later.
    case .custom where amounts == nil && details == nil: self = .custom([:])
    case .custom: self = .custom(try Self.numbers("amounts", amounts, details, \.amounts))
    case .percentage: self = .percentage(try Self.numbers("percentages", percentages, details, \.percentages))
    case .shares: self = .shares(try Self.numbers("shares", weights, details, \.weights))
    }
  }

  fileprivate typealias Numbers = [ParticipantID: DecimalNumber]

  private static func numbers(
    _ name: StaticString, _ named: Numbers?, _ details: SplitDetails?, _ part: KeyPath<SplitDetails, Numbers>
  ) throws(WireError) -> Numbers {
    guard let details else {
      guard let named else { throw WireError(.invalidSplit, about: name, "is missing") }
      return named
    }
    guard named == nil else {
      throw WireError(.invalidSplit, about: name, "and data.splitDetails cannot be given together")
    }
    let numbers = details[keyPath: part]
    guard numbers.count == details.participants.count else {
      throw WireError(.invalidSplit, "splitDetails must give each participant what data.splitType asks for")
    }
    return numbers
  }
}

extension [ParticipantID: DecimalNumber]: FieldValue {
  package static var rule: String { "an object that gives each participant, once, a number" }

  package static func read(_ kind: JSONReader.Kind, from reader: inout JSONReader) throws(WireError) -> Self? {
    guard case .object = kind else { return nil }
    var numbers: Self = [:]
    try reader.strictly { reader throws(JSONError) in try reader.beginObject() }
    while let id = try reader.strictly({ reader throws(JSONError) in try reader.nextKey()?.string() }) {
      guard let number = try DecimalNumber.read(reader.kind(), from: &reader),
        numbers.updateValue(number, forKey: ParticipantID(id)) == nil
      else { return nil }
    }
    return numbers
  }
}

private struct SplitDetails: FieldValue {
  static let rule = "an array of {participantId, amount | percentage | shares}, each participant once"

  var participants: Set<ParticipantID> = []
  var amounts: [ParticipantID: DecimalNumber] = [:]
  var percentages: [ParticipantID: DecimalNumber] = [:]
  var weights: [ParticipantID: DecimalNumber] = [:]

  static func read(_ kind: JSONReader.Kind, from reader: inout JSONReader) throws(WireError) -> SplitDetails? {
    guard case .array = kind else { return nil }
    var details = SplitDetails()
    let isRight: [Void]? = try reader.elements { _, reader throws(WireError) -> Void? in
      guard try reader.kind() == .object else { return nil }
      return try reader.inputObject { detail throws(WireError) in try details.add(&detail) ? () : nil }
    }
    return isRight == nil ? nil : details
  }

  /// - Returns: false if the participant occurs twice.
  private mutating func add(_ detail: inout InputObject) throws(WireError) -> Bool {
    let id: ParticipantID = try detail.required("participantId")
    amounts[id] = try detail.optional("amount")
    percentages[id] = try detail.optional("percentage")
    weights[id] = try detail.optional("shares")
    if let weight: DecimalNumber = try detail.optional("share"), weights.updateValue(weight, forKey: id) != nil {
      throw WireError(.invalidSplit, about: "shares", "occurs twice")
    }
    return participants.insert(id).inserted
  }
}
