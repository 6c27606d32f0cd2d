import Foundation
import Gateway
import HTTPTypes
import Load
import NIOCore
import Ordering
import Testing

@testable import Gateway
@testable import RestaurantAPI

/// Requests as various clients, generated clients and proxies write them.
@Suite("Variants of requests", .timeLimit(.minutes(10)))
struct RequestFormTests {
  @Test("each part of the path and the query is decoded exactly once")
  func paths() async throws {
    try await withServer {
      $0.tenant.phoneRule = .e164
    } _: { server async throws in
      let connection = try await RawConnection.open(server.port)
      let (asha, ravi) = ("+919876543210", "+919876543211")
      for phone in [asha, ravi] {
        _ = try await connection.call("POST /v1/tenants/inn/customers", #"{"phone":"\#(phone)","name":"Guest"}"#)
      }
      let made = try await connection.call(
        "POST /v1/tenants/inn/circles", #"{"name":"Home","type":"family","owner":"\#(asha)"}"#)
      let circle = try #require(try JSON(parsing: made.body)["id"].string)
      _ = try await connection.call(
        "POST /v1/tenants/inn/circles/\(circle)/members", #"{"phone":"\#(ravi)","by":"\#(asha)"}"#)
      let cases: [(line: String, status: Int)] = [
        ("GET /v1/tenants/inn/customers/+919876543210", 200), ("GET /v1/tenants/inn/customers/%2B919876543210", 200),
        ("GET /v1/tenants/inn/customers/%2b919876543210/orders", 200),
        ("GET /v1/tenants/%69nn/customers/%2B%39%319876543210/export", 200),
        ("GET /v1/tenants/inn/circles/%\(String(circle.utf8.first ?? 0, radix: 16))\(circle.dropFirst())", 200),
        ("POST /v1/tenants/inn/circles/\(circle)/members/%2B919876543211/accept", 200),
        ("DELETE /v1/tenants/inn/circles/\(circle)/members/%2B919876543211?by=%2B919876543210", 200),
        ("DELETE /v1/tenants/inn/circles/\(circle)/members/+919876543210?by=+919876543210", 409),
        // A number encoded twice is invalid, and so is half an escape. An encoded slash does not separate parts of the
        // path.
        ("GET /v1/tenants/inn/customers/%252B919876543210", 422), ("GET /v1/tenants/inn/customers/%2", 422),
        ("GET /v1/tenants/inn%2Fcustomers/menu", 404), ("GET /v1/tenants/%/menu", 404),
        ("DELETE /v1/tenants/inn/customers/%2B919876543211", 204),
      ]
      for (line, status) in cases {
        let response = try await connection.call(line)
        #expect(response.status == status, "\(line): \(response.body)")
      }
    }
  }

  private static let customer = #"{"phone":"9876543210","name":"Zoë"}"#

  @Test("a body that is not JSON in UTF-8 is refused with the reason; a byte order mark is allowed")
  func bodies() async throws {
    let form = "application/x-www-form-urlencoded"
    let gzip = Data([0x1F, 0x8B, 8, 0, 0, 0, 0, 0])
    let cases: [(body: Data?, fields: [String], status: Int, word: String)] = [
      (Data([0xEF, 0xBB, 0xBF] + Self.customer.utf8), ["Content-Type: application/json"], 201, "Zoë"),
      // curl sends this content type by default.
      (Data(Self.customer.utf8), ["Content-Type: \(form)"], 200, "Zoë"),
      (Self.customer.data(using: .utf16), ["Content-Type: application/json; charset=utf-16"], 415, "UTF-16"),
      (Self.customer.data(using: .utf16LittleEndian), [], 415, "UTF-16"), (gzip, [], 415, "gzip"),
      (gzip, ["Content-Type: application/json", "Content-Encoding: gzip"], 415, "gzip"),
      (Data([0x0B, 0x02, 0x80]), ["Content-Encoding: br"], 415, "br"),
      (Data("phone=9876543210&name=Asha".utf8), ["Content-Type: \(form)"], 415, form),
      (Data("--x\r\n\r\n".utf8), ["Content-Type: multipart/form-data; boundary=x"], 415, "multipart/form-data"),
      (Self.customer.data(using: .isoLatin1), ["Content-Type: application/json"], 400, "UTF-8"),
      (Data("phone".utf8), ["Content-Type: application/json"], 400, "JSON"),
    ]
    try await withServer { server async throws in
      let connection = try await RawConnection.open(server.port)
      for (body, fields, status, word) in cases {
        let body = try #require(body)
        connection.send(
          HTTPText.request("POST /v1/tenants/t/customers HTTP/1.1", fields + ["Content-Length: \(body.count)"]))
        connection.send(.init(bytes: body))
        let response = try await connection.response()
        #expect(response.status == status && response.body.contains(word), "\(fields) \(word): \(response.body)")
        if status == 415 {
          #expect(try JSON(parsing: response.body)["code"] == "unsupported_media_type")
          #expect(response.header("accept") == "application/json" && response.header("accept-encoding") == "identity")
        }
      }
    }
  }

  @Test(
    "a proxy with TLS can say so in one of two ways (RFC 7239 section 5.4)",
    arguments: [
      ("X-Forwarded-Proto", "https", true), ("X-Forwarded-Proto", "HTTPS", true), ("X-Forwarded-Proto", "wss", true),
      ("X-Forwarded-Proto", "https, http", true), ("X-Forwarded-Proto", "http,https", false),
      ("X-Forwarded-Proto", "http", false), ("Forwarded", "for=192.0.2.1;proto=https;host=a.example", true),
      ("Forwarded", "proto=\"https\"", true), ("Forwarded", "For=192.0.2.1; Proto=HTTPS, for=192.0.2.2", true),
      ("Forwarded", "for=192.0.2.1;proto=http, proto=https", false), ("X-Forwarded-Host", "https", false),
    ])
  func forwarded(name: String, value: String, isSecure: Bool) throws {
    let field = HTTPField(name: try #require(HTTPField.Name(name)), value: value)
    #expect(RoomURLs.cameOverTLS(HTTPFields([field])) == isSecure)
  }

  @Test(
    "a room's URL is wss:// behind a proxy with TLS, with the requested host, unless --public-url is set")
  func roomAddresses() async throws {
    for (publicURL, address) in [(nil, "wss://order.example.com/"), ("ws://public.example", "ws://public.example/")] {
      try await withServer {
        $0.gateway.publicURL = publicURL
      } _: { server async throws in
        let connection = try await RawConnection.open(server.port)
        _ = try await connection.call("POST /v1/tenants/t/customers", Self.customer)
        let made = try await connection.call(
          "POST /v1/tenants/t/circles", #"{"name":"Home","type":"family","owner":"9876543210"}"#)
        let circle = try #require(try JSON(parsing: made.body)["id"].string)
        let body = #"{"phone":"9876543210"}"#
        connection.send(
          """
          POST /v1/tenants/t/circles/\(circle)/collaborative-orders HTTP/1.1\r\nHost: order.example.com\r
          X-Forwarded-Proto: https\r\nX-Forwarded-Host: elsewhere.example\r\nContent-Length: \(body.utf8.count)\r\n\r
          \(body)
          """)
        let seat = try JSON(parsing: try await connection.response().body)
        #expect(seat["roomUrl"].string?.hasPrefix(address) == true, "\(seat["roomUrl"])")
      }
    }
  }
}
