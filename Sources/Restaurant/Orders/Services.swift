package import RecordCore

/// The records of collaborative orders: their rooms' reports, their deadlines, and what is deleted after their end.
/// `CollaborativeOrders` joins them with their rooms.
package struct CartService: Sendable { let directory: Directory }

/// Placed orders: what the kitchen gets.
package struct OrderService: Sendable { let directory: Directory }

/// Where and when orders are wanted.
package struct FulfilmentService: Sendable { let directory: Directory }

/// Invitations to orders, and the codes of tables.
package struct InvitationService: Sendable { let directory: Directory }

/// Parties at tables.
package struct SittingService: Sendable { let directory: Directory }

/// Bills. `Payments` joins them with payment providers.
package struct BillService: Sendable { let directory: Directory }

/// Invoices and credit notes.
package struct InvoiceService: Sendable { let directory: Directory }

extension Directory {
  package var carts: CartService { CartService(directory: self) }
  package var orders: OrderService { OrderService(directory: self) }
  package var fulfilment: FulfilmentService { FulfilmentService(directory: self) }
  package var invitations: InvitationService { InvitationService(directory: self) }
  package var sittings: SittingService { SittingService(directory: self) }
  package var bills: BillService { BillService(directory: self) }
  package var invoices: InvoiceService { InvoiceService(directory: self) }
}
