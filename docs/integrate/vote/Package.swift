// swift-tools-version: 6.2
import PackageDescription

let package = Package(
  name: "vote",
  dependencies: [
    // In a package of your own: .package(url: "…/stonepot", branch: "main")
    .package(name: "stonepot", path: "../../.."),
    .package(path: "rules"),
  ],
  targets: [
    .executableTarget(
      name: "vote",
      dependencies: [
        .product(name: "VoteRules", package: "rules"), .product(name: "StonepotRooms", package: "stonepot"),
      ]
    ),
    .executableTarget(
      name: "vote-client",
      dependencies: [
        .product(name: "VoteRules", package: "rules"), .product(name: "StonepotClient", package: "stonepot"),
      ]
    ),
    .testTarget(
      name: "VoteTests", dependencies: [.product(name: "VoteRules", package: "rules")],
      path: "rules/Tests/VoteRulesTests"),
  ]
)
