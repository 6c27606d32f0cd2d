import Testing

/// The part about set-up links of the test that compares responses with the document.
struct DocumentedSetup {
  func check(_ caller: inout DocumentCaller) async throws {
    try await caller.call("createSetupLink", 404, #"{"tenantId":"nobody"}"#)
    let code = try #require(try await caller.call("createSetupLink", 201)["code"].string)
    let (bare, named) = (#"{"code":"\#(code)"}"#, #"{"code":"\#(code)","name":"Linked","currency":"EUR"}"#)
    try await caller.call("checkSetupLink", 200, bare, headers: [])
    try await caller.call("setUp", 422, bare, headers: [])
    try await caller.call("setUp", 201, named, headers: [])
    for id in ["checkSetupLink", "setUp"] {
      try await caller.call(id, 410, bare, headers: [])
      try await caller.call(id, 401, #"{"code":"x"}"#, headers: [])
    }
    let second = try await caller.call("createSetupLink", 201, #"{"tenantId":"linked","withdrawsEarlier":true}"#)
    try await caller.call("checkSetupLink", 200, #"{"code":"\#(second["code"].string ?? "")"}"#, headers: [])
    try await caller.call("listRestaurants", 200)
    let tenant = ["tenant": "linked"]
    try await caller.call("changeSettings", 200, tenant, #"{"currency":"KWD/2"}"#)
    try await caller.call("getChecklist", 200, tenant)
    try await caller.call("changeChecklist", 200, tenant, #"{"isOpen":false,"steps":{"tax":"skipped"}}"#)
    try await caller.call("changeChecklist", 422, tenant, #"{"steps":{"tax":"half"}}"#)
  }
}
