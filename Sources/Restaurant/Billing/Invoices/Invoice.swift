package import Ordering
package import RecordTypes
package import RoomCore

/// An invoice or a credit note. It never changes.
package struct Invoice: Equatable, Sendable {
  package enum Kind: String, Sendable, CaseIterable {
    case invoice
    case creditNote = "credit_note"
  }

  /// The restaurant when the invoice was issued.
  package struct Seller: Equatable, Sendable {
    package let name: String
    package let address, phone, taxNumber, timeZone, footer, fssaiNumber: String?
    /// Under India's composition scheme its invoices are bills of supply.
    package let isComposition: Bool

    package init(
      name: String, address: String?, phone: String?, taxNumber: String?, timeZone: String?, footer: String?,
      fssaiNumber: String? = nil, isComposition: Bool = false
    ) {
      self.name = name
      self.address = address
      self.phone = phone
      self.taxNumber = taxNumber
      self.timeZone = timeZone
      self.footer = footer
      self.fssaiNumber = fssaiNumber
      self.isComposition = isComposition
    }
  }

  /// A placed order that it is for.
  package struct Order: Equatable, Sendable {
    package let id: String
    package let number: Int64?
  }

  /// Another invoice, as the law wants it named.
  package struct Reference: Equatable, Sendable {
    package let number: String
    package let issuedAt: Timestamp
  }

  /// Its place among the tenant's invoices.
  package struct Number: Equatable, Sendable {
    /// The financial year and the kind: `26-27/`, and `26-27/C` for credit notes.
    package let series: String
    /// From 1, without gaps.
    package let serial: Int64
    package let text: String

    package init(series: String, serial: Int64, text: String) {
      self.series = series
      self.serial = serial
      self.text = text
    }
  }

  package let id: String
  package let tenant: TenantID
  /// See `PlacedOrder.invoiceSubject`.
  package let subject: String
  /// How many invoices and credit notes its subject had before.
  package let place: Int
  package let kind: Kind
  package let number: Number
  package let issuedAt: Timestamp
  /// When the first of its orders was placed.
  package let orderedAt: Timestamp
  package let seller: Seller
  package let buyer: Buyer?
  package let orders: [Order]
  package let orderType: OrderType
  package let table: String?
  /// The invoices that it takes from or adds to.
  package let corrects: [Reference]
  package let currency: Currency
  /// What it charges, or for a credit note what it takes back.
  package internal(set) var supply: Supply

  package init(
    id: String, tenant: TenantID, subject: String, place: Int, kind: Kind, number: Number, issuedAt: Timestamp,
    orderedAt: Timestamp, seller: Seller, buyer: Buyer? = nil, orders: [Order], orderType: OrderType, table: String?,
    corrects: [Reference],
    currency: Currency, supply: Supply
  ) {
    self.id = id
    self.tenant = tenant
    self.subject = subject
    self.place = place
    self.kind = kind
    self.number = number
    self.issuedAt = issuedAt
    self.orderedAt = orderedAt
    self.seller = seller
    self.buyer = buyer
    self.orders = orders
    self.orderType = orderType
    self.table = table
    self.corrects = corrects
    self.currency = currency
    self.supply = supply
  }

  /// What it adds to the restaurant's sales.
  package var effect: Supply { kind == .invoice ? supply : supply.negated }

  /// The names of dishes are the only place where it can have a customer's number.
  package mutating func redact(_ phone: PhoneNumber, as pseudonym: Pseudonym) {
    for index in supply.lines.indices { supply.lines[index].dishName.replace(phone.text, with: pseudonym.text) }
  }
}

extension Invoice.Number {
  /// Rules 46 and 53 of India's CGST Rules allow no more.
  static let maxLength = 16

  package static func series(of kind: Invoice.Kind, in year: String) -> String {
    kind == .invoice ? "\(year)/" : "\(year)/C"
  }

  /// `HK/26-27/000123`. The prefix gives way to a serial that needs its room.
  package init(series: String, serial: Int64, prefix: String?) {
    let digits = String(serial)
    let zeros = String(repeating: "0", count: max(0, (series.hasSuffix("/") ? 6 : 5) - digits.count))
    let plain = series + zeros + digits
    let prefixed = prefix.map { "\($0)/\(plain)" } ?? plain
    self.init(series: series, serial: serial, text: prefixed.count <= Self.maxLength ? prefixed : plain)
  }
}

extension [Invoice] {
  /// What invoices less credit notes come to.
  package var balance: Supply { reduce(.zero) { $0 + $1.effect } }

  /// What must be issued after these, so that they come to what was sold; nil if nothing.
  ///
  /// A dish that is replaced by one of the same price changes no amount, and needs no paper.
  package func next(toReach sold: Supply) -> (kind: Invoice.Kind, supply: Supply)? {
    let difference = sold - balance
    guard difference.hasValue || isEmpty && !difference.lines.isEmpty else { return nil }
    return difference.total < .zero ? (.creditNote, difference.negated) : (.invoice, difference)
  }

  /// The invoices that are not taken back in full.
  var standing: [Invoice] {
    let start = indices.last { self[$0].kind == .creditNote && !Array(self[...$0]).balance.hasValue }
    return self[(start ?? 0)...].filter { $0.kind == .invoice }
  }
}

extension PlacedOrder {
  /// What shares one invoice, and one bill if there is any: a sitting, a collaborative order, or this order alone.
  package var invoiceSubject: String { sitting ?? collaborativeOrder ?? id }
}
