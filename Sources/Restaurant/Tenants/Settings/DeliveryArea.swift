package import JSONText
import Ordering
import RecordTypes
import RoomCore
import Wire

/// Postal codes to which a restaurant delivers on the same terms.
package struct DeliveryArea: Equatable, Sendable {
  /// Whole codes, prefixes, ranges and names of districts: see `PostalCode`.
  let pincodes: [String]
  package let fee: SettingAmount
  /// What the dishes must cost at least.
  package let minimum: SettingAmount

  /// Of all areas together. Each guest's page has them.
  private static let mostPincodes = 1000
  private static let pincode = TextRule(maxLength: 60)

  /// The area with the most specific entry for a postal code; of equal ones, the first.
  static func find(_ pincode: String, in areas: [DeliveryArea]) -> DeliveryArea? {
    let code = PostalCode(pincode)
    let matches = areas.compactMap { area in
      area.pincodes.compactMap { code.specificity(of: $0) }.max().map { (area: area, specificity: $0) }
    }
    return matches.max { $0.specificity < $1.specificity }?.area
  }

  static func check(_ areas: [DeliveryArea]) throws(RecordRejection) {
    var seen: Set<String> = []
    for (index, area) in areas.enumerated() {
      let field = "service.deliveryAreas[\(index)].pincodes"
      guard !area.pincodes.isEmpty else { throw RecordRejection(.invalidField, "\(field) must have an entry") }
      for code in area.pincodes {
        try pincode.require(code, field)
        let key = PostalCode.key(of: code)
        guard !key.isEmpty else { throw RecordRejection(.invalidField, "\(field) must have digits or letters") }
        guard seen.insert(key).inserted else {
          throw RecordRejection(.invalidField, "\(field) has \(code), which is listed already")
        }
      }
    }
    guard seen.count <= mostPincodes else {
      throw RecordRejection(.invalidField, "service.deliveryAreas must have at most \(mostPincodes) postal codes")
    }
  }

  /// Checks that the amounts can be paid.
  static func check(_ areas: [DeliveryArea], in currency: Currency) throws(RecordRejection) {
    for (index, area) in areas.enumerated() {
      for (name, amount) in [("fee", area.fee), ("minimum", area.minimum)]
      where !amount.tenThousandths.isMultiple(of: SettingAmount.minorUnit(of: currency)) {
        throw RecordRejection(
          .invalidField, "service.deliveryAreas[\(index)].\(name) must have at most \(currency.minorDigits) decimals")
      }
    }
  }
}

extension DeliveryArea: StorableObject {
  package func writeFields(to writer: inout JSONWriter) {
    writer.field("pincodes", pincodes)
    writer.field("fee", fee)
    writer.field("minimum", minimum)
  }

  package static func read(from object: inout StoredObject) throws(JSONError) -> DeliveryArea {
    try DeliveryArea(
      pincodes: object.required("pincodes"), fee: object.required("fee"), minimum: object.required("minimum"))
  }
}

extension DeliveryArea {
  init(request area: inout InputObject) throws(WireError) {
    let codes: Pincodes = try area.required("pincodes")
    try self.init(pincodes: codes.all, fee: area.optional("fee") ?? .zero, minimum: area.optional("minimum") ?? .zero)
  }

  private struct Pincodes: FieldValue {
    static let rule = "an array of at most \(DeliveryArea.mostPincodes) strings, in quotes: numbers would lose zeros"
    let all: [String]

    static func read(_ kind: JSONReader.Kind, from reader: inout JSONReader) throws(WireError) -> Pincodes? {
      try reader.strings(atMost: DeliveryArea.mostPincodes) { $0.trimmed }.map { Pincodes(all: $0) }
    }
  }
}
