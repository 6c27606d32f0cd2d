package import Outgoing
package import RecordTypes

extension WebhookSecret {
  /// - Throws: `invalid_field`.
  package init(_ text: String) throws(RecordRejection) {
    guard let secret = WebhookSecret(parsing: text) else {
      throw RecordRejection(.invalidField, "secret must be \(Self.form)")
    }
    self = secret
  }
}
