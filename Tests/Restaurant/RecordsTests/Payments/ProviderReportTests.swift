import Ordering
import Spreadsheets
import Testing

@testable import BackOffice
@testable import RecordTypes

@Suite("Reports that people download from payment providers")
struct ProviderReportTests {
  private typealias Line = ProviderReport.Line

  private func lines(_ text: String, of provider: PaymentMethod = .razorpay) throws(RecordRejection) -> [Line] {
    try ProviderReport(Array(text.utf8), of: provider).lines
  }

  @Test("a note with a longer key is not the payment's mark", arguments: ["stonepot_payments", "stonepot_payment_old"])
  func longerKey(key: String) throws {
    let report = "id,amount,currency,notes\npay_1,1,INR,\(key)=2 stonepot_payment=payment-1"
    #expect(try lines(report).map(\.mark) == ["payment-1"])
  }

  @Test("a workbook is read like a text")
  func workbook() throws {
    let rows: [[TableCell]] = [
      [.text("Payments")], [.text("id"), .text("amount"), .text("fee"), .text("currency"), .text("status")],
      [.text("pay_1"), .number("289.5"), .number("6.83"), .text("INR"), .text("captured")],
    ]
    let report = try ProviderReport(WorkbookFile.make(sheet: "December", rows), of: .razorpay)
    let line = try #require(report.lines.first)
    #expect(report.lines.count == 1 && line.kind == .payment && line.id == "pay_1" && line.row == 3)
    #expect(line.amount.minorUnits == 28950 && line.fees.first?.minorUnits == 683 && !report.hasBoth)
  }

  @Test("a workbook that is too long says so")
  func tooLong() {
    let rows =
      [[TableCell.text("id"), .text("amount"), .text("currency")]]
      + Array(repeating: [TableCell.text("pay_1"), .number("1"), .text("INR")], count: 20_005)
    #expect { try ProviderReport(WorkbookFile.make(sheet: "December", rows), of: .razorpay) } throws: { error in
      let message = (error as? RecordRejection)?.message ?? ""
      return message.hasPrefix("the sheet December was not read") && message.contains("rows") && message.contains("CSV")
    }
  }

  @Test("what the guest has paid counts, and not what the provider has converted it to")
  func currencies() throws {
    let line = try #require(
      try lines(
        """
        reporting_category,source_id,payment_intent_id,gross,fee,currency,customer_facing_amount,customer_facing_currency
        refund,re_1,pi_1,-3.20,0.00,usd,(289.50),inr
        """, of: .stripe
      ).first)
    #expect(line.kind == .refund && line.id == "re_1" && line.payment == "pi_1")
    #expect(line.amount.minorUnits == 28950 && line.currency == .inr && line.feeCurrency.code == "USD")
  }

  @Test("lines that are not about payments need no amounts")
  func otherLines() throws {
    let found = try lines("id;amount;currency\n\npay_1;1.099,00;INR\nTotal;about 1.099;\n")
    #expect(found.map(\.row) == [3, 4] && found.map(\.amount.minorUnits) == [109_900, 0])
  }

  @Test(
    "a report that cannot be compared is refused with the reason",
    arguments: [
      ("name,price\nDal,249.50\n", "the file has no row with headings such as: id, amount, currency"),
      ("amount,currency\n1.00,INR\n", "the report has no column id: choose all columns when you download it"),
      (
        "id,amount,currency\npay_1,1.099,INR\n",
        "row 2 has the amount 1.099, which is unclear: save the report with two decimals"
      ),
    ])
  func refused(text: String, reason: String) {
    #expect(throws: RecordRejection(.invalidField, reason)) { try lines(text) }
  }
}
