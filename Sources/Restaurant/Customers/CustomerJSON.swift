package import JSONText
import Ordering
package import RecordTypes
import RoomCore
package import Wire

/// `{phone, name?, email?, language?, deliveryAddress?, addressLabel?}`
package struct CustomerRequest: RecordRequest, Equatable {
  package let phone: String
  package let change: CustomerChange

  package init(from body: inout InputObject) throws(WireError) {
    phone = try body.phone()
    let name: String? = try body.optional("name", emptyIsAbsent: true)
    let email: String? = try body.optional("email", emptyIsAbsent: true)
    let address: Address? = try body.optional("deliveryAddress")
    change = CustomerChange(
      name: name, email: email, language: try body.optional("language", emptyIsAbsent: true),
      deliveryAddress: address?.filled,
      addressLabel: try body.optional("addressLabel", emptyIsAbsent: true) ?? .home)
  }
}

/// `{name?, email?, addresses?}`: what customers change themselves. An empty `email` removes it.
package struct ProfileRequest: RecordRequest {
  let name: String?
  let email: String?
  /// All of them.
  let addresses: [SavedAddress]?

  package init(from body: inout InputObject) throws(WireError) {
    name = try body.optional("name")
    email = try (body.optional("email") as String?)?.trimmed
    addresses = try (body.optional("addresses") as Addresses?)?.list
  }

  private struct Addresses: FieldValue {
    let list: [SavedAddress]

    static let rule = "an array of at most \(Customer.maxAddresses) objects with label and address"

    static func read(_ kind: JSONReader.Kind, from reader: inout JSONReader) throws(WireError) -> Addresses? {
      guard case .array = kind else { return nil }
      let list = try reader.elements(atMost: Customer.maxAddresses) { _, reader throws(WireError) -> SavedAddress? in
        guard case .object = try reader.kind() else { return nil }
        return try reader.requestObject(in: "addresses") { saved throws(WireError) in
          try SavedAddress(
            label: saved.required("label"), address: saved.required("address"),
            isDefault: saved.optional("isDefault") ?? false)
        }
      }
      return list.map(Addresses.init)
    }
  }
}

/// `{text}`: a part of a name or a number.
package struct CustomerSearch: RecordRequest, Equatable {
  package let text: String

  package init(from body: inout InputObject) throws(WireError) { text = try body.required("text") }
}

/// `{phone}`: a customer's number.
package struct NumberRequest: RecordRequest, Equatable {
  package let phone: String

  package init(from body: inout InputObject) throws(WireError) { phone = try body.phone() }
}

extension SavedAddress.Label: FieldValue {}

extension Address: FieldValue {
  package static var rule: String { "an object" }

  package static func read(_ kind: JSONReader.Kind, from reader: inout JSONReader) throws(WireError) -> Address? {
    guard case .object = kind else { return nil }
    return try reader.requestObject(in: "deliveryAddress") { address throws(WireError) in
      try Address(
        street: address.optional("street"), apartment: address.optional("apartment"), city: address.optional("city"),
        state: address.optional("state"), pincode: address.optional("pincode"), landmark: address.optional("landmark"))
    }
  }

  /// Without the fields that a form left empty; nil if all are empty.
  package var filled: Address? {
    let given = parts.compactMap(\.value)
    guard given.isEmpty || !given.allSatisfy(\.isEmpty) else { return nil }
    func text(_ part: String?) -> String? { part.flatMap { $0.isEmpty ? nil : $0 } }
    return Address(
      street: text(street), apartment: text(apartment), city: text(city), state: text(state), pincode: text(pincode),
      landmark: text(landmark))
  }
}

extension JSONWriter {
  package mutating func customer(_ customer: Customer) {
    field("id", customer.id)
    field("tenantId", customer.tenant)
    field("phone", customer.phone.text)
    field("name", customer.name)
    field("email", customer.email)
    field("language", customer.language?.rawValue)
    field("deliveryAddress", customer.deliveryAddress)
    objects("addresses", customer.addresses) { writer, saved in
      writer.field("label", saved.label.rawValue)
      writer.field("isDefault", saved.isDefault)
      writer.field("address", saved.address)
    }
    field("isVerified", customer.isVerified)
    times(customer.createdAt, customer.updatedAt, customer.version)
  }
}
