package import Outgoing
package import RecordTypes

extension OutgoingURL {
  /// - Throws: `invalid_field`.
  package init(_ text: String) throws(RecordRejection) {
    do { try self.init(parsing: text) } catch { throw RecordRejection(.invalidField, "url \(error.rule)") }
  }
}
