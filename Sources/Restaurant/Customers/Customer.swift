package import Ordering
package import RecordTypes
package import RoomCore

/// Somebody who orders from a tenant, identified by their phone number.
package struct Customer: Versioned, Equatable, Sendable {
  package static let maxAddresses = 20

  package let tenant: TenantID
  package let phone: PhoneNumber
  package var name: String
  package var email: String?
  package var addresses: [SavedAddress] = []
  /// False for customers who were invited and have not given their name themselves.
  package var isVerified: Bool
  /// In which notices are written; nil if it is not known.
  package var language: NoticeLanguage?
  /// When they got this number; nil: as long as they are a customer.
  package internal(set) var numberChangedAt: Timestamp?
  /// When all their links were last ended; nil: never.
  package internal(set) var linksRevokedAt: Timestamp?
  package let createdAt: Timestamp
  package var updatedAt: Timestamp
  /// Counts changes, from 1.
  package var version: Int64 = 1

  package init(
    tenant: TenantID, phone: PhoneNumber, name: String, email: String? = nil, addresses: [SavedAddress] = [],
    isVerified: Bool, language: NoticeLanguage? = nil, numberChangedAt: Timestamp? = nil,
    linksRevokedAt: Timestamp? = nil, createdAt: Timestamp, updatedAt: Timestamp, version: Int64 = 1
  ) {
    self.tenant = tenant
    self.phone = phone
    self.name = name
    self.email = email
    self.addresses = addresses
    self.isVerified = isVerified
    self.language = language
    self.numberChangedAt = numberChangedAt
    self.linksRevokedAt = linksRevokedAt
    self.createdAt = createdAt
    self.updatedAt = updatedAt
    self.version = version
  }

  package var id: String { "\(tenant)_\(phone.text)" }

  package var hasNumberSince: Timestamp { numberChangedAt ?? createdAt }

  /// The default address for deliveries.
  package var deliveryAddress: Address? { addresses.first(where: \.isDefault)?.address }

  /// Applies a customer's changes. Fields that are nil stay as they are.
  ///
  /// - Returns: whether anything has changed.
  package mutating func apply(_ change: CustomerChange, at now: Timestamp) throws(RecordRejection) -> Bool {
    try change.check()
    let before = self
    name = change.name ?? name
    email = change.email ?? email
    language = change.language ?? language
    isVerified = true
    if let address = change.deliveryAddress {
      try save(SavedAddress(label: change.addressLabel, address: address, isDefault: true))
    }
    guard self != before else { return false }
    touch(at: now)
    return true
  }

  /// Saves an address under its label. There is one for home and one for work. The first address is the default.
  package mutating func save(_ saved: SavedAddress) throws(RecordRejection) {
    var saved = saved
    if let place = addresses.firstIndex(where: { $0.replaces(saved) }) {
      saved.isDefault = saved.isDefault || addresses[place].isDefault
      addresses[place] = saved
    } else {
      guard addresses.count < Self.maxAddresses else {
        throw RecordRejection(.limitExceeded, "a customer has at most \(Self.maxAddresses) addresses")
      }
      saved.isDefault = saved.isDefault || addresses.isEmpty
      addresses.append(saved)
    }
    guard saved.isDefault else { return }
    for index in addresses.indices { addresses[index].isDefault = addresses[index] == saved }
  }
}

/// Changes of a customer's data. Fields that are nil stay as they are.
package struct CustomerChange: Equatable, Sendable {
  package var name: String?
  package var email: String?
  package var language: NoticeLanguage?
  package var deliveryAddress: Address?
  package var addressLabel = SavedAddress.Label.home

  package init(
    name: String? = nil, email: String? = nil, language: NoticeLanguage? = nil, deliveryAddress: Address? = nil,
    addressLabel: SavedAddress.Label = .home
  ) {
    self.name = name
    self.email = email?.trimmed
    self.language = language
    self.deliveryAddress = deliveryAddress
    self.addressLabel = addressLabel
  }

  package func check() throws(RecordRejection) {
    if let name { try TextRule.name.require(name, "name") }
    if let email {
      try TextRule.email.require(email, "email")
      // By scalars, because a combining character would hide the @.
      let parts = email.unicodeScalars.split(separator: "@", omittingEmptySubsequences: false)
      guard parts.count == 2, parts.allSatisfy({ !$0.isEmpty && !$0.contains(where: \.properties.isWhitespace) }) else {
        throw RecordRejection(.invalidField, "email must be of the form name@host")
      }
    }
    try deliveryAddress?.check("deliveryAddress")
  }
}

package struct SavedAddress: Equatable, Sendable {
  package enum Label: String, Sendable, CaseIterable { case home, work, other }

  package var label: Label
  package var address: Address
  package var isDefault: Bool = false

  package init(label: Label, address: Address, isDefault: Bool = false) {
    self.label = label
    self.address = address
    self.isDefault = isDefault
  }

  /// Home and work are replaced; other addresses are added unless they are equal.
  fileprivate func replaces(_ other: SavedAddress) -> Bool {
    label == other.label && (label != .other || address == other.address)
  }
}
