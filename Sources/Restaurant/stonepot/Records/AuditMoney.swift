import ArgumentParser
import BackOffice
import Billing
import Foundation
import Ordering
import RecordCore
import RecordTypes
import RoomCore
import Server
import Store

struct AuditMoney: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "audit", abstract: "Check that the money of all orders adds up, and agrees with providers' reports.",
    discussion: """
      Reads all bills and invoices, and changes nothing. Reports are tables (CSV or Excel) from Stripe's and Razorpay's dashboards; \
      docs/operate/payments.md says which.

      Example: stonepot records audit --store sqlite:data/stonepot.sqlite --stripe-report december.csv

      Exit codes: 0 everything adds up; 1 there are findings, one per line; 2 the store or a report cannot be read; \
      64 wrong usage.
      """)

  @OptionGroup var storeOptions: StoreOption

  @Option(help: ArgumentHelp("Only this tenant's bills and invoices.", valueName: "id"))
  var tenant: String?

  @Option(
    help: ArgumentHelp("Only bills and invoices from this day on, in UTC.", valueName: "yyyy-mm-dd"),
    transform: startOfDay)
  var from: Timestamp?

  @Option(help: ArgumentHelp("Only those up to the end of this day.", valueName: "yyyy-mm-dd"), transform: startOfDay)
  var to: Timestamp?

  @Option(
    help: ArgumentHelp("A report from Stripe. For several, repeat the option.", valueName: "file"), completion: .file())
  var stripeReport: [String] = []

  @Option(
    help: ArgumentHelp("A report from Razorpay. For several, repeat the option.", valueName: "file"),
    completion: .file())
  var razorpayReport: [String] = []

  func validate() throws {
    if let from, let to, to < from { throw ValidationError("--to must not be before --from") }
  }

  func run() async throws {
    let period = (from ?? Range.always.lowerBound)..<(to?.advanced(by: .seconds(86400)) ?? Range.always.upperBound)
    try await endWithFindings {
      var audit = MoneyCheck()
      try audit.add(stripeReport, of: .stripe)
      try audit.add(razorpayReport, of: .razorpay)
      try await storeOptions.locate().withStore(takesLong: true) { store in
        guard try await store.hasCurrentRecords() else {
          throw StartFailure(
            message: "the store has no records yet, or an earlier program's: start a server on it once to upgrade it")
        }
        try await audit.run(
          Directory(store: store, now: WallClock().now, makeID: randomName), tenant.map { TenantID($0) }, in: period)
      }
      for line in audit.summary { print(line) }
      return audit.findings
    }
  }
}

private func startOfDay(_ text: String) throws -> Timestamp {
  let format = Date.ISO8601FormatStyle().year().month().day()
  // The parser takes 30 February for a day in March.
  guard let date = try? format.parse(text), format.format(date) == text, date.timeIntervalSince1970 >= 0 else {
    throw ValidationError("a day must be written like 2026-12-31")
  }
  return Timestamp(millis: Int64(date.timeIntervalSince1970) * 1000)
}

/// What is found in all bills and invoices.
private struct MoneyCheck {
  private(set) var findings = 0
  private var bills = 0
  private var papers = (invoices: 0, creditNotes: 0)
  private var comparisons: [(method: PaymentMethod, reports: ReportComparison)] = []
  /// By currency and account.
  private var totals: [Currency: [String: Money]] = [:]
  /// Payments that were made with providers' test keys.
  private var tests = 0

  mutating func add(_ files: [String], of method: PaymentMethod) throws {
    guard !files.isEmpty else { return }
    let reports = try files.map { file in
      do {
        return try ProviderReport(Array(try Data(contentsOf: URL(fileURLWithPath: file))), of: method)
      } catch let rejection as RecordRejection {
        throw StartFailure(message: "\(file): \(rejection.message)")
      } catch {
        throw StartFailure(message: "\(file) cannot be read: \(error.localizedDescription)")
      }
    }
    comparisons.append((method, ReportComparison(reports, of: method)))
  }

  mutating func run(_ directory: Directory, _ tenant: TenantID?, in period: Range<Timestamp>) async throws {
    var last = ""
    while true {
      let page = try await directory.audits.bills(of: tenant, in: period, after: last)
      guard let end = page.last else { break }
      for audited in page { check(audited) }
      last = end.bill.id
    }
    let invoices = try await directory.audits.invoices(of: tenant, in: period)
    papers = (invoices.invoices, invoices.creditNotes)
    for line in invoices.faults { find(line) }
    if let tenant, period == .always, bills == 0, papers == (0, 0), findings == 0 {
      throw StartFailure(message: "there are no bills of a tenant \(tenant)")
    }
    for line in comparisons.flatMap(\.reports.missing) { find(line) }
  }

  private mutating func check(_ audited: AuditedBill) {
    let bill = audited.bill
    bills += 1
    for fault in audited.faults + audited.troubles { find("order \(bill.id): \(fault)") }
    for chore in audited.chores { print("to do at the desk for order \(bill.id): \(chore)") }
    tests += bill.payments.count { $0.isTest && $0.status == .paid }
    for index in comparisons.indices {
      for fault in comparisons[index].reports.compare(bill) { find("order \(bill.id): \(fault)") }
    }
    for entry in bill.entries {
      let account = if case .person = entry.account { "guests" } else { entry.account.text }
      totals[bill.currency, default: [:]][account, default: .zero] += entry.amount
    }
  }

  private mutating func find(_ line: String) {
    findings += 1
    print(line)
  }

  var summary: [String] {
    var table = TextTable(("ACCOUNT", .left), ("TOTAL", .right))
    for (currency, accounts) in totals.sorted(by: { $0.key.code < $1.key.code }) {
      for (account, sum) in accounts.sorted(by: { $0.key < $1.key }) { table.add(account, currency.text(of: sum)) }
    }
    let compared = comparisons.map { method, reports in
      "\(method.rawValue): \(reports.foundCount) of \(reports.lineCount) lines are about payments and refunds of these bills"
    }
    let tested = tests == 0 ? [] : ["payments in test mode, which are no real money: \(tests)"]
    let issued = papers == (0, 0) ? [] : ["invoices: \(papers.invoices), credit notes: \(papers.creditNotes)"]
    return table.lines + tested + compared + issued + ["bills: \(bills), findings: \(findings)"]
  }
}
