package import RecordCore

/// Customers and the links to their own page.
package struct CustomerService: Sendable { let directory: Directory }

/// Circles and their members.
package struct CircleService: Sendable { let directory: Directory }

extension Directory {
  package var customers: CustomerService { CustomerService(directory: self) }
  package var circles: CircleService { CircleService(directory: self) }
}
