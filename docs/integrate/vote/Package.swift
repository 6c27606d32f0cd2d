// swift-tools-version: 6.2
import PackageDescription

let package = Package(
  name: "vote",
  // In a package of your own: .package(url: "…/stonepot", branch: "main")
  dependencies: [.package(name: "stonepot", path: "../../..")],
  targets: [
    .executableTarget(name: "vote", dependencies: [.product(name: "StonepotRooms", package: "stonepot")]),
    .testTarget(name: "VoteTests", dependencies: ["vote"]),
  ]
)
