import ArgumentParser
import BackOffice
import Ordering
import RecordCore
import Server
import Store

struct RewritePhones: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "phones", abstract: "Convert all phone numbers for another --phone.",
    discussion: """
      Customers are found by their stored numbers. For E.164 a country code is added to ten digits, for ten digits it is \
      removed. No server may be using the store.

      Example: stonepot store phones --to e164 --country-code 91 --store sqlite:data/stonepot.sqlite
      """)

  @OptionGroup var storeOptions: StoreOption

  @Option(help: ArgumentHelp("The new form, as for --phone: ten-digits or e164.", valueName: "form"))
  var to: String

  @Option(help: ArgumentHelp("The country code of numbers with ten digits, such as 91.", valueName: "digits"))
  var countryCode: String

  func validate() throws {
    guard PhoneForm(option: to) != nil else { throw ValidationError("--to must be ten-digits or e164") }
    guard (1...3).contains(countryCode.utf8.count), countryCode.utf8.allSatisfy({ 0x30...0x39 ~= $0 }),
      !countryCode.hasPrefix("0")
    else { throw ValidationError("--country-code must have 1 to 3 digits, as 91") }
  }

  func run() async throws {
    guard let form = PhoneForm(option: to) else { preconditionFailure("\(to) was validated") }
    try await storeOptions.locate().withStore(mode: .exclusive, takesLong: true) { store in
      let directory = Directory(store: store, now: { WallClock().now() }, makeID: randomName)
      let count = try await directory.personalData.rewritePhones(to: form, countryCode: countryCode)
      print("customers whose number has the form \(to): \(count.found)")
      guard count.lost > 0 else { return }
      print(
        "not found with --phone \(to), as they are of another country or have a customer under the new number: "
          + "\(count.lost)")
    }
  }
}

extension PhoneForm {
  private static let options = ["ten-digits": PhoneForm.tenDigits, "e164": .e164]

  /// - Parameter option: a value of `--phone`.
  init?(option: String) {
    guard let form = Self.options[option.lowercased()] else { return nil }
    self = form
  }

  /// The value for `--phone`.
  var option: String { self == .e164 ? "e164" : "ten-digits" }
}
