import Customers
import Ordering
import RecordCore
import RecordTypes
import RoomCore
import Store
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
    if let number = PhoneNumber(written: text, form: tenant.phoneRule.form) { return number }
    // With ten digits as the form, a customer from before a change of country is still found by the stored text.
    if let number = PhoneNumber(written: text, form: .e164),
      try await directory.store.readRecords({ [id = call.tenant] in try $0.customer(id, number) }) != nil
    {
      return number
    }
    let rule = try await phoneRule(of: call.tenant)
    do throws(SpokenPhoneFault) {
      return try SpokenPhone.read(text, rule: rule)
    } catch {
      throw RecordRejection(.invalidField, "\(field) \(error.message)")
    }
  }

  /// The number in the request's path.
  func phone(in call: RecordCall) async throws -> PhoneNumber {
    try await phone(call.parameter("phone"), "phone", in: call)
  }
}
