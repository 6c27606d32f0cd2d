package import Ordering

extension Currency {
  private static let withoutDecimals: Set<String> = [
    "BIF", "CLP", "DJF", "GNF", "JPY", "KMF", "KRW", "MGA", "PYG", "RWF", "VND", "VUV", "XAF", "XOF", "XPF",
  ]
  private static let withThreeDecimals: Set<String> = ["BHD", "JOD", "KWD", "OMR", "TND"]

  /// A currency as payment providers count it, mostly in its smallest unit. A tenant may use fewer decimals, as for whole
  /// rupees.
  ///
  /// - Parameter code: in any case.
  package init(atProviders code: String) {
    let code = code.uppercased()
    self.init(
      code: code, minorDigits: Self.withoutDecimals.contains(code) ? 0 : Self.withThreeDecimals.contains(code) ? 3 : 2)
  }
}
