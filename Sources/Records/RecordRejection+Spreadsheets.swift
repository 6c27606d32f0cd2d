import Spreadsheets

/// What was read from a request's file. A file that cannot be read is an `invalid_field`.
func readable<Value>(_ read: @autoclosure () throws(SpreadsheetError) -> Value) throws(RecordRejection) -> Value {
  do { return try read() } catch { throw RecordRejection(.invalidField, error.message) }
}
