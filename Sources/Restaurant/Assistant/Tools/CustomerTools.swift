import Customers
import JSONText
import Ordering
import Orders
import RecordTypes

extension Tool {
  /// Released agents rely on its name, description and parameters.
  static let captureCustomerInfo = Tool(
    "capture_customer_info", title: "Capture customer information", "Store customer information when provided...",
    parameters: [
      Parameter("name", .text(), "Customer full name", isRequired: true),
      Parameter(
        "phone", .phone(), "Phone number as string of exactly 10 digits (e.g., \"9876543210\")", isRequired: true),
      Parameter("email", .text(most: 300), "Customer email address (optional)"),
      Parameter("deliveryAddress", Address.parameter, "Delivery address details (optional)"),
    ],
    answers: [
      Parameter("customer", .object([])), Parameter("customerId", .text()), Parameter("isNewCustomer", .flag),
      Parameter("phoneReadBack", .text(most: 400), "The phone number, to be read back digit by digit"),
    ],
    effect: .changes
  ) { call in
    let name = call.required(call.text("name"), "name")
    let phone = call.required(try await call.phone("phone"), "phone")
    let address = call.arguments["deliveryAddress"].flatMap { Address($0) }
    let change = CustomerChange(name: name, email: call.text("email"), deliveryAddress: address)
    try change.check()
    let kept = try await call.passToOrder(name: name.trimmed, phone: phone, address: address)
    // Anybody can say any number on a page. So a guest neither sees nor changes that customer.
    let stored =
      call.services.guest == nil ? try await call.directory.customers.upsert(call.tenant, phone, change) : nil
    let noted = OrderState.Customer(
      name: stored?.customer.name ?? name.trimmed, phone: phone, email: stored?.customer.email,
      deliveryAddress: stored?.customer.deliveryAddress ?? address, confirmedAt: call.services.now())
    var outcome = ToolOutcome(
      .done("saved", "Customer info saved: \(noted.name ?? name)") { writer in
        writer.object("customer") { $0.customer(noted) }
        if let stored {
          writer.field("customerId", stored.customer.id)
          writer.field("isNewCustomer", stored.isNew)
        }
        writer.field("phoneReadBack", phone.readBack)
      }, .customer(noted))
    if let kept { outcome.changes.append(.order(kept)) }
    return outcome
  }
}

extension ToolCall {
  /// Gives the conversation's order of guests its contact. That order is not a customer's, so it stays with the
  /// conversation when a number is corrected.
  ///
  /// - Returns: the order that stays.
  fileprivate func passToOrder(name: String, phone: PhoneNumber, address: Address?) async throws -> OrderState
    .OrderNote?
  {
    let isAnother = isShared && state.customer.map { $0.phone != phone } == true
    guard let seat, !isAnother else { return nil }
    let isOnPage = services.guest != nil
    guard let view = isOnPage ? try await join(seat) : try await orders.view(from: seat),
      isOnPage || !view.state.status.isTerminal
    else { return nil }
    let contact = Contact(name: name, phone: phone, address: address)
    try await becomeContact(contact, of: try await rename(seat, to: name, in: view), seat)
    return state.order
  }
}
