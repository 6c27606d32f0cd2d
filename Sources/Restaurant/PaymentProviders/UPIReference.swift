import Ordering
package import RecordTypes

/// The number with which banks identify a UPI payment. Apps call it UTR, RRN or UPI reference number.
package enum UPIReference {
  private static let length = 12
  private static let maxBytes = 500

  /// Finds the number in what people type or copy: `UPI Ref No. 5341 2345 6789`.
  ///
  /// - Returns: 12 ASCII digits.
  /// - Throws: `invalid_field`.
  package static func read(_ text: String) throws(RecordRejection) -> String {
    guard text.utf8.count <= maxBytes else { throw rejection("is too long") }
    let text = text.folded
    let numbers = numbers(in: text, joinedBy: "")
    var found = Set(numbers.filter { $0.count == length })
    // A date or an amount may stand beside the number. So blanks join digits only if no run is long enough by itself.
    if found.isEmpty { found = Set(self.numbers(in: text, joinedBy: " -").filter { $0.count == length }) }
    guard let number = found.first else {
      let count = numbers.reduce(0) { $0 + $1.count }
      throw rejection("must be the \(length) digits that the UPI app calls UTR or UPI reference, not \(count) digits")
    }
    guard found.count == 1 else { throw rejection("must be a single number of \(length) digits") }
    return number
  }

  /// The runs of digits of any script, as ASCII digits.
  private static func numbers(in text: String, joinedBy joints: String) -> [String] {
    var numbers = [""]
    for character in text {
      if let digit = character.wholeNumberValue, digit < 10 {
        numbers[numbers.count - 1] += "\(digit)"
      } else if !joints.contains(character), numbers.last != "" {
        numbers.append("")
      }
    }
    return numbers.filter { !$0.isEmpty }
  }

  private static func rejection(_ rule: String) -> RecordRejection {
    RecordRejection(.invalidField, "reference \(rule)")
  }
}
