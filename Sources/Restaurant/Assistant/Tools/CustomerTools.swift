import BackOffice
import Billing
import Customers
import JSONText
import Ordering
import Orders
import RecordCore
import RecordTypes
import RoomCore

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
    var change = CustomerChange(name: name, email: call.text("email"), deliveryAddress: address)
    try change.check()
    let earlier = call.earlierCapture(ofName: name, phone: phone)
    if let (wrong, said) = earlier, wrong != phone, CustomerCapture.isSameName(said.name, name) {
      (change.email, change.deliveryAddress) = (change.email ?? said.email, address ?? said.address)
    }
    let (cart, orderAdvice) = try await call.leaveEarlierNumber(for: phone, isCorrection: earlier != nil)
    let kept = try await call.passToOrder(name: name.trimmed, phone: phone, address: address)
    // Anybody can say any number on a page. So a guest neither sees nor changes that customer.
    let stored =
      call.services.guest == nil
      ? try await call.directory.conversations.capture(call.tenant, phone, change, after: earlier, correcting: cart)
      : nil
    let noted = OrderState.Customer(
      name: stored?.customer.name ?? name.trimmed, phone: phone, email: stored?.customer.email,
      deliveryAddress: stored?.customer.deliveryAddress ?? address, confirmedAt: call.services.now(),
      capture: stored?.capture)
    let isUndone = earlier.map { $0.phone != phone } ?? false
    let advice = [
      isUndone ? "The earlier number's name and address are as before." : nil,
      isUndone && call.state.order == nil
        ? "If you have called set_dietary_note, call it again, and tell the staff." : nil, orderAdvice,
      stored?.capture.hasRenamed == true
        ? "This number was saved under another name: read it back before you go on." : nil,
      address != nil && call.hasRunningCircleOrder(of: phone)
        ? "To deliver the current order there, call set_fulfilment with this deliveryAddress." : nil,
    ].compactMap(\.self).joined(separator: " ")
    var outcome = ToolOutcome(
      .done("saved", "Customer info saved: \(noted.name ?? name)" + (advice.isEmpty ? "" : ". \(advice)")) { writer in
        writer.object("customer") { $0.customer(noted) }
        if let stored {
          writer.field("customerId", stored.customer.id)
          writer.field("isNewCustomer", stored.isNew)
        }
        writer.field("phoneReadBack", phone.readBack)
      }, .customer(noted))
    if let kept = cart == nil ? kept : call.state.order { outcome.changes.append(.order(kept)) }
    return outcome
  }
}

extension ToolCall {
  /// The conversation's last capture, unless that was of another person.
  ///
  /// A correction has the same name and nearly the same number. Unless the connection serves several callers, the name is
  /// enough until a number has been used, and a near number if the earlier one was somebody else's. A near number alone is
  /// often a relative's.
  fileprivate func earlierCapture(
    ofName name: String, phone: PhoneNumber
  ) -> (phone: PhoneNumber, capture: CustomerCapture)? {
    guard let known = state.customer?.phone, let capture = state.customer?.capture else { return nil }
    let hasSameName = CustomerCapture.isSameName(capture.name, name)
    let isNear = known.text.count == phone.text.count && zip(known.text, phone.text).count { $0 != $1 } <= 2
    let isUsed = state.circle != nil || hasFinalOrder
    let isLikely = hasSameName && !isUsed || isNear && capture.hasRenamed
    let isSame = known == phone || hasSameName && isNear || isLikely && !isShared
    return isSame ? (known, capture) : nil
  }

  private var hasFinalOrder: Bool { state.order?.status == OrderStatus.finalized.rawValue }

  /// Takes the dishes that were repeated for another number out of the conversation's order.
  ///
  /// - Returns: the id of the order if it is final and can get the new number, and what the agent must know.
  fileprivate func leaveEarlierNumber(
    for phone: PhoneNumber, isCorrection: Bool
  ) async throws -> (cart: String?, advice: String?) {
    guard let known = state.customer?.phone, known != phone, !isShared, services.guest == nil else { return (nil, nil) }
    let staff =
      hasFinalOrder
      ? "The placed order keeps the earlier number and address. If they are wrong, refer the customer to the staff."
      : nil
    guard let seat, let view = try await orders.view(from: seat) else { return (nil, staff) }
    let repeated = view.state.items.filter { $0.isRepeated && $0.addedBy == seat.participant }
    if view.state.status.isTerminal {
      let isOwn = isCorrection && view.state.status == .finalized && view.state.owner == seat.participant
      let contact = try await directory.fulfilment.contact(in: seat.room, view.state, shownTo: seat.participant)
      return isOwn && repeated.isEmpty && !isStoredAddress(contact?.address) ? (view.order.id, nil) : (nil, staff)
    }
    for item in repeated { _ = try await perform(.removeItem(id: item.id), as: .guest(seat), variant: item.id) }
    return (
      nil,
      repeated.isEmpty
        ? nil
        : "The dishes that reorder had added were the other number's, and are removed. Ask again for the order's type."
    )
  }

  /// Once such an order has an address of its own, the one that is stored for the customer does not change it.
  fileprivate func hasRunningCircleOrder(of phone: PhoneNumber) -> Bool {
    seat == nil && state.customer?.phone == phone && state.order?.isRunning == true
  }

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
