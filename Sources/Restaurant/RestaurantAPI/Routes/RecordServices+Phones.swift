import Customers
import Ordering
import RecordCore
import RecordTypes
import RoomCore
import Tenants

extension RecordServices {
  /// Asks the store only if no room of this process has loaded the tenant.
  func phoneRule(of id: TenantID) async throws -> PhoneRule {
    if let context = menuCache.context(of: id) { return context.phoneRule }
    return try await directory.tenants.settings(of: id).phoneRule(tenant.phoneRule.form)
  }

  /// Reads a number of a request. Most are in the stored form, and need no country.
  ///
  /// - Throws: `invalid_field`.
  func phone(_ text: String, _ field: String, in call: RecordCall) async throws -> PhoneNumber {
    if let number = PhoneNumber(unambiguous: text, form: tenant.phoneRule.form) { return number }
    do {
      return try await directory.customers.phone(text, of: call.tenant, rule: try await phoneRule(of: call.tenant))
    } catch let error as SpokenPhoneFault {
      throw RecordRejection(.invalidField, "\(field) \(error.message)")
    }
  }

  /// Reads a customer's new number. Another form of their own gives it the form that new customers get.
  func newPhone(_ text: String, replacing old: PhoneNumber, in call: RecordCall) async throws -> PhoneNumber {
    let new = try await phone(text, "phone", in: call)
    guard new == old else { return new }
    let rule = try await phoneRule(of: call.tenant)
    // The text may be only the stored form of an earlier country. Then it is no change, which the caller refuses.
    return (try? SpokenPhone.read(text, rule: rule)) ?? old
  }

  /// The number in the request's path.
  func phone(in call: RecordCall) async throws -> PhoneNumber {
    try await phone(call.parameter("phone"), "phone", in: call)
  }
}
