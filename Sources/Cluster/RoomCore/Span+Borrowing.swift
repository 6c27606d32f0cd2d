extension Span where Element: ~Copyable {
  /// Visits the elements in place. A `for` loop copies each one, and so retains and releases all of its fields.
  @inlinable @inline(__always)
  public func borrowEach(_ body: (borrowing Element) -> Void) {
    for index in indices { body(self[index]) }
  }
}
