import Gateway
import Load
import NIOPosix
import Outgoing
import Records
import RecordsTesting
import TestSupport
import Testing

/// The texts are model-labelled.
@Suite("Orders that people say or type, over HTTP", .timeLimit(.minutes(10)))
struct DictationRouteTests {
  private static let base = "/v1/tenants/t"
  private static let menu = """
    {"dishes":[{"id":"dal","name":"Dal Makhani","type":"veg","price":90,"aliases":["kaali daal"],
    "optionGroups":[{"name":"On top","options":[{"name":"ghee","price":20,"aliases":["toop"]}]}]},
    {"id":"tikka","name":"Paneer Tikka","type":"veg",
    "sizes":[{"name":"Half","price":150},{"name":"Full","price":280,"aliases":["jumbo"]}]}]}
    """

  @Test("aliases are stored, stay through changes of their dish, and are not in the guests' page")
  func aliases() async throws {
    try await withServer { server async throws in
      let call = Caller(connection: try await RawConnection.open(server.port))
      _ = try await call("PUT \(Self.base)/menu", Self.menu, status: 201)
      _ = try await call("PATCH \(Self.base)/menu/dishes/dal", #"{"available":false}"#)
      let change = #"{"aliases":["pt"],"sizes":[{"name":"Full","price":290}]}"#
      _ = try await call("PATCH \(Self.base)/menu/dishes/tikka", change)
      let dishes = try await call("GET \(Self.base)/menu")["dishes"]
      #expect(dishes[0]["aliases"][0] == "kaali daal" && dishes[1]["aliases"][0] == "pt")
      #expect(dishes[0]["optionGroups"][0]["options"][0]["aliases"][0] == "toop")
      #expect(dishes[1]["sizes"][1]["aliases"][0] == "jumbo" && dishes[1]["sizes"][0]["aliases"] == .missing)
      let page = try await call.connection.get("/at/t/").body
      #expect(page.contains("Dal Makhani") && !page.contains("aliases"))

      let many = Array(repeating: #""a""#, count: 51).joined(separator: ",")
      for wrong in [#"["a, b"]"#, #"[" "]"#, "[1]", #""a""#, "[\(many)]"] {
        let changed = try await call("PATCH \(Self.base)/menu/dishes/dal", #"{"aliases":\#(wrong)}"#, status: 422)
        let put = try await call("PUT \(Self.base)/menu", Self.menu.replacing(#"["toop"]"#, with: wrong), status: 422)
        #expect([changed, put].allSatisfy { $0["detail"].string?.contains("aliases") == true })
      }
    }
  }

  @Test("a text is understood by the present menu, also in a room without an order and by a visitor")
  func understanding() async throws {
    try await withServer { server async throws in
      let call = Caller(connection: try await RawConnection.open(server.port))
      _ = try await call("PUT \(Self.base)/menu", Self.menu, status: 201)
      let entry = try await call("POST /v1/guests", #"{"guest":"the secret of a browser","tenantId":"t"}"#)
      let room = "/v1/rooms/\(try #require(entry["sessionId"].string))"
      let text = #"{"text":"two kaali daal with toop and a jumbo paneer tikka"}"#
      for base in [Self.base, room, "/v1/restaurants/t"] {
        let lines = try await call("POST \(base)/menu/understand", text)["lines"]
        #expect(lines[0]["dishId"] == "dal" && lines[0]["quantity"] == 2 && lines[0]["price"] == 110)
        #expect(lines[0]["options"][0]["group"] == "On top" && lines[1]["size"] == "Full")
        #expect(try await call("GET \(base)/menu/search?q=kaali+da")["dishIds"][0] == "dal")
        #expect(try await call("GET \(base)/speech")["transcription"].keys.isEmpty)
        #expect(try await call("POST \(base)/menu/transcribe", "OggS", status: 404)["code"] == "no_transcription")
      }
      _ = try await call("PATCH \(Self.base)/menu/dishes/dal", #"{"available":false}"#)
      #expect(try await call("POST \(room)/menu/understand", text)["unclear"][0]["reason"] == "sold_out")

      let long = String(repeating: "a", count: 501)
      _ = try await call("POST \(room)/menu/understand", #"{"text":"\#(long)"}"#, status: 422)
      _ = try await call("GET \(room)/menu/search?q=\(long)", status: 422)
      #expect(try await call("POST /v1/rooms/other/menu/understand", text, status: 404)["code"] == "order_not_found")
    }
  }

  @Test("recordings go to the operator's server with the menu's names, until an allowance is used up")
  func recordings() async throws {
    let (provider, path) = (try await Receiver.start(), "/v1/audio/transcriptions")
    var outgoing = OutgoingSettings()
    (outgoing.lookupThreads, outgoing.attemptLimit) = (1, patience)
    let client = try OutgoingClient(settings: outgoing, group: MultiThreadedEventLoopGroup.singleton)
    defer { client.stop() }
    let url = try OutgoingURL(parsing: provider.url(path))
    let named = TranscriptionServer(url: url, model: "small", key: "sk-1", recordingsPerDay: 12)
    try await withServer {
      $0.transcription = (named, { await client.send($0, isTrusted: true) })
      $0.gateway.knowsAddresses = true
    } _: { server async throws in
      let call = Caller(connection: try await RawConnection.open(server.port))
      _ = try await call("PUT \(Self.base)/menu", Self.menu, status: 201)
      let (visitor, staff) = ("POST /v1/restaurants/t/menu/transcribe", "POST \(Self.base)/menu/transcribe")

      provider.at(path, .answer(200, body: #"{"text":"One dal makhani. One dal makhani."}"#))
      #expect(try await call("\(visitor)?language=en-IN", "OggS sound")["text"] == "One dal makhani.")
      let sent = try #require(provider.requests.first)
      let form = String(decoding: sent.body, as: UTF8.self)
      #expect(sent.headers["authorization"] == "Bearer sk-1")
      for part in [
        "\"model\"\r\n\r\nsmall\r\n", "\"language\"\r\n\r\nen\r\n", "\"prompt\"\r\n\r\nDal Makhani, Paneer Tikka, ",
        "\"order.ogg\"\r\nContent-Type: audio/ogg\r\n\r\nOggS sound\r\n--",
      ] { #expect(form.contains(part), "\(form)") }

      // An address has three, and this one counts twice.
      provider.at(path, .answer(200, body: #"{"text":" you","usage":{"type":"duration","seconds":30.5}}"#))
      #expect(try await call(visitor, "OggS")["text"] == "")
      #expect(try await call(visitor, "OggS", status: 409)["code"] == "too_many_recordings")
      #expect(provider.requests.count == 2)

      provider.at(path, .answer(400, body: #"{"error":{"param":"file"}}"#))
      #expect(try await call(staff, "OggS", status: 422)["code"] == "invalid_audio")
      for fault in [.answer(400, body: #"{"error":{"param":"model"}}"#), .answer(200, body: "<html>"), .reset]
        as [Receiver.Behaviour]
      {
        provider.at(path, fault)
        #expect(try await call(staff, "OggS", status: 503)["code"] == "provider_unavailable")
      }
      // Without an answer, it counts as the longest that it can be.
      _ = try await call(staff, "OggS" + String(repeating: "a", count: 8 * 22_500), status: 503)
      #expect(try await call(staff, "OggS", status: 409)["code"] == "too_many_recordings")

      _ = try await call("PUT \(Self.base)", #"{"name":"T","guests":"invited"}"#, status: 201)
      #expect(try await call(visitor, "OggS", status: 403)["code"] == "no_guests")
      #expect(try await call("GET /v1/restaurants/t/speech")["transcription"].keys.isEmpty)
      _ = try await call(staff, "OggS" + String(repeating: "a", count: Recording.maxBytes), status: 413)
    }
    try await provider.stop()
  }
}
