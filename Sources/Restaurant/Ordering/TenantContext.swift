/// A tenant's settings for orders, as they were when a decision was made.
public struct TenantContext: Sendable, Equatable {
  public var currency: Currency
  public var limits: OrderLimits
  public var editing: EditingRule
  /// How long an order may be unchanged before it expires. Shorter frees memory and tables sooner; longer lets a family
  /// finish tomorrow.
  public var idleLimit: Duration
  /// How long after its start an order expires in any case; nil: never.
  public var deadlineAfterStart: Duration?
  /// How phone numbers are read.
  public var phoneRule: PhoneRule
  /// Nil: no menu, so clients set names and prices.
  public var menu: Menu?
  /// Nil while the restaurant takes orders.
  public var closure: Closure?
  /// Whether the tenant has a record or a menu, and so expects its orders at its desk.
  public var hasRecords = false

  public init(
    currency: Currency = .inr, limits: OrderLimits = OrderLimits(), editing: EditingRule = .everyone,
    idleLimit: Duration = .seconds(24 * 3600), deadlineAfterStart: Duration? = nil,
    phoneRule: PhoneRule = .tenDigits, menu: Menu? = nil
  ) {
    self.currency = currency
    self.limits = limits
    self.editing = editing
    self.idleLimit = idleLimit
    self.deadlineAfterStart = deadlineAfterStart
    self.phoneRule = phoneRule
    self.menu = menu
  }
}
