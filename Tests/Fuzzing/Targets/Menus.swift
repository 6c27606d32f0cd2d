import JSONText
import Ordering
import RecordTypes

@testable import MenuImport
@testable import Tenants

/// Any file is read as a menu or refused. Its dishes are valid and have different ids, and its preview is JSON.
@_cdecl("LLVMFuzzerTestOneInput")
public func fuzz(_ start: UnsafePointer<UInt8>?, _ count: Int) -> CInt {
  guard let menu = try? MenuFile(file(of: bytes(start, count)), present: nil, currency: .inr) else { return 0 }
  for dish in menu.dishes { must("checking a dish that was read") { try dish.check("dish", .inr) } }
  promise(Set(menu.dishes.map(\.id)).count == menu.dishes.count, "two dishes have the same id")
  let preview = JSONWriter.object { $0.menuFile(menu, version: nil, isApplied: false) }
  must("reading the preview") {
    try preview.withUnsafeBytes { text in
      var reader = JSONReader(borrowing: text)
      try reader.skip()
      try reader.finish()
    }
  }
  return 0
}
