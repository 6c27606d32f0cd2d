import Foundation
import Gateway
import Load
import StoreTesting
import TestSupport
import Testing

@Suite("Menus over HTTP", .timeLimit(.minutes(10)))
struct MenuRouteTests {
  private static let menu = "/v1/tenants/t/menu"
  private static let dishes = """
    {"dishes":[{"id":"dal","name":"Dal","type":"veg","price":90,"options":[{"name":"ghee","price":20}]},
    {"id":"biryani","name":"Biryani","type":"non-veg","sizes":[{"name":"Half","price":150},{"name":"Full","price":280}]}]}
    """

  @Test("one dish is sold out or gets another price, and the rest of the menu stays")
  func changes() async throws {
    try await withServer { server async throws in
      let connection = try await RawConnection.open(server.port)
      #expect(try await connection.call("PUT \(Self.menu)", Self.dishes).status == 201)
      func change(_ dish: String, _ body: String, _ headers: [String] = []) async throws -> (UpgradeResponse, JSON) {
        let response = try await connection.call("PATCH \(Self.menu)/dishes/\(dish)", body, headers: headers)
        return (response, try JSON(parsing: response.body))
      }

      let (gone, dal) = try await change("dal", #"{"available":false}"#, ["If-Match: \"1\""])
      #expect(gone.status == 200 && gone.header("etag") == "\"2\"" && dal["version"] == 2)
      #expect(dal["dish"]["available"] == false && dal["dish"]["price"] == 90)
      #expect(dal["dish"]["options"][0]["name"] == "ghee")
      let (_, dearer) = try await change("dal", #"{"price":95.5,"available":true}"#)
      #expect(dearer["dish"]["available"] == true && dearer["dish"]["price"] == 95.5)
      let (_, biryani) = try await change("biryani", #"{"sizes":[{"name":"half","price":160}]}"#)
      #expect(biryani["dish"]["price"] == 160 && biryani["dish"]["sizes"][1]["price"] == 280)
      let whole = try JSON(parsing: try await connection.call("GET \(Self.menu)").body)
      #expect(whole["version"] == 4 && whole["dishes"][0] == dearer["dish"] && whole["dishes"][1] == biryani["dish"])
      for (dish, body, status, cause) in [
        ("dal", #"{"available":false}"#, 412, "version"), ("naan", "{\"price\":1}", 404, "naan"),
        ("dal", "{}", 422, "one of available"), ("dal", #"{"price":0.001}"#, 422, "decimals"),
        ("dal", #"{"price":-1}"#, 422, "from 0"), ("biryani", #"{"price":1}"#, 422, "Half, Full"),
        ("biryani", #"{"sizes":[{"name":"Big","price":1}]}"#, 422, "Half, Full"),
        ("dal", #"{"sizes":[{"name":"Half","price":1}]}"#, 422, "which has none"),
      ] as [(String, String, Int, String)] {
        let (refused, problem) = try await change(dish, body, status == 412 ? ["If-Match: \"1\""] : [])
        #expect(refused.status == status && problem["detail"].string?.contains(cause) == true, "\(refused.body)")
      }
      #expect(try JSON(parsing: try await connection.call("GET \(Self.menu)").body) == whole)
    }
  }

  @Test("a dish that is sold out is not placed by the very next request")
  func soldOutAtOnce() async throws {
    try await withServer { server async throws in
      let connection = try await RawConnection.open(server.port)
      func post(_ path: String, _ body: String) async throws -> JSON {
        try JSON(parsing: try await connection.call("POST /v1/tenants/t/\(path)", body).body)
      }
      let host = #"{"phone":"9876543210"}"#
      #expect(try await connection.call("PUT \(Self.menu)", Self.dishes).status == 201)
      _ = try await post("customers", #"{"phone":"9876543210","name":"Asha"}"#)
      let circle = try await post("circles", #"{"name":"Home","type":"family","owner":"9876543210"}"#)
      let started = try await post("circles/\(try #require(circle["id"].string))/collaborative-orders", host)
      let order = "collaborative-orders/\(try #require(started["id"].string))"
      _ = try await post("\(order)/items", #"{"phone":"9876543210","dishName":"Dal"}"#)

      #expect(try await connection.call("PATCH \(Self.menu)/dishes/dal", #"{"available":false}"#).status == 200)
      #expect(try await post("\(order)/finalize", host)["code"] == "dish_unavailable")
      #expect(try await connection.call("PUT \(Self.menu)", Self.dishes).status == 200)
      #expect(try await post("\(order)/finalize", host)["status"] == "finalized")
    }
  }

  @Test("a dish stays without a mark until it is given one")
  func unmarked() async throws {
    try await withServer { server async throws in
      let connection = try await RawConnection.open(server.port)
      for (fields, isUnmarked) in [(#""non-veg""#, true), (#""veg""#, false), (#""non-veg","diet":"egg""#, false)] {
        let menu = #"{"dishes":[{"id":"a","name":"Soup","price":9,"unmarked":true,"type":\#(fields)}]}"#
        #expect(try await connection.call("PUT \(Self.menu)", menu).status < 300)
        let dish = try JSON(parsing: try await connection.call("GET \(Self.menu)").body)["dishes"][0]
        #expect((dish["unmarked"] == true) == isUnmarked, "\(fields)")
      }
    }
  }

  @Test("a menu may be larger than other bodies, since the desk saves it as a whole")
  func largeMenu() async throws {
    try await withServer { server async throws in
      let connection = try await RawConnection.open(server.port)
      let menu = Self.dishes + String(repeating: " ", count: 1 << 20)
      #expect(try await connection.call("PUT \(Self.menu)", menu).status == 201)
    }
  }

  @Test("the program saves a menu as a file, and takes it back without a change")
  func files() async throws {
    try await withPrograms { directory async throws in
      try await withServer { server async throws in
        let connection = try await RawConnection.open(server.port)
        #expect(try await connection.call("PUT \(Self.menu)", Self.dishes).status == 201)
        func admin(_ arguments: String...) async throws -> ChildProcess.Result {
          try await ChildProcess.run(
            ["admin", "menu"] + arguments + ["--tenant", "t", "--url", "http://127.0.0.1:\(server.port)"])
        }
        for name in ["menu.xlsx", "menu.csv"] {
          let file = directory.file(name)
          #expect(try await admin("export", file).exit == .code(0))
          #expect(try await admin("import", file).output.contains("Nothing changes."), "\(name)")
        }
        #expect(try await admin("export", "menu.pdf").errors.contains("must end in .xlsx or .csv"))
        let printed = try await admin("export", "-").output
        #expect(printed.contains("Dal,veg,90"), "\(printed)")
        let file = directory.file("new.csv")
        try Data("name,type,price\nDal,veg,99\n".utf8).write(to: URL(fileURLWithPath: file))
        #expect(try await admin("import", file, "--yes").output.contains("The menu has 1 dishes."))

        try Data("Hot & cold,Tea,$2/$3\nHot & cold,Soda,$4\nGrill,Seekh,$9\n".utf8).write(
          to: URL(fileURLWithPath: file))
        let refused = try await admin("import", file, "--yes")
        #expect(refused.exit == .code(1) && refused.errors.contains("--ignore-currency"), "\(refused.errors)")
        #expect(refused.output.contains("row 1, Tea: the file does not name its sizes"), "\(refused.output)")
        let taken = try await admin(
          "import", file, "--yes", "--ignore-currency", "--column", "A:section", "--section", "Hot & cold:veg",
          "--dish",
          "Soda:vegan", "--sizes", "Cup,Pot", "--headings", "0")
        #expect(taken.exit == .code(0), "\(taken.errors)")
        let body = try await connection.call("GET \(Self.menu)").body
        let dishes = try JSON(parsing: body)["dishes"]
        #expect(dishes[0]["type"] == "veg" && dishes[0]["sizes"][1]["name"] == "Pot" && dishes[1]["diet"] == "vegan")
        #expect(dishes[2]["type"] == "non-veg" && dishes[2]["unmarked"] == true)

        let template = directory.file("template.csv")
        #expect(try await ChildProcess.run(["admin", "menu", "template", template]).exit == .code(0))
        let served = try await connection.call("GET \(Self.menu)/template").body
        #expect(served.contains("Paneer Tikka"))
        #expect(try await admin("import", template, "--yes").output.contains("The menu has 4 dishes."))
      }
    }
  }

  @Test(
    "a dish keeps its allergens unless the request has a list of them, or null, and bad entries do not drop good ones",
    arguments: [
      (#""id":"1","name":"Dal""#, ["milk"]), (#""id":"1","name":"Dal","allergens":null"#, []),
      (#""id":"1","name":"Dal","allergens":"none""#, ["milk"]), (#""id":"1","name":"Dal Fry""#, ["milk"]),
      (#""id":"2","name":"dal""#, ["milk"]), (#""id":"3","name":"Rice""#, []),
      (#""id":"1","name":"Dal","allergens":[]"#, []), (#""id":"1","name":"Dal","allergens":["soy"]"#, ["soy"]),
      (#""id":"1","name":"Dal","allergens":["soy","",7,null,"nuts"," "]"#, ["soy", "nuts"]),
      (#""id":"1","name":"Dal","allergens":["",{"name":"soy"}]"#, ["milk"]),
      (#""id":"1","name":"Dal","allergens":\#((1...31).map { "E\($0)" })"#, (1...30).map { "E\($0)" }),
    ] as [(String, [String])])
  func allergens(fields: String, expected: [String]) async throws {
    try await withServer { server async throws in
      let call = Caller(connection: try await RawConnection.open(server.port))
      let stored = """
        {"dishes":[{"id":"1","name":"Dal","type":"veg","price":90,"allergens":["milk"]},
        {"id":"2","name":"Korma","type":"veg","price":90,"allergens":["nuts"]}]}
        """
      _ = try await call("PUT \(Self.menu)", stored, status: 201)
      _ = try await call("PUT \(Self.menu)", #"{"dishes":[{\#(fields),"type":"veg","price":95}]}"#)
      #expect(try await call("GET \(Self.menu)")["dishes"][0]["allergens"].elements.compactMap(\.string) == expected)
    }
  }
}
