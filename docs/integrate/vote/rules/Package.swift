// swift-tools-version: 6.2
import PackageDescription

// `swift test` builds all targets of a package. So the rules have their own, without the server.
let package = Package(
  name: "rules",
  products: [.library(name: "VoteRules", targets: ["VoteRules"])],
  // The same as in ../Package.swift.
  dependencies: [.package(name: "stonepot", path: "../../../..")],
  targets: [
    .target(name: "VoteRules", dependencies: [.product(name: "StonepotRules", package: "stonepot")]),
    .testTarget(name: "VoteRulesTests", dependencies: ["VoteRules"]),
  ]
)
