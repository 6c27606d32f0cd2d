import TestSupport
import Testing

/// The part about pictures of the test that compares responses with the document.
struct DocumentedPictures {
  func check(_ caller: inout DocumentCaller) async throws {
    let tenant = ["tenant": "pictured"]
    let body = #"{"image":"\#(SamplePictures.jpeg)","thumbnail":"\#(SamplePictures.lossyWebP)"}"#
    let url = try #require(try await caller.call("addPicture", 201, tenant, body)["url"].string)
    try await caller.call("addPicture", 422, tenant, "GIF89a")
    try await caller.call("addPicture", 400, tenant, "{")
    let menu = #"{"dishes":[{"id":"dal","name":"Dal","type":"veg","price":90,"image":"\#(url)"}]}"#
    try await caller.call("putMenu", 201, tenant, menu)
    let names = ["tenant": "pictured", "hash": String(url.suffix(32))]
    try await caller.call("getPicture", 200, names, query: "?size=small", headers: [])
    try await caller.call("getPicture", 304, names, headers: ["If-None-Match: \"\(url.suffix(32))\""])
    try await caller.call("getPicture", 422, names, query: "?size=huge", headers: [])
    try await caller.call("getPicture", 404, headers: [])
  }
}
