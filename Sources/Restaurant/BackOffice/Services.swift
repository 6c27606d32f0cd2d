package import RecordCore

/// Checks that bills and invoices add up.
package struct AuditService: Sendable { let directory: Directory }

/// Sales reports.
package struct ReportService: Sendable { let directory: Directory }

/// Exports and erases customers' data, and changes their phone numbers.
package struct PersonalDataService: Sendable { let directory: Directory }

/// Agents' sessions and the results of their calls.
package struct ConversationService: Sendable { let directory: Directory }

/// Set-up links, the restaurants that they create, and their checklists.
package struct SetupService: Sendable { let directory: Directory }

/// Each tenant's hourly work.
package struct MaintenanceService: Sendable { let directory: Directory }

/// The statistics that a cluster's processes share.
package struct ProcessService: Sendable { let directory: Directory }

extension Directory {
  package var audits: AuditService { AuditService(directory: self) }
  package var reports: ReportService { ReportService(directory: self) }
  package var personalData: PersonalDataService { PersonalDataService(directory: self) }
  package var conversations: ConversationService { ConversationService(directory: self) }
  package var setup: SetupService { SetupService(directory: self) }
  package var maintenance: MaintenanceService { MaintenanceService(directory: self) }
  package var processes: ProcessService { ProcessService(directory: self) }
}
