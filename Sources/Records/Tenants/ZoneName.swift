import FoundationEssentials

/// Names of time zones. Pages show a restaurant's times, so browsers must know its zone.
enum ZoneName {
  /// Browsers know the names of the IANA database. Foundation also takes offsets such as `GMT+5:30`, and any file
  /// beside the zones, such as `posix/Asia/Kolkata` and `localtime`.
  static func isKnownToBrowsers(_ name: String) -> Bool {
    let parts = name.split(separator: "/", omittingEmptySubsequences: false)
    let isPlace = parts.count > 1 && areas.contains(parts[0]) && parts.allSatisfy { $0.first?.isLetter == true }
    return (isPlace || withoutArea.contains(name[...])) && TimeZone(identifier: name) != nil
  }

  private static let areas = Set(
    "Africa America Antarctica Arctic Asia Atlantic Australia Brazil Canada Chile Etc Europe Indian Mexico Pacific US"
      .split(separator: " "))

  private static let withoutArea = Set(
    """
    CET CST6CDT Cuba EET EST EST5EDT Egypt Eire GB GB-Eire GMT GMT+0 GMT-0 GMT0 Greenwich HST Hongkong Iceland Iran \
    Israel Jamaica Japan Kwajalein Libya MET MST MST7MDT NZ NZ-CHAT Navajo PRC PST8PDT Poland Portugal ROC ROK \
    Singapore Turkey UCT UTC Universal W-SU WET Zulu
    """.split(separator: " "))
}
