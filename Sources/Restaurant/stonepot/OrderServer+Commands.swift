import BackOffice
import Foundation
import Ordering
import Server
import Store
import Synchronization

extension OrderServer: CommandApplication {
  typealias Logic = OrderLogic
  typealias Finalize = FinalizeStore

  static let clusterSuffix = ""

  static var commandTexts: CommandTexts {
    var texts = CommandTexts()
    texts.checkScope = """
      Replays each room, and compares each picture with its hash. `stonepot rooms verify` checks an SQLite file more \
      thoroughly.
      """
    texts.otherExport = "; files of stonepot rooms export are for stonepot rooms import"
    texts.howToStop = "; with the Debian package: sudo systemctl stop stonepot"
    texts.usualStore = "; the Debian package's is sqlite:/var/lib/stonepot/stonepot.sqlite"
    texts.restoredContent = { "Restaurants: \($1["tenants", default: 0]), orders: \($1["orders", default: 0])" }
    texts.restoreAdvice = { store in
      guard !FileManager.default.fileExists(atPath: store + ".key") else { return nil }
      return "There is no \(store).key. If restaurants had entered keys of payment or voice providers, put that file "
        + "back, or let them enter the keys again."
    }
    return texts
  }

  static func makeRowCheck() -> @Sendable (StoredRow) -> String? {
    let pictures = Mutex(PictureAudit())
    return { row in pictures.withLock { $0.look(at: row) } }
  }
}
