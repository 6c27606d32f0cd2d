package import Ordering

/// A person in a record: a customer by phone number, or a pseudonym after they were erased.
package enum Person: Hashable, Sendable {
  case customer(PhoneNumber)
  case erased(Pseudonym)
  /// A guest.
  case unknown

  package var text: String {
    switch self {
    case .customer(let phone): phone.text
    case .erased(let pseudonym): pseudonym.text
    case .unknown: ""
    }
  }
}

/// Replaces a phone number. It is random and not a hash, because all ten-digit numbers could be tried.
package struct Pseudonym: Hashable, Sendable {
  package let text: String

  private static let prefix = "erased_"

  /// - Parameter id: must be unique.
  package init(_ id: String) { text = Self.prefix + id }

  /// - Returns: nil if the text is not a pseudonym.
  package init?(stored text: String) {
    guard text.hasPrefix(Self.prefix) else { return nil }
    self.text = text
  }
}
