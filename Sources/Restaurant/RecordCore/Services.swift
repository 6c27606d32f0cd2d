/// How often guests and customers may do something.
package struct QuotaService: Sendable { let directory: Directory }

/// The event log that streams read.
package struct EventService: Sendable { let directory: Directory }

extension Directory {
  package var quotas: QuotaService { QuotaService(directory: self) }
  package var events: EventService { EventService(directory: self) }
}
