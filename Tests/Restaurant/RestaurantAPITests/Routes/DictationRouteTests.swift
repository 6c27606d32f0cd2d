import Dictation
import Gateway
import Link
import Load
import NIOPosix
import Outgoing
import RecordsTesting
import RestaurantAPI
import RoomCore
import Synchronization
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
    // The transcription server's own timeout counts.
    var outgoing = OutgoingSettings()
    outgoing.attemptLimit = .zero
    let client = try OutgoingClient(settings: outgoing, group: MultiThreadedEventLoopGroup.singleton)
    let url = try OutgoingURL(parsing: provider.url(path))
    let named = TranscriptionServer(url: url, model: "small", key: "sk-1", recordingsPerDay: 12, timeout: patience)
    try await withServer {
      $0.transcription = (named, { await client.send($0, isTrusted: true) })
      $0.api.knowsAddresses = true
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

  /// Its tests answer in its place, so nothing is sent there.
  private static func unusedServer() throws -> TranscriptionServer {
    TranscriptionServer(
      url: try OutgoingURL(parsing: "http://127.0.0.1/"), model: "m", key: nil, recordingsPerDay: nil, timeout: patience
    )
  }

  @Test("the recordings of an address, or of all guests, leave places for the staff", arguments: [true, false])
  func places(knowsAddresses: Bool) async throws {
    let (named, answer) = (try Self.unusedServer(), Latch<Void>())
    let asked = Atomic(0)
    let send: Transcriber.Send = { _ in
      asked.add(1, ordering: .relaxed)
      _ = await answer.wait()
      return .failure(.timedOut)
    }
    try await withServer {
      ($0.transcription, $0.api.knowsAddresses) = ((named, send), knowsAddresses)
    } _: { server async throws in
      let call = Caller(connection: try await RawConnection.open(server.port))
      _ = try await call("PUT \(Self.base)/menu", Self.menu, status: 201)
      let (visitor, staff) = ("POST /v1/restaurants/t/menu/transcribe", "POST \(Self.base)/menu/transcribe")
      let (port, lines) = (server.port, Array(repeating: visitor, count: knowsAddresses ? 4 : 8) + [staff])
      try await withThrowingDiscardingTaskGroup { group in
        defer { answer.open() }
        for (number, line) in lines.enumerated() {
          group.addTask {
            _ = try await Caller(connection: try await RawConnection.open(port))(line, "OggS", status: 503)
          }
          try await eventually("a place") { asked.load(ordering: .relaxed) > number }
        }
        #expect(try await call(visitor, "OggS", status: 503)["code"] == "overloaded")
        let invented = try await call("POST /v1/restaurants/invented/menu/transcribe", "OggS", status: 404)
        #expect(invented["code"] == "menu_not_found")
      }
      #expect(try await call(visitor, "OggS", status: 503)["code"] == "provider_unavailable")
    }
  }

  @Test("with a token that names no tenant, a participant may send recordings only where a visitor may")
  func tokenWithoutTenant() async throws {
    let tokens = try await RoomTokens(secret: "a secret of at least 32 bytes, as it must be")
    let (named, operators) = (try Self.unusedServer(), "the operators' token of these tests")
    let adminToken = try AdminToken(operators)
    try await withServer {
      $0.transcription = (named, { _ in .failure(.timedOut) })
      ($0.gateway.tokens, $0.gateway.adminToken) = (tokens, adminToken)
    } _: { server async throws in
      func token(of tenant: TenantID?) async throws -> String {
        try await tokens.sign(
          participant: .init("asha"), room: try #require(.init("room")), tenant: tenant,
          expiresAt: TimeOfDay().now().advanced(by: .seconds(3600)))
      }
      let (own, open) = (try await token(of: TenantID("test")), try await token(of: nil))
      let call = Caller(connection: try await RawConnection.open(server.port))
      _ = try await call.bearing(operators)("PUT /v1/tenants/test", #"{"name":"T","guests":"invited"}"#, status: 201)
      _ = try await call.bearing(operators)("PUT /v1/tenants/test/menu", Self.menu, status: 201)
      _ = try await RoomClient.joined(server.port, RoomClient.path + "room?token=\(own)", as: "asha")
      let line = "POST /v1/rooms/room/menu/transcribe"
      #expect(try await call.bearing(open)(line, "OggS", status: 403)["code"] == "no_guests")
      #expect(try await call.bearing(own)(line, "OggS", status: 503)["code"] == "provider_unavailable")
    }
  }
}
