package import RecordTypes
package import Spreadsheets

/// What was read from a request's file. A file that cannot be read is an `invalid_field`.
package func readable<Value>(_ read: @autoclosure () throws(SpreadsheetError) -> Value) throws(RecordRejection) -> Value
{
  do { return try read() } catch { throw RecordRejection(error) }
}

extension RecordRejection {
  package init(_ error: SpreadsheetError) { self.init(.invalidField, error.message) }
}
