package import RoomCore

extension Timestamp {
  package init(utcDay: Int64) { self.init(millis: utcDay * 86_400_000) }

  /// Days since 1970.
  package var utcDay: Int64 { millis / 86_400_000 }
}

extension Range<Timestamp> {
  package static let always = Timestamp(millis: 0)..<Timestamp(millis: .max)
}
