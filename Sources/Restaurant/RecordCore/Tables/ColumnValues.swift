import JSONText
package import Ordering
package import RecordTypes
package import RoomCore
package import Store

/// A value that is stored as JSON. Optional fields may be missing.
package protocol JSONColumn: TextColumn, Storable {}

extension JSONColumn {
  package var storedText: String { JSONWriter.text { write(to: &$0) } }

  package init(storedText: String) throws(StoreError) {
    do throws(JSONError) {
      self = try JSONReader.read(Array(storedText.utf8)) { reader throws(JSONError) in try Self.read(from: &reader) }
    } catch {
      throw .corrupt("is not valid: \(error.reason) at \(error.offset)")
    }
  }
}

extension Array: ColumnValue, TextColumn, JSONColumn where Element: Storable {}
extension Charges: JSONColumn {}
extension CollaborativeOrder: JSONColumn {}

extension OrderStatus: TextColumn {}
extension OrderType: TextColumn {}

extension NoticeLanguage: TextColumn {
  /// A later version may know more languages.
  package init(storedText: String) { self.init(tag: storedText) }
}

extension Money: IntegerColumn {
  package var storedInteger: Int64 { minorUnits }
  package init(storedInteger: Int64) { self.init(minorUnits: storedInteger) }
}

extension Currency: TextColumn {
  /// `INR/2`
  package var storedText: String { "\(code)/\(minorDigits)" }

  package init(storedText: String) throws(StoreError) {
    let parts = storedText.split(separator: "/")
    guard parts.count == 2, let digits = Int(parts[1]), (0...4).contains(digits) else { throw Self.misfit }
    self.init(code: String(parts[0]), minorDigits: digits)
  }
}

extension PhoneNumber: TextColumn {
  package var storedText: String { text }

  /// In either form, because the rule may have changed since it was stored.
  package init(storedText: String) throws(StoreError) {
    do throws(PhoneNumberFault) {
      self = try PhoneNumber(storedText, form: storedText.hasPrefix("+") ? .e164 : .tenDigits)
    } catch {
      throw Self.misfit
    }
  }
}

extension Person: TextColumn {
  package var storedText: String { text }

  package init(storedText text: String) throws(StoreError) {
    let other = text.isEmpty ? .unknown : Pseudonym(stored: text).map(Person.erased)
    self = if let other { other } else { .customer(try PhoneNumber(storedText: text)) }
  }
}
