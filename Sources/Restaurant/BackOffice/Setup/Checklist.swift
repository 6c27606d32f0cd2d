import Ordering
import Orders
import RecordCore
package import RoomCore
import Store
import Tenants

/// What is left to do until a restaurant is ready for guests.
package struct Checklist: Equatable, Sendable {
  package enum Step: String, Sendable, CaseIterable {
    case restaurant, menu, tax, hours, service, payments, tables, staff, trial
  }

  package enum State: String, Sendable, CaseIterable { case open, done, skipped }

  /// Whether the desk shows it.
  package let isOpen: Bool
  /// All of them.
  package let steps: [Step: State]
}

/// What managers have said about their checklist.
struct StoredChecklist {
  let tenant: TenantID
  var isOpen = false
  /// Names of steps, also of those that only a later version knows.
  var done: [String] = []
  var skipped: [String] = []

  fileprivate mutating func set(_ step: Checklist.Step, to state: Checklist.State) {
    done = done.filter { $0 != step.rawValue } + (state == .done ? [step.rawValue] : [])
    skipped = skipped.filter { $0 != step.rawValue } + (state == .skipped ? [step.rawValue] : [])
  }

  fileprivate func state(of step: Checklist.Step) -> Checklist.State {
    done.contains(step.rawValue) ? .done : skipped.contains(step.rawValue) ? .skipped : .open
  }
}

extension SetupService {
  package func checklist(of tenant: TenantID) async throws -> Checklist {
    try await directory.store.readRecords { try $0.checklist(from: $0.storedChecklist(of: tenant)) }
  }

  package func changeChecklist(of tenant: TenantID, _ request: ChecklistRequest) async throws -> Checklist {
    try await directory.write(tenant) { records in
      var stored = try records.storedChecklist(of: tenant)
      stored.isOpen = request.isOpen ?? stored.isOpen
      for (step, state) in request.steps { stored.set(step, to: state) }
      try records.insert(stored, onConflict: .update)
      return try records.checklist(from: stored)
    }
  }
}

extension RecordTransaction {
  func storedChecklist(of tenant: TenantID) throws -> StoredChecklist {
    try select(StoredChecklist.self, "WHERE tenant = $1", tenant).first ?? StoredChecklist(tenant: tenant)
  }

  /// What the records show to be done is done, whatever managers have said.
  fileprivate func checklist(from stored: StoredChecklist) throws -> Checklist {
    let tenant = stored.tenant
    let (settings, menu) = try (settings(of: tenant), menu(tenant, withDishes: false))
    func isDone(_ step: Checklist.Step) throws -> Bool {
      switch step {
      case .restaurant: settings.timeZone != nil
      case .menu: try !run("SELECT tenant FROM menus WHERE tenant = $1 AND dishes <> '[]'", tenant).isEmpty
      case .tax: menu.map { !$0.charges.tax.isNone || !$0.includedTaxes.isEmpty } ?? false
      case .hours: !settings.openingHours.isEmpty
      case .service: settings.service.isCustomized
      case .payments: try !paymentSettings(of: tenant).ways.isEmpty
      case .tables: try hasTables(tenant)
      case .staff: try staff(of: tenant).count > 1
      case .trial: try !run("SELECT tenant FROM orders WHERE tenant = $1 LIMIT 1", tenant).isEmpty
      }
    }
    var steps: [Checklist.Step: Checklist.State] = [:]
    for step in Checklist.Step.allCases { steps[step] = try isDone(step) ? .done : stored.state(of: step) }
    return Checklist(isOpen: stored.isOpen, steps: steps)
  }
}

extension StoredChecklist: StoredRecord {
  enum Column: Int, TableColumn {
    case tenant, isOpen, done, skipped
  }

  static let sqlTable = Table<Column>("checklists", key: [.tenant])

  func value(of column: Column) -> any ColumnValue {
    switch column {
    case .tenant: tenant
    case .isOpen: isOpen
    case .done: done
    case .skipped: skipped
    }
  }

  init(_ row: Row<Column>) throws {
    try self.init(tenant: row[.tenant], isOpen: row[.isOpen], done: row[.done], skipped: row[.skipped])
  }
}
