/// The statuses of an order that the driver uses.
enum OrderStatus: String, CaseIterable {
  case pending, confirmed, preparing, ready, delivered

  /// Nil after the last one.
  var next: OrderStatus? {
    switch self {
    case .pending: .confirmed
    case .confirmed: .preparing
    case .preparing: .ready
    case .ready: .delivered
    case .delivered: nil
    }
  }
}

/// An order that the server has confirmed.
struct KnownOrder: Equatable {
  var id: String
  var customer: Int
  var status: OrderStatus
}

/// A request to the records. Customers and circles are given by number.
enum DirectoryAction: Equatable {
  /// Before the run, when it is not known whether the customer exists.
  case register(customer: Int)
  case makeCircle(number: Int)
  case getCustomer(Int)
  /// - atLeast: the number of orders placed before the request, at most one page.
  case orderHistory(customer: Int, atLeast: Int)
  case getCircle(Int)
  case customerCircles(customer: Int)
  case rename(customer: Int, name: String)
  case placeOrder(customer: Int)
  case advance(KnownOrder, to: OrderStatus)
  case ordersByStatus(OrderStatus)
  case invite(customer: Int, circle: Int)
  case remove(customer: Int, circle: Int)

  /// The operation that it counts as; nil if it is not part of the mix.
  var operation: DirectoryOperation? {
    switch self {
    case .register, .makeCircle: nil
    case .getCustomer: .getCustomer
    case .orderHistory: .orderHistory
    case .getCircle: .getCircle
    case .customerCircles: .customerCircles
    case .rename: .upsertCustomer
    case .placeOrder: .createOrder
    case .advance: .changeStatus
    case .ordersByStatus: .ordersByStatus
    case .invite, .remove: .changeMembers
    }
  }

  /// The valid HTTP statuses of the response.
  var statuses: ClosedRange<Int> {
    switch self {
    case .register: 200...201
    case .makeCircle, .placeOrder: 201...201
    default: 200...200
    }
  }
}
