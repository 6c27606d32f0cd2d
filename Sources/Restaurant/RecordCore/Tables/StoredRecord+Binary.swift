import RoomCore
import Store

/// Records travel between processes as the rows that the store has.
extension BinaryWriter {
  package mutating func write<Record: StoredRecord>(records: [Record]) {
    write(Record.sqlTable.columnsHash)
    write(count: records.count)
    for record in records {
      for column in Record.Column.allCases {
        switch record.value(of: column).stored {
        case .null: write(byte: 0)
        case .integer(let number):
          write(byte: 1)
          write(signed: number)
        case .text(let text):
          write(byte: 2)
          write(text)
        }
      }
    }
  }
}

extension BinaryReader {
  /// - Throws: also if the writer's release has other columns.
  package mutating func records<Record: StoredRecord>(_: Record.Type) throws -> [Record] {
    let table = Record.sqlTable
    guard try unsigned() == table.columnsHash else { throw BinaryError("the columns of \(table.name) differ") }
    return try (0..<count()).map { _ in
      try Record(row: RecordRow(names: table.names, values: table.names.map { _ in try value() }))
    }
  }

  private mutating func value() throws(BinaryError) -> RecordValue {
    switch try int(in: 0...2) {
    case 0: .null
    case 1: .integer(try signed())
    default: .text(try text())
    }
  }
}
