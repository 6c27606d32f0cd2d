import BackOffice
package import JSONText
package import Ordering
package import RecordTypes
package import RoomCore

/// What a conversation has established: the customer, the circle, the order.
package struct OrderState: Sendable, Equatable {
  package struct Customer: Sendable, Equatable {
    package var name: String?
    package var phone: PhoneNumber
    package var email: String?
    package var deliveryAddress: Address?
    /// When the customer confirmed their number; nil if they have not yet.
    package var confirmedAt: Timestamp?
    /// For undoing, if the number was misheard. It is stored, but not shown.
    var capture: CustomerCapture?
  }

  package struct CircleNote: Sendable, Equatable {
    package var id: String
    package var name: String
  }

  package struct OrderNote: Sendable, Equatable {
    package var id: String
    package var circle: String
    /// The customer's participant id in the order.
    package var participant: ParticipantID
    package var status: String

    var isRunning: Bool { OrderStatus(rawValue: status)?.isTerminal == false }
  }

  package enum Change: Sendable, Equatable {
    case customer(Customer)
    case circle(CircleNote)
    case order(OrderNote)
    case orderStatus(String, of: String)
  }

  package var customer: Customer?
  package var circle: CircleNote?
  package var order: OrderNote?

  package init() {}

  package mutating func apply(_ change: Change) {
    switch change {
    case .customer(let customer):
      // Circle and order belonged to the previous customer.
      if let known = self.customer, known.phone != customer.phone { (circle, order) = (nil, nil) }
      self.customer = customer
    case .circle(let circle): self.circle = circle
    case .order(let order): self.order = order
    case .orderStatus(let status, let id): if order?.id == id { order?.status = status }
    }
  }

  // MARK: As JSON

  /// As it is stored.
  package var text: String { JSONWriter.text { write(to: &$0, capture: customer?.capture) } }

  package func write(to writer: inout JSONWriter) { write(to: &writer, capture: nil) }

  private func write(to writer: inout JSONWriter, capture: CustomerCapture?) {
    writer.beginObject()
    writer.field("capture", capture)
    writer.nullable("customer", customer) { writer, customer in writer.customer(customer) }
    writer.nullable("circle", circle) { writer, circle in
      writer.field("id", circle.id)
      writer.field("name", circle.name)
    }
    writer.nullable("order", order) { writer, order in
      writer.field("id", order.id)
      writer.field("circleId", order.circle)
      writer.field("participantId", order.participant.value)
      writer.field("status", order.status)
    }
    writer.endObject()
  }

  /// - Parameter phone: the customer's.
  package init(text: String, phone: PhoneNumber?) throws(JSONError) {
    let tree = try JSONTree(parsing: Array(text.utf8))
    if let phone {
      let known = tree["customer"]
      var address: Address?
      if let parts = known?["deliveryAddress"] { address = Address(parts) }
      var confirmedAt: Timestamp?
      if case .number(let number)? = known?["confirmedAt"] {
        confirmedAt = number.integer.map { Timestamp(millis: $0) }
      }
      customer = Customer(
        name: known?["name"]?.text, phone: phone, email: known?["email"]?.text, deliveryAddress: address,
        confirmedAt: confirmedAt)
      customer?.capture = try JSONReader.read(Array(text.utf8)) { reader throws(JSONError) in
        try reader.storedObject { state throws(JSONError) -> CustomerCapture? in try state.optional("capture") }
      }
    }
    if let id = tree["circle"]?["id"]?.text {
      circle = CircleNote(id: id, name: tree["circle"]?["name"]?.text ?? "")
    }
    if let order = tree["order"], let id = order["id"]?.text {
      self.order = OrderNote(
        id: id, circle: order["circleId"]?.text ?? "", participant: ParticipantID(order["participantId"]?.text ?? ""),
        status: order["status"]?.text ?? "")
    }
  }
}

extension Address {
  /// The text fields; nil if there are none.
  init?(_ parts: JSONTree) {
    self.init(
      street: parts["street"]?.text, apartment: parts["apartment"]?.text, city: parts["city"]?.text,
      state: parts["state"]?.text, pincode: parts["pincode"]?.text, landmark: parts["landmark"]?.text)
    if self == Address() { return nil }
  }
}

extension JSONWriter {
  /// Unknown fields are written as null.
  mutating func customer(_ customer: OrderState.Customer) {
    nullable("name", customer.name)
    field("phone", customer.phone.text)
    nullable("email", customer.email)
    nullable("deliveryAddress", customer.deliveryAddress) { writer, address in
      for (name, value) in address.parts { writer.field(name, value) }
    }
    key("confirmedAt")
    if let confirmedAt = customer.confirmedAt { integer(confirmedAt.millis) } else { null() }
  }

  fileprivate mutating func nullable<Value>(
    _ key: StaticString, _ value: Value?, _ fields: (inout JSONWriter, Value) -> Void
  ) {
    guard let value else { return nullable(key, nil) }
    object(key) { fields(&$0, value) }
  }

  private mutating func nullable(_ key: StaticString, _ value: String?) {
    self.key(key)
    if let value { string(value) } else { null() }
  }
}
