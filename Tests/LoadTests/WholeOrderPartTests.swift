import Load
import Testing

@Suite("Parts of the load of whole orders")
struct WholeOrderPartTests {
  @Test("guests order no dish or option that is sold out, and choose what a dish requires")
  func menu() throws {
    let options = #""options":[{"group":"Raita","name":"plain"}],"quantity":1"#
    let plain = ["Dal", "Naan", "Rice"].map { #"{"dishName":"\#($0)","quantity":1}"# }
    let sized = ["Half", "Full"].map { #"{"dishName":"Biryani",\#(options),"size":"\#($0)"}"# }
    #expect(try OrderMenu(json: OrderMenu.usual).items == plain + sized)
    let none =
      #"{"dishes":[{"name":"A","optionGroups":[{"name":"G","min":1,"options":[{"name":"o","available":false}]}]}]}"#
    #expect(try OrderMenu(json: Array(none.utf8)).items == [])
  }

  @Test("a stream may be split at any byte, and the id of an incomplete event does not count")
  func stream() throws {
    let bytes = Array("retry: 1\n\n:\n\nid: a\nevent: one\ndata: {}\r\n\r\nid: b\nevent: two\ndata: {".utf8)
    for split in 0...bytes.count {
      var stream = ServerSentEvents()
      let events = try stream.read(bytes[..<split]) + stream.read(bytes[split...])
      #expect(events.map(\.name) == ["one"] && events.first?.data == Array("{}".utf8))
      #expect(stream.lastID == "a")
    }
  }

  @Test("the search ends within a tenth of the highest rate", arguments: [0.5, 3, 10, 137], [true, false])
  func search(ceiling: Double, showsInLatency: Bool) {
    var search = RateSearch(p99Millis: 100)
    var next: Double? = 10
    while let rate = next {
      let isSlow = rate > ceiling
      search.note(
        rate: rate, p99Millis: isSlow && showsInLatency ? 101 : 100,
        shownPerSecond: isSlow && !showsInLatency ? 0 : rate,
        hasErrors: false)
      next = search.next
    }
    #expect(search.highestRate.map { (ceiling / 1.1...ceiling).contains($0) } ?? (ceiling < 1))
  }
}
