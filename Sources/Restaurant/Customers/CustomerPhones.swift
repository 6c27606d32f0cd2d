package import Ordering
import RecordCore
package import RoomCore
package import Store
import Tenants

// A stored number keeps the form that it had when it was saved. Without a country, and in releases before 0.4.0,
// `+91 98765 43210` became `9876543210`. Up to 0.4.0, `65 8123 4567` became `6581234567` in Singapore, too. Requests are
// matched by their text, and contacts by their parsed number.

extension CustomerService {
  /// The number of the customer who is meant, or else the one that a new customer gets.
  ///
  /// - Throws: `SpokenPhoneFault`, `StoreError`.
  package func phone(_ text: String, of tenant: TenantID, rule: PhoneRule) async throws -> PhoneNumber {
    let read = Result { try SpokenPhone.read(text, rule: rule) }
    // Any of these may be no number. The fault of `read` is thrown below, unless a customer has one of the others.
    let (number, withoutCountry) = (try? read.get(), try? SpokenPhone.read(text, rule: PhoneRule(form: rule.form)))
    let written = PhoneNumber(written: text, form: .e164) ?? PhoneNumber(written: text, form: rule.form)
    let withoutPlus = number.flatMap { rule.form == .tenDigits && $0.inOtherForm == nil ? rule.otherForm(of: $0) : nil }
    let forms = [written, number, withoutCountry, withoutPlus].compactMap(\.self)
      .reduce(into: [PhoneNumber]()) { if !$0.contains($1) { $0.append($1) } }
    // With one form the store need not be asked.
    if forms.count == 1, let number { return number }
    let stored = try await directory.store.readRecords { records in
      try forms.first { try records.customer(tenant, $0) != nil }
    }
    return try stored ?? read.get()
  }
}

extension RecordTransaction {
  /// The number's `PhoneRule.otherForm`, and the customer who is stored under that.
  package func otherForm(of phone: PhoneNumber, _ tenant: TenantID) throws -> (phone: PhoneNumber, customer: Customer?)?
  {
    // Only ten digits depend on the country.
    let rule = phone.text.trimmingPrefix("+").count == 10 ? try settings(of: tenant).phoneRule(.tenDigits) : .tenDigits
    return try rule.otherForm(of: phone).map { ($0, try customer(tenant, $0)) }
  }

  /// The customer with a contact's number, or with its ten digits. The contact keeps the calling code, so that it can be
  /// dialled from abroad.
  package func customer(_ tenant: TenantID, ofContact phone: PhoneNumber) throws -> Customer? {
    if let known = try customer(tenant, phone) { return known }
    return try phone.text.hasPrefix("+") ? otherForm(of: phone, tenant)?.customer : nil
  }

  /// The numbers in contacts that mean this customer.
  package func contactPhones(_ tenant: TenantID, of phone: PhoneNumber) throws -> [PhoneNumber] {
    // The ten digits after `+91` may be a local number of somebody else.
    guard !phone.text.hasPrefix("+91"), case (let other, nil)? = try otherForm(of: phone, tenant) else {
      return [phone]
    }
    return [phone, other]
  }
}
